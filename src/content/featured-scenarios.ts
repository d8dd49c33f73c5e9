import type { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import type { NonRaftProtocolId } from '../engine/protocols/protocol-registry';

/** The scenarios for an embed's menu, chosen to show things that rarely happen in a new cluster. */
export const FEATURED_SCENARIOS: Readonly<Record<typeof DEFAULT_PROTOCOL | NonRaftProtocolId, readonly string[]>> = {
  raft: ['replication', 'writes-wait', 'split-vote', 'figure-7'],
  'two-phase-commit': ['all-say-yes', 'one-says-no', 'coordinator-gone', 'giving-up'],
  paxos: ['one-value', 'late-proposer', 'duel', 'one-leader'],
  zab: ['one-write', 'leader-dies', 'cut-history', 'smaller-half'],
  copying: ['copies', 'lost-answer', 'two-in-charge'],
  'viewstamped-replication': ['no-disk', 'next-view', 'blank-memory', 'primary-returns'],
};
