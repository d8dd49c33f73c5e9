/**
 * What turning a rule off changes besides the options. A scenario's `without` line, the sandbox's switches, and the
 * replays under Rules all use this, so that they agree.
 */
import type { RuleSwitch } from '../../raft';
import {
  type Action,
  type DurationRange,
  type InitialServerState,
  MILLISECOND,
  type SimulatedCluster,
} from '../../sim';

const UNSYNCED_DISK: DurationRange = { min: 30 * MILLISECOND, max: 30 * MILLISECOND };

/** A server can reply before its disk finishes only if the disk takes some time. */
export const diskWithout = (off: readonly string[], disk: DurationRange): DurationRange =>
  disk.max === 0 && off.includes('ackBeforeFsync') ? UNSYNCED_DISK : disk;

/** The actions that leave exactly these rules off in a running cluster. */
export function actionsToTurnOff({ options, hosts }: SimulatedCluster, off: readonly RuleSwitch[]): Action[] {
  const added = off.filter((rule) => !options.off.includes(rule));
  const disks = hosts.flatMap(({ id, disk }): Action | [] => {
    const latency = diskWithout(added, disk);
    return latency === disk ? [] : { type: 'setDisk', server: id, latency };
  });
  return [{ type: 'setOptions', options: { ...options, off } }, ...disks];
}

/**
 * The state that a server in a scenario's table would be in if these rules had been off all along.
 *
 * @param hasHeardLeader whether the server is a follower that has heard from the leader that it voted for
 */
export function stateWithout(
  off: readonly string[],
  state: InitialServerState,
  hasHeardLeader: boolean,
): InitialServerState {
  const forgets = off.includes('noPersistTerm') || off.includes('noPersistVote');
  return {
    ...state,
    ...(hasHeardLeader && off.includes('sameTermClearsVote') && { votedFor: null }),
    ...(forgets && state.currentTerm > 0 && { inMemory: true }),
  };
}
