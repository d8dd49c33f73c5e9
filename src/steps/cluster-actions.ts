/** What the main buttons under a running cluster can do right now. Live figures and embeds share them. */
import type { ServerId } from '../engine/cluster-model';
import type { Frame } from '../engine/trace/frame-types';
import { isUp, leadersOf, talksTo } from '../engine/trace/reach';

export interface ClusterActions {
  /** The newest leader that is running. */
  readonly leader: ServerId | null;
  /** Whether a button can say "the leader." With two leaders, it has to name the server. */
  readonly hasOneLeader: boolean;
  /**
   * The servers that a write can go to. With two leaders, the older one comes first. Null lets the client find the
   * leader.
   */
  readonly writeTargets: readonly (ServerId | null)[];
  readonly crashed: readonly ServerId[];
  readonly canHeal: boolean;
}

export function clusterActionsAt(frame: Frame): ClusterActions {
  const { servers } = frame;
  const [leader = null, older] = leadersOf(frame)
    .filter(isUp)
    .map(({ id }) => id);
  return {
    leader,
    hasOneLeader: leader !== null && older === undefined,
    writeTargets: older === undefined ? [null] : [older, leader],
    crashed: servers.filter(({ status }) => status === 'crashed').map(({ id }) => id),
    canHeal: servers.some((one) => servers.some((other) => !talksTo(frame, one.id, other.id))),
  };
}
