export const challengeTexts = {
  'legal-logs': {
    ask: { ask: 'Each cell shows the term of an entry. Which of these logs could a Raft server have?' },
    parts: { logs: 'Is it possible' },
    why: {
      logs: 'A log has no holes, and its terms never go down. A leader only appends in its own term, and that is the newest. And an entry only fits right after the one before it.',
    },
    change: { ask: 'See how the first possible log comes about' },
  },
  'possible-followers': {
    ask: {
      ask: '{leader} has just won term {term}, and has sent nothing yet. Which of these logs could {follower} have?',
    },
    parts: { followers: 'Could {follower} have it' },
    why: {
      followers:
        'All entries of a term come from one leader. So if two logs share a term, its entries begin at the same place, after the same entries. And term {term} has no entries yet.',
    },
    change: { ask: 'See how the first possible log comes about' },
  },
  'wrong-next-index': {
    ask: { ask: '{leader}’s nextIndex for {follower} is {nextIndex}, and {follower}’s log ends at {last}.' },
    parts: {
      refusals: 'How often does {follower} refuse until the logs agree',
      deletes: 'Does {follower} delete entries of its own',
    },
    why: {
      small:
        'nextIndex {nextIndex} is too small, and that does no harm. {follower} gets entries that it already has, keeps them, and says yes.',
      large:
        'nextIndex {nextIndex} is too large, and that only costs time. With each refusal ({refusals} here), {leader} goes back by one, until the logs meet.',
      diverged:
        '{leader} goes back until the logs meet, and {follower} deletes what differs. Each refusal ({refusals} here) is one step back. Then {follower} takes {leader}’s entries.',
    },
    change: { ask: 'The same, but each refusal skips a whole term' },
  },
  'repeated-network': {
    ask: {
      on: '{follower} has entries up to {last}. An old request turns up late, with entries up to {upTo} only.',
      off: 'A rule is off: a request deletes all after its own entries. An old one reaches {follower}, with entries up to {upTo}.',
    },
    parts: { length: 'At which entry does {follower}’s log end then' },
    why: {
      kept: 'Only entries that conflict are deleted. What the late request doesn’t mention stays, up to entry {length}. So messages may come late, twice, or out of order.',
      cut: 'The late request took away entries that {follower} had promised to keep. Its log ends at entry {length}, and the leader may have committed more.',
    },
    change: { on: 'The same with the rule off', off: 'The same with the rule on' },
  },
  'snapshot-gap': {
    ask: {
      ask: '{follower} is back, with entries up to {last}. {leader} has replaced its entries up to {base} with a snapshot.',
    },
    parts: { rpc: 'What changes {follower}’s log first', first: 'With which entry does its log begin in the end' },
    words: { AppendEntries: 'AppendEntries', InstallSnapshot: 'InstallSnapshot', RequestVote: 'RequestVote' },
    why: {
      gap: '{leader} no longer has entry {needed}: a snapshot has taken its place. So it sends that, and {follower}’s log begins after entry {base}.',
      reaches:
        'The snapshot ends before the entries that {follower} lacks. {leader} still has entry {needed}, and simply sends it.',
    },
    change: { ask: 'Let a client write at this moment' },
  },
};
