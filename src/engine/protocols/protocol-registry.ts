import { DEFAULT_PROTOCOL } from './default-protocol';
import { type NonRaftProtocolId, PROTOCOL_IDS } from './protocol-ids';

export { type NonRaftProtocolId, PROTOCOL_IDS, type ProtocolId } from './protocol-ids';

/** Loads each non-Raft protocol. Kits are `unknown`, so that the package's types need no protocol's messages. */
export const NON_RAFT_PROTOCOL_LOADERS: Readonly<
  Record<NonRaftProtocolId | 'own', () => Promise<{ readonly PROTOCOL_KIT: unknown }>>
> = {
  'two-phase-commit': () => import('./two-phase-commit'),
  paxos: () => import('./paxos'),
  zab: () => import('./zab'),
  copying: () => import('./naive-replication'),
  'viewstamped-replication': () => import('./viewstamped-replication'),
  /** Written by readers. */
  own: () => import('./user-defined'),
};

export const NON_RAFT_PROTOCOL_IDS = PROTOCOL_IDS.filter((id) => id !== DEFAULT_PROTOCOL && id !== 'own');
/** All but those that readers write. */
export const BUILT_IN_PROTOCOL_IDS = [DEFAULT_PROTOCOL, ...NON_RAFT_PROTOCOL_IDS] as const;
