/** A position as the search holds it: the servers and the safety checks, without a run. */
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
  /** Where the search began. It has the network and the options, which no move changes. */
  readonly origin: SimulatedCluster;
  readonly hosts: readonly ServerHost[];
  /** It checks only what the goal asks to break. */
  readonly monitor: SafetyMonitor;
  readonly past: Past;
  readonly time: Microseconds;
  /** What has been written, read and wiped since the search began. */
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

/** Whether the servers differ only in what they have stored and heard, so that their names do not matter. */
export const areServersAlike = ({ hosts, network, options }: SimulatedCluster): boolean =>
  options.priorities.length === 0 &&
  hosts.every(
    ({ id, server }) =>
      server.configurationIndex === 0 &&
      server.peers.length === hosts.length - 1 &&
      server.peers.every((peer) => !isLinkCut(network, id, peer)),
  );

/**
 * Whether the search's moves are exactly the board's. The search knows no clocks, no slow disks, and no messages but
 * those of one move. Where these matter, it may miss a win.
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
