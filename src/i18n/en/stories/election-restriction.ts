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
    away: {
      say: '{dead} crashes. Its log ends at entry {last}, and it will miss what comes next.',
    },
    commit: {
      say: '{holders} store entry {commit}, so it’s committed. {away} has never seen it.',
    },
    crash: {
      say: 'Now the leader, {dead}, crashes, and {back} restarts. {back}’s log ends at entry {own}, while the others end at entry {others}.',
      ask: 'Ask which server must not become the leader, and why.',
    },
    stands: {
      say: 'Unluckily, {actor} times out first. If it won, every follower would copy its log, and committed entry {committed} would be lost.',
    },
    asks: {
      say: 'That’s why a vote request describes the candidate’s last entry, using lastLogIndex and lastLogTerm. {candidate}’s log ends with entry {last}, from term {lastTerm}.',
      ask: 'Have the class vote as one of the other servers before you show what it does.',
    },
    refuse: {
      say: '{actor} compares the logs. Both end in term {both}, but its own goes to entry {own} and {candidate}’s stops at entry {theirs}, so it votes no.',
      tryIt: 'Under “Rules”, turn this rule off. What gets lost?',
    },
    alone: {
      say: 'They all vote no, leaving {candidate} with just {votes} vote, its own. No matter how often it tries, it can’t win.',
    },
    other: {
      say: 'Now {actor} becomes a candidate in term {actorTerm}. Its log ends at entry {last}, so it has every committed entry.',
    },
    even: {
      say: 'Even {actor} votes for {candidate}, whose log is at least as up-to-date as its own.',
    },
    wins: {
      say: 'Entry {index} reached a majority in its own term. A winner needs a vote from that majority and can’t get one without the entry. {leader} has it.',
      ask: 'Draw overlapping circles for the entry’s replicas and the voters. Induction does the rest, since a log that ends in a later term came from a leader that had the entry.',
    },
    filled: {
      say: '{leader} sends {actor} the entries it missed. Entries only ever flow from the leader to the followers.',
    },
    compare: {
      say: 'Let’s compare the logs from Figure 7 to see which are more up-to-date. {candidate} asks for votes. Its log ends with entry {last}, from term {lastTerm}.',
      ask: 'For each voter, poll the class on which log is more up-to-date. Most people miss the last one, where the longer log loses.',
    },
    longer: {
      say: '{actor}’s log also ends in term {lastTerm}, but at entry {own} instead of {theirs}. When the terms are equal, the longer log is more up-to-date, so it votes no.',
    },
    newer: {
      say: '{actor}’s log ends in term {own} and {candidate}’s in term {theirs}. The later term wins regardless of length, so {actor} votes no.',
      predict: {
        question:
          'The next voter’s log is longer than {candidate}’s, but ends in an earlier term. Does it vote for {candidate}?',
        options: ['Yes', 'No'],
        right: 0,
      },
    },
    older: {
      say: '{actor} has {own} entries, and the candidate has only {theirs}. But {actor}’s log ends in term {ownTerm} and the candidate’s in term {theirTerm}, so {actor} votes yes.',
    },
    result: {
      say: '{leader} wins with {votes} of {all} votes. Because voters compare logs, a new leader is never missing a committed entry.',
    },
  },
};
