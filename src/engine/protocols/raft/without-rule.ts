/**
 * What turning a rule off changes besides the options. A scenario's `without` line, the sandbox's switches, and the
 * replays under Rules all use this, so that they agree.
 */
import type { RaftOptions, RuleSwitch } from '../../raft';
import {
  type Action,
  type DurationRange,
  type InitialServerState,
  MILLISECOND,
  type SimulatedCluster,
} from '../../sim';

/** Longer than a scenario's round trip, so that a leader commits an entry before even its own disk has it. */
const UNSYNCED_WRITE = 50 * MILLISECOND;

/** How long a write that skips fsync took before servers had `backgroundWrites`. */
const BLOCKING_WRITE = 30 * MILLISECOND;

/** The options with exactly these rules off. */
export function optionsWithout(off: readonly RuleSwitch[], { backgroundWrites, ...options }: RaftOptions): RaftOptions {
  // A saved run that already skips fsync must go on as it began.
  const isInBackground =
    off.includes('ackBeforeFsync') && (backgroundWrites || !options.off.includes('ackBeforeFsync'));
  return { ...options, off, ...(isInBackground && { backgroundWrites: true }) };
}

/** A server can reply before its disk finishes only if the disk takes some time. */
export function diskWithout({ off, backgroundWrites }: RaftOptions, disk: DurationRange): DurationRange {
  const latency = backgroundWrites ? UNSYNCED_WRITE : BLOCKING_WRITE;
  return disk.max === 0 && off.includes('ackBeforeFsync') ? { min: latency, max: latency } : disk;
}

/** The actions that give a running cluster these options, along with the disks that they call for. */
export function actionsToSet(options: RaftOptions, cluster: SimulatedCluster): Action[] {
  const added = { ...options, off: options.off.filter((rule) => !cluster.options.off.includes(rule)) };
  const disks = cluster.hosts.flatMap(({ id, disk }): Action | [] => {
    const latency = diskWithout(added, disk);
    return latency === disk ? [] : { type: 'setDisk', server: id, latency };
  });
  return [{ type: 'setOptions', options }, ...disks];
}

/** The actions that leave exactly these rules off in a running cluster. */
export const actionsToTurnOff = (cluster: SimulatedCluster, off: readonly RuleSwitch[]): Action[] =>
  actionsToSet(optionsWithout(off, cluster.options), cluster);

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
