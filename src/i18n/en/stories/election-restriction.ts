export const chapterCaptions = {
  tryIt:
    'Isolate a follower, write something, and wait until it times out. Let it rejoin: can it win? And what does it cost the others?',
  parts: {
    short: 'A short log',
    refused: 'Refused',
    elected: 'Elected',
    compare: 'Which is newer?',
  },
  steps: {
    away: {
      say: '{dead} crashes. Its log ends at entry {last}, and it will miss what comes next.',
    },
    commit: {
      say: '{holders} store entry {commit}: it is committed. {away} has never heard of it.',
    },
    crash: {
      say: 'Now the leader {dead} crashes, and {back} is up again. {back}’s log ends at entry {own}, the others’ at entry {others}.',
      ask: 'Ask: who in this cluster must not become leader, and why?',
    },
    stands: {
      say: 'And of all servers, {actor} is the first candidate! If it won, everybody would copy its log, and the committed entry {committed} would be lost.',
    },
    asks: {
      say: 'That is why a request for votes says how the candidate’s log ends, in lastLogIndex and lastLogTerm. {candidate}’s ends with entry {last}, of term {lastTerm}.',
      ask: 'Let the audience vote as one of the other servers before you show what it does.',
    },
    refuse: {
      say: '{actor} compares. Both logs end in term {both}, but its own reaches entry {own}, and {candidate}’s only entry {theirs}. No vote.',
      tryIt: 'Under “Rules”, switch this rule off. Who loses what?',
    },
    alone: {
      say: 'They have all refused. {candidate} is left with {votes} vote, its own. It may try as often as it likes: it can’t win.',
    },
    other: {
      say: 'Now {actor} becomes a candidate, in term {actorTerm}. Its log ends at entry {last}: nothing that was committed is missing.',
    },
    even: {
      say: 'Even {actor} votes for {candidate}: its log is at least as up to date as {actor}’s own.',
    },
    wins: {
      say: 'Entry {index} reached a majority in its own term. Every winner needs a vote from that majority, and gets none without the entry. {leader} has it.',
      ask: 'Draw two overlapping circles: who stores the entry, and who votes. Induction does the rest: a log that ends in a later term came from a leader that had the entry.',
    },
    filled: {
      say: '{leader} gives {actor} what it missed. Entries only ever travel one way: from the leader to the others.',
    },
    compare: {
      say: 'Which log is newer? Take those of Figure 7. {candidate} asks for votes; its log ends with entry {last}, of term {lastTerm}.',
      ask: 'Quick votes for the audience: newer or older? Most get the last one wrong, because there the longer log loses.',
    },
    longer: {
      say: '{actor}’s log ends in the same term, {lastTerm}, but at entry {own}, not {theirs}. Same term: the longer log is newer. No vote.',
    },
    newer: {
      say: '{actor}’s log ends in term {own}, {candidate}’s in term {theirs}. The later term is newer, whatever the length. No vote.',
      predict: {
        question:
          'The next voter’s log is longer than {candidate}’s, but ends in an earlier term. Does it vote for {candidate}?',
        options: ['Yes', 'No'],
        right: 0,
      },
    },
    older: {
      say: '{actor}’s log is longer: {own} entries against {theirs}. But it ends in term {ownTerm}, and {theirTerm} is newer. {actor} votes yes.',
    },
    result: {
      say: '{leader} wins with {votes} of {all} votes. You can explain why no leader lacks a committed entry.',
    },
  },
};
