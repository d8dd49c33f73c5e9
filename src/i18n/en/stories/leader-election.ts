export const chapterCaptions = {
  tryIt: 'Crash the leader and watch the rings. Can you guess the next candidate before its timer runs out?',
  parts: { timeout: 'A timer runs out', votes: 'Asking for votes', leader: 'A leader', crash: 'The leader fails' },
  steps: {
    timers: {
      say: 'There’s no leader yet. Each ring is a timer set to a random timeout, and {first}’s will run out first, in {left}\u00a0ms.',
      tryIt: 'Pause {first}, or make another timer run out first.',
      ask: 'Ask which timer will run out first. The class can read the answer from the rings.',
    },
    timeout: {
      say: '{actor}’s timer ran out before it heard from a leader, so it becomes a candidate in term {actorTerm} and votes for itself.',
    },
    requests: {
      say: '{candidate} sends a RequestVote RPC to the other {count} servers. It has {votes} vote, its own, and needs {majority} of {all}.',
      tryIt: 'Drop some of these requests. How many can {candidate} lose and still win?',
      ask: 'Have the class count the votes aloud, and stop at a majority.',
    },
    vote: {
      say: '{actor} hasn’t voted in term {actorTerm}, and {candidate} is the first to ask. Votes are first come, first served.',
    },
    disk: {
      say: '{actor} writes its vote to disk, as votedFor, before it replies. Even if it crashes now, it won’t vote twice in this term.',
      tryIt: 'Crash {actor} and restart it. What does it still know about its vote?',
    },
    counted: { say: '{actor} has {votes} votes and needs {majority}. There are {flying} more replies in flight.' },
    wins: {
      say: 'With {votes} of {all} votes, {leader} has a majority and becomes the leader in term {leaderTerm}. The other replies no longer matter.',
    },
    announce: {
      say: '{leader} tells the other servers right away. Its first message carries a no-op, an empty entry that marks the start of term {leaderTerm} in the log.',
    },
    reset: {
      say: '{actor} hears from the leader and resets its timer. A follower won’t start an election as long as it keeps hearing from the leader.',
      ask: 'Ask what would happen without heartbeats. Every timer would run out again.',
    },
    heartbeat: {
      say: 'Even when there is nothing new, {leader} sends an empty message every {interval}\u00a0ms. These heartbeats keep the followers from timing out.',
      tryIt: 'Cut {leader} off for a moment. How many heartbeats can a follower miss?',
    },
    crash: {
      say: '{dead} crashes. The others aren’t notified, so all they notice is that the heartbeats stop.',
      ask: 'Ask how the others find out about the crash. They don’t. They just time out.',
    },
    silence: {
      say: 'Without heartbeats, the timers keep running down. {first} has {left}\u00a0ms left, and {second} has only {more}\u00a0ms more than that.',
      predict: {
        question: '{first} will be a candidate first. What does {second} do?',
        options: ['It votes for {first}', 'It becomes a candidate, too'],
        right: 1,
      },
    },
    both: {
      say: '{first} became a candidate first, but its request hasn’t reached {actor} yet, so {actor} also becomes a candidate in term {term}.',
    },
    second: {
      say: '{late} asks {actor} for its vote, but it has already voted for {chosen}. Each server gets one vote per term.',
    },
    'wins-again': {
      say: '{leader} has {votes} votes and wins term {leaderTerm}. {other} is left with {own}, its own.',
    },
    yields: {
      say: '{actor} hears from {leader} and goes back to being a follower. That was close. What if the election had been a tie?',
    },
  },
};
