/** The search's lightweight version of a position, with the servers and the safety checks but no run. */
import { SAFETY_PROPERTY_IDS } from '../../invariants/property-ids';
import { createSafetyMonitor, type SafetyMonitor } from '../../invariants/safety-monitor';
import type { PuzzleGoal } from '../../scenario-text/scenario-types';
import {
  advanceCluster,
  createRaftCluster,
  isLinkCut,
  type Microseconds,
  type ServerHost,
  type SimulatedCluster,
} from '../../sim';
import type { Position } from '../position';
import { type Past, pastAfter, pastAtStart } from './past';

export interface QuickPosition {
  /** The cluster where the search began. It supplies the network and the options, which no move changes. */
  readonly origin: SimulatedCluster;
  readonly hosts: readonly ServerHost[];
  /** Checks only the properties that the goal asks the player to break. */
  readonly monitor: SafetyMonitor;
  readonly past: Past;
  readonly time: Microseconds;
  /** The values written since the search began. `reads` and `wipes` count from the same point. */
  readonly words: readonly string[];
  readonly reads: number;
  readonly wipes: number;
  readonly isWon: boolean;
}

export function quickPositionAt({ run, time }: Position, goal: PuzzleGoal): QuickPosition {
  const origin = createRaftCluster(run);
  const monitor = createSafetyMonitor(
    origin,
    goal === 'anything' ? [] : SAFETY_PROPERTY_IDS.filter((id) => id !== goal),
  );
  let past = pastAtStart(origin, goal);
  advanceCluster(origin, run, time, (transition) => {
    monitor.observe(transition, origin);
    past = pastAfter(past, transition);
  });
  return { origin, hosts: origin.hosts, monitor, past, time, words: [], reads: 0, wipes: 0, isWon: false };
}

/**
 * Whether the servers are interchangeable, meaning that they differ only in their state and not in how they're set up.
 */
export const areServersAlike = ({ hosts, network, options }: SimulatedCluster): boolean =>
  options.priorities.length === 0 &&
  hosts.every(
    ({ id, server }) =>
      server.configurationIndex === 0 &&
      server.peers.length === hosts.length - 1 &&
      server.peers.every((peer) => !isLinkCut(network, id, peer)),
  );

/**
 * Whether the search's moves behave exactly like the board's. The search doesn't model clocks, slow disks, or messages
 * that outlast a move, so it may miss a win that depends on them.
 */
export function isMirrored({ hosts, network, options, flights, held, decided }: SimulatedCluster): boolean {
  const { preVote, checkQuorum, stickyLeader, pipeline, priorities } = options;
  const links = [network.quality, ...Object.values(network.links)];
  return (
    !(preVote || checkQuorum || stickyLeader || pipeline || priorities.length > 0) &&
    flights.length + held.length === 0 &&
    decided === undefined &&
    !network.holds.includes(true) &&
    links.every(({ loss, duplication }) => !loss && !duplication) &&
    hosts.every(
      ({ status, disk, server }) =>
        status !== 'paused' && disk.max === 0 && server.catchUp === null && server.transfer === null,
    )
  );
}
