export const chapterCaptions = {
  tryIt:
    'Isolate a follower, send a write, and wait for the follower to time out. Then reconnect it. Can it win? How does it affect the others?',
  parts: {
    short: 'A short log',
    refused: 'Votes denied',
    elected: 'Elected',
    compare: 'Comparing logs',
  },
  steps: {
    away: { say: '{dead} crashes, so it will miss what comes next.' },
    commit: { say: 'The other servers store entry {commit}, so it commits without {away}.' },
    crash: {
      say: 'Now the leader crashes, and {back} restarts with a log that’s missing committed entries.',
      ask: 'Ask which server must not become the leader, and why.',
    },
    stands: {
      say: 'Unluckily, {actor} times out first. If it won, it would make every log match its own, and entry {committed} would be lost.',
    },
    asks: {
      say: 'That’s why a vote request includes the index and term of the candidate’s last entry.',
      ask: 'Have the class vote as one of the other servers before you show what it does.',
    },
    refuse: {
      say: 'Both logs end in the same term, but the candidate’s is shorter, so {actor} votes no.',
      tryIt: 'Under “Rules”, turn this rule off. What gets lost?',
    },
    alone: { say: 'Every other running server votes no. However often {candidate} tries, it can’t win with that log.' },
    other: { say: 'Then {actor} times out. It has every committed entry.' },
    even: { say: 'Even {actor} votes for {candidate}, whose log is at least as **up-to-date** as its own.' },
    wins: {
      say: '{leader} wins. Any winner needs a vote from a server that has entry {index}, and can’t get it without that entry.',
      ask: 'Draw overlapping circles for the entry’s replicas and the voters. Induction does the rest, since a log that ends in a later term came from a leader that had the entry.',
    },
    filled: { say: 'The new leader sends {actor} the entries it missed.' },
    compare: {
      say: 'In Figure 7 of the paper, each cell shows its term. {candidate} asks for votes, and each voter compares its own last entry with {candidate}’s.',
      ask: 'For each voter, poll the class on which log is more up-to-date. Most people miss the last one, where the longer log loses.',
    },
    longer: {
      say: '{actor}’s log also ends in term {lastTerm}, but it’s longer. When the last terms are equal, the longer log is more **up-to-date**, so {actor} votes no.',
    },
    newer: {
      say: '{actor}’s log ends in a later term than the candidate’s. The terms are compared before the lengths, so {actor} votes no too.',
      predict: {
        question: '{next}’s log is also longer than the candidate’s. Does {next} vote yes?',
        options: ['Yes', 'No'],
        right: 0,
      },
    },
    older: {
      say: 'It does. {actor}’s log is longer, but it ends back in term {ownTerm}. A long log can be full of entries that never committed.',
    },
    result: {
      say: '{leader} wins with {votes} of {all} votes while {late}’s vote is still on its way. A winner’s log only has to be as up-to-date as a majority’s.',
    },
  },
};
