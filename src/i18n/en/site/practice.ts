type Described = readonly [title: string, about: string];

/** Each rule's name and what it prevents, followed by the groups that aren't rules. */
const groups: Readonly<Record<string, Described | undefined>> = {
  'one-vote': ['One vote per term', 'If servers could vote twice, one term could have two leaders.'],
  majority: ['Wait for a majority', 'Any two majorities overlap, so two sides of a partition can’t both commit.'],
  timeouts: [
    'Election timeouts',
    'Random timeouts make split votes rare. Timing out too soon unseats a healthy leader.',
  ],
  'log-behind': ['Only up-to-date logs win', 'A leader that’s missing a committed entry would erase it.'],
  'newer-term': ['The higher term wins', 'Terms stop a replaced leader from overwriting its successor’s entries.'],
  check: ['The consistency check', 'Checking the previous entry keeps logs from diverging unnoticed.'],
  conflict: ['Delete conflicting entries', 'A follower that kept a conflicting entry would apply the wrong command.'],
  'last-term': ['Compare last terms first', 'Otherwise, a long but outdated log could win an election.'],
  'own-term': [
    'Commit only in your own term',
    'In Figure 8, an older entry is overwritten even though a majority stores it.',
  ],
  'later-leaders': ['Leader Completeness', 'Every later leader has every committed entry, so none is ever lost.'],
  'disk-first': ['Persist before replying', 'Otherwise, a crash could erase a vote or an acknowledged entry.'],
  retry: ['Number each request', 'Serial numbers keep a retried write from being applied twice.'],
  read: ['Check before answering a read', 'A leader that doesn’t know it’s been replaced would return stale data.'],
  snapshot: ['Snapshot only what’s applied', 'Snapshots keep the log from filling the disk, without losing an entry.'],
  members: ['Change membership in safe steps', 'Switching all at once could create two separate majorities.'],
  raft: ['Raft itself', 'Put all the rules together, and try to break them.'],
  'two-phase-commit': ['Two-phase commit', 'Every participant must agree, so one crash can block them all.'],
  paxos: ['Paxos', 'Promises and proposals choose one value at a time.'],
  zab: ['Zab', 'ZooKeeper’s leader synchronizes its followers before it takes writes.'],
  'viewstamped-replication': ['Viewstamped Replication', 'The servers take turns as the primary, without an election.'],
};

/** The Practice page. */
export const practiceTexts = {
  about: 'Pick one of Raft’s rules to see what goes wrong without it, and then try it yourself.',
  mistakes: (count: number) => (count === 1 ? 'Redo your mistake' : `Redo your ${count} mistakes`),
  review: 'Review what’s due',
  lastScore: (right: number, count: number) => `Your last test: ${right} of ${count}`,
  filter: 'Show exercises',
  byRule: 'By rule',
  groups,
  otherProtocols: 'Other protocols',
  missed: 'Has mistakes',
  lastWrong: 'Wrong last time',
  due: 'Due',
  doneCount: (count: number) => `${count} done`,
  allRules: 'All rules',
  learn: (part: string) => `Learn it: ${part}`,
  questions: 'Quick questions',
  /** Each kind of exercise has one name, which says what the reader does. */
  kinds: {
    story: [
      'Watch it break',
      'Step through what goes wrong with one line of Raft changed, and then see it done right.',
    ],
    example: ['Examples', 'These runs open in the sandbox with one rule off. Press Play to see what goes wrong.'],
    challenge: ['Predict', 'A cluster is paused. Say what happens next, and then watch to see if you were right.'],
    level: ['Be a server', 'You decide how to handle each message. If you make a mistake, you see what breaks.'],
    puzzle: ['Break it yourself', 'You control the network, usually with one rule off. Can you break the cluster?'],
    code: ['Code it', 'Write one of Raft’s functions or a protocol of your own, and test it on many clusters.'],
  } satisfies Record<string, Described>,
};
