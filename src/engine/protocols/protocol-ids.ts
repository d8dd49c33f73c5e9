import { DEFAULT_PROTOCOL } from './default-protocol';

/** Append only: links encode a protocol by its index here. `own` is a user protocol. */
export const PROTOCOL_IDS = [
  DEFAULT_PROTOCOL,
  'two-phase-commit',
  'paxos',
  'zab',
  'copying',
  'viewstamped-replication',
  'own',
] as const;

export type ProtocolId = (typeof PROTOCOL_IDS)[number];

/** The built-in protocols other than Raft. */
export type NonRaftProtocolId = Exclude<ProtocolId, typeof DEFAULT_PROTOCOL | 'own'>;
