/** Expires all election timers, either together to force a split vote or staggered to produce a winner. */
import type { ServerHost, SimulatedCluster } from './cluster-state';
import { MILLISECOND, type Microseconds } from './run';

/** The actions that make election timers expire. */
export const ELECTION_TIMER_ACTION_TYPES: readonly string[] = ['expireTimer', 'alignTimers', 'spreadTimers'];

type TimerMove = 'alignTimers' | 'spreadTimers';

/** The servers with a running election timer, earliest deadline first. */
export function hostsWithElectionTimer({ hosts }: Pick<SimulatedCluster, 'hosts'>): ServerHost[] {
  return hosts
    .filter(({ status, electionAt }) => status === 'up' && Number.isFinite(electionAt))
    .sort((a, b) => a.electionAt - b.electionAt);
}

/** The time between one server's timeout and the next server's. */
export function timerExpirySpacing({ hosts, network }: SimulatedCluster, type: TimerMove): Microseconds {
  if (type === 'alignTimers') return 0;
  // The round trip of a vote request at the network's maximum latency, including disk writes.
  const write = Math.max(...hosts.map(({ disk }) => disk.max));
  return Math.max(MILLISECOND, 2 * (network.quality.latency.max + write));
}

/** Moves the running election timers' deadlines. Does nothing unless at least two are running. */
export function rescheduleElectionTimers(cluster: SimulatedCluster, now: Microseconds, type: TimerMove): void {
  const waiting = hostsWithElectionTimer(cluster);
  if (waiting.length < 2) return;
  const distance = timerExpirySpacing(cluster, type);
  for (const [i, host] of waiting.entries()) {
    host.electionAt = now + i * distance;
    host.electionCause = cluster.transitions;
  }
}
