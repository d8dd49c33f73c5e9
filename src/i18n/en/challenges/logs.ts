export const challengeTexts = {
  'legal-logs': {
    ask: { ask: 'Each cell shows the term of an entry. Which of these logs could a Raft server have?' },
    parts: { logs: 'Which are possible' },
    why: {
      logs: 'A log has no gaps, and its terms never decrease. A leader appends entries only in its current term, and a follower accepts an entry only if it has the previous one.',
    },
    change: { ask: 'See how the first valid log can happen' },
  },
  'possible-followers': {
    ask: {
      ask: '{leader} has just won term {term} and hasn’t sent anything yet. Which of these logs could {follower} have?',
    },
    parts: { followers: 'Which could {follower} have' },
    why: {
      followers:
        'All the entries from one term come from the same leader. Logs that have them must agree on where they start and on everything before that. Also, term {term} has no entries yet.',
    },
    change: { ask: 'See how the first valid log can happen' },
  },
  'wrong-next-index': {
    ask: { ask: '{leader}’s nextIndex for {follower} is {nextIndex}, and {follower}’s log ends at entry {last}.' },
    parts: {
      refusals: 'How many requests does {follower} reject before the logs match',
      deletes: 'Does {follower} delete any of its entries',
    },
    why: {
      small:
        'A nextIndex of {nextIndex} is too low, but that’s harmless. {follower} receives entries it already has, keeps them, and reports success.',
      large:
        'A nextIndex of {nextIndex} is too high, but that only costs time. After each rejection ({refusals} in this case), {leader} backs up one entry until the logs match.',
      diverged:
        '{leader} backs up until the logs match, and {follower} deletes its conflicting entries. Each rejection ({refusals} in this case) moves nextIndex back by one. Then {follower} appends {leader}’s entries.',
    },
    change: { ask: 'Replay with each rejection skipping a whole term' },
  },
  'repeated-network': {
    ask: {
      on: '{follower}’s log ends at entry {last}. A delayed request now arrives with entries that only go up to {upTo}.',
      off: 'With one rule disabled, followers delete everything after a request’s last entry. A delayed request that ends at entry {upTo} reaches {follower}.',
    },
    parts: { length: 'What is {follower}’s last index afterward' },
    why: {
      kept: 'A follower deletes entries only if they conflict with the request. These don’t, so its log still ends at entry {length}. That’s why messages can safely arrive late, twice, or out of order.',
      cut: 'The delayed request erased entries that {follower} had already acknowledged. Its log now ends at entry {length}, but the leader may have committed beyond that.',
    },
    change: { on: 'Replay with the rule off', off: 'Replay with the rule on' },
  },
  'snapshot-gap': {
    ask: {
      ask: '{follower} is back, and its log ends at entry {last}. {leader} has replaced everything through entry {base} with a snapshot.',
    },
    parts: { rpc: 'Which RPC changes {follower}’s log first', first: 'Which entry does its log start with afterward' },
    words: { AppendEntries: 'AppendEntries', InstallSnapshot: 'InstallSnapshot', RequestVote: 'RequestVote' },
    why: {
      gap: '{leader} no longer has entry {needed}, so it sends its snapshot instead. {follower}’s log now starts after entry {base}.',
      reaches:
        'The snapshot ends before the entries that {follower} is missing. {leader} still has entry {needed} and sends it as usual.',
    },
    change: { ask: 'Send a write right now' },
  },
};
