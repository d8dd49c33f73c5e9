export const challengeTexts = {
  'slow-votes': {
    ask: {
      ask: 'A message and its answer take {broadcast}\u00a0ms: the broadcast time. Election timeouts are {min} to {max}\u00a0ms. Now {candidate} times out, and asks for votes.',
    },
    parts: { wins: 'It wins this election', timeout: 'Shortest timeouts that let it win, in ms' },
    why: {
      wins: 'The votes are back after {broadcast}\u00a0ms, before {candidate} times out again. Timeouts from {enough}\u00a0ms are just enough; in practice, take ten times the broadcast time.',
      late: '{candidate} times out again while its votes are on their way. Timeouts from {enough}\u00a0ms are just enough; in practice, take ten times the broadcast time.',
    },
    change: { wins: 'The same with the shortest timeouts', late: 'The same with the longest timeouts' },
  },
  'slow-heartbeats': {
    ask: {
      ask: 'Election timeouts are {min} to {max}\u00a0ms. From now on, leaders send a heartbeat every {heartbeat}\u00a0ms. What happens in the next {seconds}\u00a0s?',
    },
    parts: { elections: 'Elections', reign: 'Longest time that one server leads, in ms' },
    why: {
      calm: 'With a heartbeat every {heartbeat}\u00a0ms, no timer of {min}\u00a0ms or more runs out. {leader} leads all the time.',
      restless:
        'Timers run out before the next heartbeat comes: {elections} elections, and nobody led for longer than {reign}\u00a0ms. Heartbeats must come well within the timeout.',
    },
    change: { ask: 'Make the timeouts long enough for this heartbeat' },
  },
  'go-worldwide': {
    ask: {
      ask: '{leader} leads. So far a message took {near}\u00a0ms; from now on it takes {latency}\u00a0ms. Election timeouts stay at {min} to {max}\u00a0ms. What happens in the next {seconds}\u00a0s?',
    },
    parts: { elections: 'Elections', timeout: 'Smallest minimum timeout that would be stable, in ms' },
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
      plain:
        '{away} was cut off for {seconds}\u00a0s and has got to term {far}; {leader} leads term {near}. Now {away} comes back. Where do things stand a second later?',
      preVote:
        'PreVote is on. {away} was cut off for {seconds}\u00a0s and is in term {far}; {leader} leads term {near}. Now {away} comes back. Where do things stand a second later?',
    },
    parts: { leader: 'Leader', term: 'Highest term' },
    why: {
      deposed:
        'A newer term makes every leader step down, even a perfectly good one like {leader}. {winner} won term {newTerm}.',
      takesOver:
        'A newer term makes every leader step down, {leader} too. {away}’s log is as good as the others’, so it could win term {newTerm}.',
      again:
        'A newer term makes every leader step down, {leader} too. It happened to win again, in term {newTerm}, but the clients had to wait.',
      calm: 'With PreVote, {away} first asked whether it could win. Nobody said yes, so it stayed in term {far}, and {leader} leads on.',
    },
    change: { plain: 'The same with PreVote', preVote: 'The same without PreVote' },
  },
  'half-deaf': {
    ask: {
      all: '{leader} leads term {term}. From now on, {deaf} can send to everybody, but hears nobody. Where do things stand {seconds}\u00a0s later?',
      leader:
        '{leader} leads term {term}. From now on, {deaf} hears everybody except {leader}. Where do things stand {seconds}\u00a0s later?',
      allPreVote:
        'PreVote is on, and {leader} leads term {term}. From now on, {deaf} can send to everybody, but hears nobody. Where do things stand {seconds}\u00a0s later?',
      leaderPreVote:
        'PreVote is on, and {leader} leads term {term}. From now on, {deaf} hears everybody except {leader}. Where do things stand {seconds}\u00a0s later?',
    },
    parts: { growth: 'The term has grown by', leader: 'Leader' },
    why: {
      calm: 'With PreVote, {deaf} first asks whether it could win. No majority says yes, so its term stays the same, and {leader} is left in peace.',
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
