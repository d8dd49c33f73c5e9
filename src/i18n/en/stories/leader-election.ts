export const chapterCaptions = {
  tryIt: 'Crash the leader and watch the rims. Who will be the next candidate? Guess before one is empty.',
  parts: { timeout: 'A timer runs out', votes: 'Asking for votes', leader: 'A leader', crash: 'The leader fails' },
  steps: {
    timers: {
      say: 'Nobody leads. Who will try first? Each rim is a timer set to a random time, and {first} has the least left: {left}\u00a0ms.',
      tryIt: 'Pause {first}, or let another timer run out first.',
      ask: 'Ask which timer will run out first. Everybody can see it, and that is the point.',
    },
    timeout: {
      say: '{actor}’s timer ran out, and it had not heard from a leader. So {actor} becomes a candidate in term {actorTerm} and votes for itself.',
    },
    requests: {
      say: '{candidate} asks the other {count} for their votes, with a message called RequestVote. It has {votes}, its own, and needs {majority} of {all}.',
      tryIt: 'Drop some of these requests. How many may go missing before {candidate} cannot win?',
      ask: 'Let the audience count the votes aloud. Stop at the majority.',
    },
    vote: {
      say: '{actor} still has its vote for term {actorTerm}, and {candidate} is the first to ask. First come, first served.',
    },
    disk: {
      say: '{actor} writes its vote to disk, as votedFor, before it answers. Even if it crashes now, it will not vote twice in this term.',
      tryIt: 'Crash {actor} and restart it. What does it still know about its vote?',
    },
    counted: { say: '{actor} has {votes} votes and needs {majority}. {flying} more answers are on their way.' },
    wins: {
      say: '{votes} of {all} is a majority: {leader} leads term {leaderTerm}. The other answers no longer matter.',
    },
    announce: {
      say: '{leader} tells everybody at once. Its first message carries an empty entry, which opens term {leaderTerm} in the log.',
    },
    reset: {
      say: '{actor} hears from the leader and resets its timer. Nobody who hears a leader in time starts an election.',
      ask: 'Ask what would happen without heartbeats. Every timer would run out again.',
    },
    heartbeat: {
      say: 'Even when there is nothing new, {leader} sends an empty message every {interval}\u00a0ms. These heartbeats keep the others calm.',
      tryIt: 'Cut {leader} off for a moment. How many heartbeats can a follower miss?',
    },
    crash: {
      say: '{dead} crashes. Nobody tells the others. All they will ever notice is the silence.',
      ask: 'Ask how the others find out about the crash. They don’t: they only run out of patience.',
    },
    silence: {
      say: 'No heartbeat resets the timers now. {first} has {left}\u00a0ms left, {second} only {more}\u00a0ms more.',
      predict: {
        question: '{first} will be a candidate first. What does {second} do?',
        options: ['It votes for {first}', 'It becomes a candidate, too'],
        right: 1,
      },
    },
    both: {
      say: '{first} became a candidate first, but its request has not reached {actor} yet. So {actor} becomes one, too, in the same term {term}.',
    },
    second: { say: '{late} asks {actor} for its vote. Too late: {chosen} has it. Each server has one vote per term.' },
    'wins-again': {
      say: '{leader} has {votes} votes and leads term {leaderTerm}. {other} is left with {own}, its own.',
    },
    yields: {
      say: '{actor} hears from {leader}, gives up and follows. That was close: what if both had got equally many votes?',
    },
  },
};
