import { DEFAULT_PROTOCOL } from './default-protocol';
import { type NonRaftProtocolId, PROTOCOL_IDS } from './protocol-ids';

export { type NonRaftProtocolId, PROTOCOL_IDS, type ProtocolId } from './protocol-ids';

/** Loads each non-Raft protocol. The kits are typed as `unknown` to keep their messages out of the package's types. */
export const NON_RAFT_PROTOCOL_LOADERS: Readonly<
  Record<NonRaftProtocolId | 'own', () => Promise<{ readonly PROTOCOL_KIT: unknown }>>
> = {
  'two-phase-commit': () => import('./two-phase-commit'),
  paxos: () => import('./paxos'),
  zab: () => import('./zab'),
  copying: () => import('./naive-replication'),
  'viewstamped-replication': () => import('./viewstamped-replication'),
  /** A protocol that the user wrote. */
  own: () => import('./user-defined'),
};

export const NON_RAFT_PROTOCOL_IDS = PROTOCOL_IDS.filter((id) => id !== DEFAULT_PROTOCOL && id !== 'own');
/** Every protocol except the user-defined one. */
export const BUILT_IN_PROTOCOL_IDS = [DEFAULT_PROTOCOL, ...NON_RAFT_PROTOCOL_IDS] as const;
