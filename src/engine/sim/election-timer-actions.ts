/** The actions that move several election timers at once. */
import { isLinkCut, type ServerHost, type SimulatedCluster } from './cluster-state';
import { MILLISECOND, type Microseconds, type RaftAction, type RunConfig } from './run';
import { latencyAcross, qualityOfLink } from './sites';
import { timerExpiry, timerStopsOf, timerTimeBetween } from './timer-stops';

/** The actions that make election timers expire. */
export const ELECTION_TIMER_ACTION_TYPES: readonly string[] = ['expireTimer', 'alignTimers', 'spreadTimers'];

/** Expires all election timers, either together to force a split vote or staggered to produce a winner. */
type TimerMove = Extract<RaftAction, { type: 'alignTimers' | 'spreadTimers' }>;

/** The servers with a running election timer, earliest deadline first. */
export function hostsWithElectionTimer({ hosts }: Pick<SimulatedCluster, 'hosts'>): ServerHost[] {
  return hosts
    .filter(({ status, electionAt }) => status === 'up' && Number.isFinite(electionAt))
    .sort((a, b) => a.electionAt - b.electionAt);
}

/** The time between one server's timeout and the next server's. */
export function timerExpirySpacing({ hosts, network }: SimulatedCluster, action: TimerMove): Microseconds {
  if (action.type === 'alignTimers') return 0;
  // The round trip of a vote request at the network's maximum latency, including disk writes.
  const write = Math.max(...hosts.map(({ disk }) => disk.max));
  const latency = action.local ? network.quality.latency : latencyAcross(network);
  return Math.max(MILLISECOND, 2 * (latency.max + write));
}

/** Moves the running election timers' deadlines. Does nothing unless at least two are running. */
export function rescheduleElectionTimers(cluster: SimulatedCluster, now: Microseconds, action: TimerMove): void {
  const waiting = hostsWithElectionTimer(cluster);
  if (waiting.length < 2) return;
  const distance = timerExpirySpacing(cluster, action);
  for (const [i, host] of waiting.entries()) {
    host.electionAt = now + i * distance;
    host.electionCause = cluster.transitions;
  }
}

/**
 * The followers that would time out only because timers were stopped, each with a later deadline. A running leader
 * keeps several heartbeats in flight on a long link, but after a stop, the first one has the whole way to go.
 */
export function lateFollowers(cluster: SimulatedCluster, now: Microseconds, config: RunConfig) {
  const timerStops = timerStopsOf(cluster, config.timerStops);
  const { hosts, network, flights, electionTimeouts } = cluster;
  return hostsWithElectionTimer(cluster).flatMap((host) => {
    const leader = hosts[(host.server.leader ?? 0) - 1];
    if (leader === host || leader?.status !== 'up' || leader.server.role !== 'leader') return [];
    const own = electionTimeouts?.[host.id];
    const isOnItsWay = flights.some(({ packet }) => packet.from === leader.id && packet.to === host.id);
    // An exact timeout is meant to expire when it does.
    if (isOnItsWay || isLinkCut(network, leader.id, host.id) || (own && own.min === own.max)) return [];
    const [left, sent] = [host.electionAt, leader.heartbeatAt].map((at) => timerTimeBetween(timerStops, now, at));
    const { min, max } = qualityOfLink(network, leader.id, host.id).latency;
    return sent < left && left <= sent + max ? { host, deadline: timerExpiry(timerStops, now, left + min) } : [];
  });
}
