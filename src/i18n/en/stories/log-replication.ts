export const chapterCaptions = {
  tryIt: 'Crash two followers and write: it still works. Crash a third, and the client has to wait. Why?',
  parts: {
    ask: 'A request',
    copy: 'Copies',
    commit: 'Committed',
    follow: 'Followers learn',
    round: 'One round trip',
    order: 'Order matters',
  },
  steps: {
    quiet: {
      say: '{leader} leads term {leaderTerm}. So far every log holds one empty entry, which opened the term. How does a write get into all {all} logs?',
      ask: 'Ask: who should a client write to if it knows nobody? Anybody: a follower names the leader.',
    },
    asks: {
      say: 'A client wants to write {command}. It has no idea who leads, so it just picks a server: {target}.',
    },
    redirect: {
      say: '{target} is a follower, and followers don’t take writes. It sends the client on to {leader}.',
    },
    append: {
      say: '{leader} puts the command into its own log, as entry {last}. Dashed means: not safe yet. This is the only copy.',
      tryIt: 'Crash {leader} right now. Will anybody ever hear of this entry?',
      ask: 'Ask before each step: is the entry safe yet? Not until a majority has it on disk.',
    },
    send: {
      say: '{leader} sends the entry to all {count} followers, along with the index and term of the entry before it. This message is called AppendEntries.',
    },
    check: {
      say: '{actor} has that earlier entry, so the new one fits. It goes to the end of the log, and then to disk.',
    },
    disk: {
      say: 'The entry is on {actor}’s disk. Only now may {actor} say yes: a crash must not take its word back.',
    },
    stored: {
      say: 'Now all {all} logs hold the entry. You can see that; {leader} can’t. It knows of its own copy, and waits for replies.',
      predict: {
        question: 'The first reply is about to arrive. Is the entry committed then?',
        options: ['Yes', 'Not yet'],
        right: 1,
      },
    },
    'first-yes': {
      say: '{other}’s reply is in: {leader} knows of {copies} copies. It needs {majority} of {all}.',
      ask: 'Let the audience count the copies aloud. Stop at the one that makes the majority: that commits an entry of the leader’s own term.',
    },
    commit: {
      say: '{other}’s reply makes it {copies}: a majority! Entry {commit} is committed, and Raft will never lose it. {leader} applies it: it runs the command on its state.',
      tryIt: 'Crash any two servers here, even {leader}. Can the entry still get lost?',
    },
    answer: {
      say: 'The client hears: done, x is {value}. An entry without dashes is committed. It fills up once its server knows that.',
      predict: {
        question: 'How will the followers learn it?',
        options: ['An extra message', 'The next heartbeat'],
        right: 1,
      },
    },
    tell: {
      say: 'No extra message is needed. A heartbeat is an AppendEntries without entries, and it carries {leader}’s commitIndex: {commit}.',
      ask: 'Ask: the client has its answer, but what do the followers know? Many think that everybody learns of a commit at once.',
    },
    learn: {
      say: '{actor} reads that, and applies entry {index} too. A follower applies only what a leader has called committed.',
    },
    same: {
      say: 'All {all} servers have applied the entry: x is {value} everywhere. Same log, same order, same state.',
    },
    direct: {
      say: 'The next write is {command}. The client knows who leads, and goes straight to {leader}.',
    },
    round: {
      say: 'Done in {took}\u00a0ms: one round trip to a majority, no more. The leader does not wait for the slowest.',
      ask: 'Ask: which servers could be ten times slower without anybody noticing? Any two of the followers.',
    },
    agree: {
      say: 'One more heartbeat, and all {all} agree again.',
    },
    pulse: {
      say: 'Between writes the heartbeats go on. Each follower refills its timer and answers, so no election starts.',
    },
    count: {
      say: 'A command can build on earlier ones. The client sends {command}: add one to x. What will x be?',
      ask: 'Ask what a server would get that ran x++ before x←1. It would get 1, and disagree with the others.',
    },
    counted: {
      say: 'x is {value}, though no entry says so: each server runs the whole log, in order.',
    },
  },
};
