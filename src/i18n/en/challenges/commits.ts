const ON_MAJORITY = '{leader} is the leader in term {term}. Entry {entry}, from term {old}, is on {holders} servers.';
const RIVAL_RETURNS = 'The network heals, and {last} restarts and times out first.';

export const challengeTexts = {
  'whose-answer': {
    ask: {
      all: '{leader} has a new entry. Each follower is labeled with its round-trip time.',
      crashed:
        '{leader} has a new entry, and {down} is down. The other followers are labeled with their round-trip times.',
    },
    parts: { server: 'Whose reply commits the entry' },
    why: {
      all: '{server}’s reply completed a majority after about {trip}\u00a0ms. {leader} counts itself, so it needs only {others} more of the {all} servers. It doesn’t wait for the slower ones.',
      crashed:
        '{server}’s reply completed a majority after about {trip}\u00a0ms. A majority of {all} is still {majority} when a server is down, so the leader may have to wait for a slower follower.',
    },
    change: { all: 'Crash {server} right now', crashed: 'Crash {server} too' },
  },
  'safe-to-apply': {
    ask: { ask: 'All servers have just restarted with these logs, and there’s no leader yet.' },
    parts: { safe: 'Which of {owner}’s entries survive no matter who wins' },
    why: {
      some: 'Every server that can win has the entries through index {safe}. But {server} is missing entry {lost} and can win with votes from {voters}, so that entry can be lost.',
      none: '{server} has none of these entries and can win with votes from {voters}. That means all of them can be lost.',
    },
    change: { ask: 'Isolate {server} with its voters ({voters})' },
  },
  'figure-8': {
    ask: {
      overwritten: ON_MAJORITY,
      committed: ON_MAJORITY,
      off: `With one rule disabled, any majority commits an entry. ${ON_MAJORITY}`,
    },
    sequel: {
      overwritten: `Next, {leader} crashes before replicating a new entry. ${RIVAL_RETURNS}`,
      committed: `Next, {leader} replicates a new entry to a majority and crashes. ${RIVAL_RETURNS}`,
      off: `Next, {leader} crashes before replicating a new entry. ${RIVAL_RETURNS}`,
    },
    parts: {
      committed: 'Are those {holders} copies enough to commit entry {entry}',
      survives: 'Is {leader}’s entry {entry} still on a majority at the end',
    },
    why: {
      overwritten:
        'Counting replicas can’t commit an earlier term’s entry, and {last} overwrites it once the network heals. {last} can win because its log ends in a later term ({between}). The client’s write was never acknowledged.',
      committed:
        'Entry {entry} commits only once a majority has a term {term} entry, and that majority won’t vote for {last}. Even after the network heals, a log that ends in term {between} can’t win, so nobody overwrites the entry.',
      off: '{leader} counted replicas and declared the entry committed, but {last} overwrote it once the network healed. Being on a majority wasn’t enough, and a committed entry is now lost.',
    },
    change: {
      overwritten: 'Replay with the rule off',
      committed: 'Replay with the rule off',
      off: 'Replay with the rule on',
    },
  },
  'silent-leader': {
    ask: {
      plain:
        '{next} has just won term {term}, and its commitIndex is {own}. The next client write arrives {wait}\u00a0ms later.',
      noop: '{next} has just won and appended a no-op entry. Its commitIndex is {own}. Messages take up to {delay}\u00a0ms, and the next write comes in {wait}\u00a0ms.',
    },
    parts: { quiet: 'What is its commitIndex just before the write', after: 'What is its commitIndex after the write' },
    why: {
      plain:
        '{next} can’t commit entries from earlier terms by counting replicas. The write gives it an entry from term {term}. Once a majority stores that one, everything through entry {after} is committed.',
      noop: 'The no-op is from term {term}, so {next} can commit it by counting replicas. That commits everything through entry {quiet} before any client writes.',
    },
    change: { plain: 'Replay with a no-op entry', noop: 'Replay without the no-op entry' },
  },
  'deposed-leader': {
    ask: {
      ask: '{leader} can’t reach some servers, and {next} has won term {newTerm}. Before {leader} finds out, {replies} of the others will acknowledge entry {entry}.',
    },
    parts: {
      commits: 'Does {leader} commit entry {entry} before it steps down',
      holds: 'Does {next} have entry {entry}',
    },
    why: {
      late: 'The acknowledgments arrived before news of the new term, so {leader} did commit the entry. That’s safe, because every later leader has every committed entry.',
      overtaken:
        '{leader} learned about term {newTerm} first and stepped down. Nothing is lost, because {next} has entry {entry} and will commit it along with an entry from its own term.',
      alone:
        'Only {stored} stored entry {entry}, so a majority will never acknowledge it. {next} won without it and will overwrite it.',
    },
    change: { ask: 'Crash {next} right now' },
  },
  'lost-tail': {
    ask: {
      off: 'With one rule disabled, {slow} acknowledged entry {entry} before persisting it. The entry committed, then {leader} crashed and {two} restarted.',
      on: '{two} persisted entry {entry} and acknowledged it. The entry committed, then {leader} crashed and {two} restarted.',
    },
    parts: { leader: 'Who is the next leader', survives: 'Does the next leader have entry {entry}' },
    why: {
      gone: 'The restart erased an entry that {slow} had acknowledged. That let {winner} win without entry {entry}, so a committed entry is lost.',
      luck: '{winner} has the entry, but only by luck. The restart erased it from {slow}, so another server could have won without it.',
      kept: 'Acknowledged entries are always on disk, so {two} still have entry {entry}. No candidate can win without one of their votes, which means {winner} has it too.',
    },
    change: {
      off: 'Replay the write with the rule on',
      on: 'Replay the write with the rule off',
    },
  },
  'everybody-off': {
    ask: {
      plain: '{leader}’s commitIndex is {commit}. All the servers are about to crash and restart.',
      snapshot:
        '{leader}’s commitIndex is {commit}, and every server has a snapshot. They’re all about to crash and restart.',
    },
    parts: {
      kept: 'What does {leader} remember after the restart',
      commit: 'What is its commitIndex right after the restart',
      apply: 'When are entries applied again',
    },
    words: {
      term: 'currentTerm',
      vote: 'votedFor',
      log: 'the log',
      commitIndex: 'commitIndex',
      lastApplied: 'lastApplied',
      role: 'its role',
      restart: 'right after the restart',
      election: 'when a leader is elected',
      ownEntry: 'when the leader commits an entry from its own term',
    },
    why: {
      plain:
        'Only the term, vote, and log are on disk, so everything else is lost. {first} had to commit its no-op from term {term} before it could tell that the earlier entries were committed.',
      plainQuiet:
        'Only the term, vote, and log are on disk, so everything else is lost. New leaders don’t append a no-op here, so {first} had to wait for {write}, the first write in term {term}.',
      snapshot:
        'The term, vote, log, and snapshot are on disk. A snapshot covers only committed entries, so commitIndex starts at {base}. Later entries had to wait for an entry from term {term} to commit.',
      snapshotQuiet:
        'A snapshot covers only committed entries, so commitIndex starts at {base}. New leaders don’t append a no-op here, so {first} had to wait for {write}, the first write in term {term}.',
    },
    change: {
      plain: 'Replay without no-op entries',
      snapshot: 'Replay without no-op entries',
      plainQuiet: 'Replay with no-op entries',
      snapshotQuiet: 'Replay with no-op entries',
    },
  },
};
