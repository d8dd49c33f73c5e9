export const challengeTexts = {
  'slow-votes': {
    ask: {
      ask: 'A round trip takes {broadcast}\u00a0ms. Election timeouts are {min} to {max}\u00a0ms. Now {candidate} times out.',
    },
    parts: { wins: 'Does it win this election', timeout: 'What is the shortest timeout range that lets it win, in ms' },
    why: {
      wins: 'The votes arrive in time, as they do with any timeout longer than the {broadcast}\u00a0ms round trip. A minimum timeout of {enough}\u00a0ms is barely enough. In practice, use about ten times the round-trip time.',
      late: '{candidate} times out before any vote gets back, so timeouts must be longer than the {broadcast}\u00a0ms round trip. A minimum of {enough}\u00a0ms is barely enough. In practice, use about ten times the round-trip time.',
    },
    change: { wins: 'Replay with the shortest timeouts', late: 'Replay with the longest timeouts' },
  },
  'slow-heartbeats': {
    ask: {
      ask: 'Election timeouts are {min} to {max}\u00a0ms. From now on, heartbeats come every {heartbeat}\u00a0ms.',
    },
    parts: {
      elections: 'How many elections happen in the next {seconds}\u00a0s',
      reign: 'What is the longest that any leader lasts, in ms',
    },
    why: {
      calm: 'A heartbeat arrives every {heartbeat}\u00a0ms, so a timer of {min}\u00a0ms or more never runs out. {leader} stays the leader the whole time.',
      restless:
        'Followers time out before the next heartbeat arrives. There were {elections} elections, and no leader lasted more than {reign}\u00a0ms. The heartbeat interval must be well below the election timeout.',
    },
    change: { ask: 'Make the timeouts long enough for this heartbeat' },
  },
  'go-worldwide': {
    ask: {
      ask: 'From now on, a message takes {latency}\u00a0ms instead of {near}. Election timeouts stay at {min} to {max}\u00a0ms.',
    },
    parts: {
      elections: 'How many elections happen in the next {seconds}\u00a0s',
      timeout: 'What minimum timeout does a stable cluster need, in ms',
    },
    why: {
      calm: 'Votes come back in {trip}\u00a0ms, before a candidate times out. Heartbeats take longer to arrive, but they’re just as frequent as before.',
      fragile:
        'Heartbeats arrive later but just as often, so {leader} stays the leader. Replacing it would be harder, because votes take {trip}\u00a0ms. Elections succeed with timeouts of {stable}\u00a0ms or more.',
      never:
        'Followers timed out before the first slow heartbeat arrived. Votes take {trip}\u00a0ms and candidates give up first, so there were {elections} elections. Timeouts of {stable}\u00a0ms or more fix this.',
    },
    change: {
      ask: 'Replay with a minimum timeout of {stable}\u00a0ms',
      calm: 'Replay with messages that take {far}\u00a0ms',
    },
  },
  'rocket-term': {
    ask: {
      plain: '{away} was cut off for {seconds}\u00a0s and has reached term {far}. Now it reconnects.',
      preVote: 'PreVote is on. {away} was cut off for {seconds}\u00a0s and is in term {far}. Now it reconnects.',
    },
    parts: { leader: 'Who is the leader a second later', term: 'What is the highest term at that point' },
    why: {
      deposed:
        'A higher term forces any leader to step down, even a healthy one like {leader}. {winner} won term {newTerm}.',
      takesOver:
        'A higher term forces any leader to step down, including {leader}. {away}’s log is as up-to-date as the others, so it was able to win term {newTerm}.',
      again:
        'A higher term forces any leader to step down, including {leader}. It happened to win again in term {newTerm}, but clients had to wait for the election.',
      calm: 'Thanks to PreVote, {away} stayed in term {far} and {leader} is still the leader. Before starting an election, {away} asked whether it could win, and no other server said yes.',
    },
    change: { plain: 'Replay with PreVote', preVote: 'Replay without PreVote' },
  },
  'half-deaf': {
    ask: {
      all: 'From now on, {deaf} can send messages but can’t receive any.',
      leader: 'From now on, {deaf} can hear every server except the leader, {leader}.',
      allPreVote: 'PreVote is on. From now on, {deaf} can send messages but can’t receive any.',
      leaderPreVote: 'PreVote is on. From now on, {deaf} can hear every server except the leader, {leader}.',
    },
    parts: { growth: 'How much does the term increase in {seconds}\u00a0s', leader: 'Who is the leader at that point' },
    why: {
      calm: 'With PreVote, {deaf}’s term stays the same and {leader} isn’t disrupted. {deaf} first asks whether it could win, and it never hears yes from a majority.',
      restless:
        '{deaf} gets no heartbeats, so it keeps starting elections. Each vote request carries a higher term, which forces the leader to step down. The term is now up to {newTerm}.',
      settles:
        '{deaf} got no heartbeats from {leader}, so it started an election and ended that term. Things settled down in term {newTerm}, with a leader that every server can hear.',
    },
    change: {
      all: 'Replay with PreVote',
      leader: 'Replay with PreVote',
      allPreVote: 'Replay without PreVote',
      leaderPreVote: 'Replay without PreVote',
    },
  },
};
