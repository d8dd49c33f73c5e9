export const chapterCaptions = {
  tryIt: 'Crash two followers, and writes still work. Crash a third, and the client has to wait. Why?',
  parts: {
    ask: 'A request',
    copy: 'Replication',
    commit: 'Committed',
    follow: 'Followers find out',
    round: 'One round trip',
    order: 'Order matters',
  },
  steps: {
    quiet: {
      say: '{leader} is the leader in term {leaderTerm}. So far, each log holds only the no-op entry that started the term. How does a write get into all {all} logs?',
      ask: 'Ask where a client should send a write if it doesn’t know the leader. Any server will do, because followers redirect it.',
    },
    asks: {
      say: 'A client wants to write {command}. It doesn’t know which server is the leader, so it tries {target}.',
    },
    redirect: {
      say: '{target} is a follower, and followers don’t accept writes. It redirects the client to {leader}.',
    },
    append: {
      say: '{leader} appends the command to its log as entry {last}. The dashed outline means it isn’t committed yet. So far, this is the only copy.',
      tryIt: 'Crash {leader} right now. Will any other server ever see this entry?',
      ask: 'Before each step, ask whether the entry is safe yet. It isn’t until a majority has it on disk.',
    },
    send: {
      say: '{leader} sends the entry to all {count} followers, along with the index and term of the entry before it. This message is called AppendEntries.',
    },
    check: {
      say: '{actor} has that previous entry, so the consistency check passes. It appends the new entry and writes it to disk.',
    },
    disk: {
      say: '{actor} acknowledges the entry only after it’s on disk. Otherwise, a crash could erase an entry that the leader is counting on.',
    },
    stored: {
      say: 'Now all {all} logs hold the entry. You can see that, but {leader} can’t. It knows only about its own copy and has to wait for replies.',
      predict: {
        question: 'The first reply is about to arrive. Will that commit the entry?',
        options: ['Yes', 'Not yet'],
        right: 1,
      },
    },
    'first-yes': {
      say: '{other}’s reply arrives, so {leader} knows about {copies} replicas. It needs {majority} of {all}.',
      ask: 'Have the class count the replicas aloud, and stop at a majority. That commits an entry from the leader’s own term.',
    },
    commit: {
      say: '{other}’s reply makes {copies}, which is a majority. Entry {commit} is committed, so Raft will never lose it. {leader} applies the command to its state machine.',
      tryIt: 'Crash any two servers here, even {leader}. Can the entry still get lost?',
    },
    answer: {
      say: 'The client learns that its write succeeded and x is {value}. The entry is committed, but so far only the leader knows that.',
      predict: {
        question: 'How will the followers find out?',
        options: ['An extra message', 'The next heartbeat'],
        right: 1,
      },
    },
    tell: {
      say: 'No extra message is needed. A heartbeat is an AppendEntries without entries, and it carries {leader}’s commitIndex, which is now {commit}.',
      ask: 'The client has its reply. Ask what the followers know. Many students assume that every server learns about a commit at the same time.',
    },
    learn: {
      say: '{actor} sees that and applies entry {index} too. A follower applies an entry only after the leader says it’s committed.',
    },
    same: {
      say: 'All {all} servers have applied the entry, so x is {value} everywhere. Applying the same commands in the same order produces the same state.',
    },
    direct: {
      say: 'The next write is {command}. The client now knows the leader, so it goes straight to {leader}.',
    },
    round: {
      say: 'The write finishes in {took}\u00a0ms, after just one round trip to a majority. The leader doesn’t wait for the slowest followers.',
      ask: 'Ask which servers could be ten times slower without anyone noticing. The answer is any two followers.',
    },
    agree: {
      say: 'After one more heartbeat, all {all} servers agree again.',
    },
    pulse: {
      say: 'Heartbeats continue between writes. Each follower resets its timer and replies, so no election starts.',
    },
    count: {
      say: 'A command can build on earlier ones. The client sends {command}, which adds one to x. What will x be?',
      ask: 'Ask what would happen if a server ran x++ before x←1. It would end up with 1 and disagree with the others.',
    },
    counted: {
      say: 'x is {value}, even though no entry contains that value. Each server gets there by applying the whole log in order.',
    },
  },
};
