export const challengeTexts = {
  'slow-votes': {
    ask: {
      ask: 'A message and its answer take {broadcast}\u00a0ms. Election timeouts are {min} to {max}\u00a0ms. Now {candidate} times out.',
    },
    parts: { wins: 'Does it win this election', timeout: 'Which are the shortest timeouts that let it win, in ms' },
    why: {
      wins: 'The votes are back after {broadcast}\u00a0ms, before {candidate} times out again. Timeouts from {enough}\u00a0ms are just enough; in practice, take ten times the broadcast time.',
      late: '{candidate} times out again while its votes are on their way. Timeouts from {enough}\u00a0ms are just enough; in practice, take ten times the broadcast time.',
    },
    change: { wins: 'The same with the shortest timeouts', late: 'The same with the longest timeouts' },
  },
  'slow-heartbeats': {
    ask: {
      ask: 'Election timeouts are {min} to {max}\u00a0ms. From now on, heartbeats come every {heartbeat}\u00a0ms.',
    },
    parts: {
      elections: 'How many elections do the next {seconds}\u00a0s bring',
      reign: 'How long does one server lead at most, in ms',
    },
    why: {
      calm: 'With a heartbeat every {heartbeat}\u00a0ms, no timer of {min}\u00a0ms or more runs out. {leader} leads all the time.',
      restless:
        'Timers run out before the next heartbeat comes. There were {elections} elections, and nobody led for longer than {reign}\u00a0ms. Heartbeats must come well within the timeout.',
    },
    change: { ask: 'Make the timeouts long enough for this heartbeat' },
  },
  'go-worldwide': {
    ask: {
      ask: 'From now on a message takes {latency}\u00a0ms, not {near}. Election timeouts stay at {min} to {max}\u00a0ms.',
    },
    parts: {
      elections: 'How many elections do the next {seconds}\u00a0s bring',
      timeout: 'Which is the smallest stable minimum timeout, in ms',
    },
    why: {
      calm: 'Votes are back after {trip}\u00a0ms, before a candidate gives up. And heartbeats arrive later, but just as often as before.',
      fragile:
        'Heartbeats arrive later, but just as often, so {leader} stays. After a crash it would be harder: votes take {trip}\u00a0ms. From {stable}\u00a0ms on, elections succeed.',
      never:
        'Timers ran out before the first late heartbeat. And votes take {trip}\u00a0ms, longer than candidates wait: {elections} elections. From {stable}\u00a0ms on, it is stable.',
    },
    change: {
      ask: 'The same with timeouts from {stable}\u00a0ms',
      calm: 'The same with messages that take {far}\u00a0ms',
    },
  },
  'rocket-term': {
    ask: {
      plain: '{away} was cut off for {seconds}\u00a0s, and has got to term {far}. Now it comes back.',
      preVote: 'PreVote is on. {away} was cut off for {seconds}\u00a0s, and is in term {far}. Now it comes back.',
    },
    parts: { leader: 'Who leads a second later', term: 'What is the highest term then' },
    why: {
      deposed:
        'A newer term makes every leader step down, even a perfectly good one like {leader}. {winner} won term {newTerm}.',
      takesOver:
        'A newer term makes every leader step down, {leader} too. {away}’s log is as good as the others’, so it could win term {newTerm}.',
      again:
        'A newer term makes every leader step down, {leader} too. It happened to win again, in term {newTerm}, but the clients had to wait.',
      calm: 'With PreVote, {away} stayed in term {far}, and {leader} leads on. It first asked whether it could win, and nobody said yes.',
    },
    change: { plain: 'The same with PreVote', preVote: 'The same without PreVote' },
  },
  'half-deaf': {
    ask: {
      all: 'From now on, {deaf} can send to everybody, but hears nobody.',
      leader: 'From now on, {deaf} hears everybody except the leader, {leader}.',
      allPreVote: 'PreVote is on. From now on, {deaf} can send to everybody, but hears nobody.',
      leaderPreVote: 'PreVote is on. From now on, {deaf} hears everybody except the leader, {leader}.',
    },
    parts: { growth: 'By how much does the term grow in {seconds}\u00a0s', leader: 'Who leads then' },
    why: {
      calm: 'With PreVote, {deaf}’s term stays the same, and {leader} is left in peace. It first asks whether it could win, and no majority says yes.',
      restless:
        '{deaf} hears no heartbeat, so it becomes a candidate again and again. Each request carries a newer term, and each newer term topples the leader. By now it is term {newTerm}.',
      settles:
        '{deaf} heard no heartbeat from {leader}, so it became a candidate, and that ended the term. Things are quiet since all the others can hear the leader: term {newTerm}.',
    },
    change: {
      all: 'The same with PreVote',
      leader: 'The same with PreVote',
      allPreVote: 'The same without PreVote',
      leaderPreVote: 'The same without PreVote',
    },
  },
};
