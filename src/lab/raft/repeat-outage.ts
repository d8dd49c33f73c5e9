/** Repeats the failure that began an outage with other random timeouts and delays, to show how else it could have gone. */
import { isQuorum, type ServerId, type Term } from '../../engine/cluster-model';
import {
  type Action,
  advanceCluster,
  advanceClusterUntil,
  availableLeader,
  canExchange,
  cloneRaftCluster,
  createRaftCluster,
  hostClockTime,
  isLinkCut,
  type Microseconds,
  qualityOfLink,
  type RecordedAction,
  type Run,
  SECOND,
  type SimulatedCluster,
  settingOf,
} from '../../engine/sim';
import type { Outage } from '../../engine/trace/service-record';
import { seededRandomBetween } from '../../engine/utils';

export const OUTCOME_COUNT = 200;

/** How an outage went, or `deposed` if the settings cost the leader its job before it could fail. */
export type OutageOutcome =
  | 'deposed'
  | {
      /** How long the cluster was unavailable, or null if it still was after `limit`. */
      readonly length: Microseconds | null;
      readonly limit: Microseconds;
      readonly isSplit: boolean;
      /** Whether some candidate's timeout was shorter than its quickest round trip to a majority. */
      readonly isSlow: boolean;
    };

export interface OutageRepeats {
  readonly run: Run;
  readonly outage: Outage;
  /** Actions that change the settings from those that the failure happened with. */
  readonly changes: readonly Action[];
  /** Which outcomes to simulate. */
  readonly first: number;
  readonly count: number;
}

/** These name a message by its key, which would mean another message under another seed. */
const NOT_REPEATED: readonly Action['type'][] = ['drop', 'duplicate', 'deliver'];
/** The random stream for the phase of the failure and the first timeouts. The simulator doesn't use it. */
const STREAM = 1;

export function* repeatOutage(input: OutageRepeats): Generator<null, OutageOutcome[], void> {
  const { run, outage, changes, first, count } = input;
  const start = cloneRaftCluster(yield* clusterBefore(run, outage));
  const changed = changes.map((action) => settingOf(action, run));
  const rest = run.actions
    .slice(start.actionsDone)
    .filter(({ at }) => at <= (outage.to ?? at))
    .filter(({ action }) => !NOT_REPEATED.includes(action.type) && !changed.includes(settingOf(action, run)));
  const isEarlierSetting = ({ at, action }: RecordedAction) => at < outage.from && settingOf(action, run) !== null;
  const moves = rest.filter((one) => !isEarlierSetting(one));
  const settings = [...rest.filter(isEarlierSetting).map(({ action }) => action), ...changes];
  const config = { ...run.config, timerStops: [] };
  const actions = settings.map((action) => ({ at: start.time, action }));
  start.actionsDone = 0;
  advanceCluster(start, { ...run, config, actions }, start.time + actions.length);
  const outcomes: OutageOutcome[] = [];
  for (let i = first; i < first + count; i++) {
    const seed = (run.seed + i) >>> 0;
    const cluster = { ...cloneRaftCluster(start), actionsDone: 0 };
    const shift = restartTimers(cluster, outage.before.leader as ServerId, seed) - moves[0].at;
    const other = { ...run, config, seed, actions: moves.map(({ at, action }) => ({ at: at + shift, action })) };
    const failsAt = outage.from + shift;
    const isDeposed = () => cluster.hosts[(outage.before.leader as ServerId) - 1].server.role !== 'leader';
    advanceClusterUntil(cluster, other, failsAt - 1, isDeposed);
    const isLed = availableLeader(cluster)?.server.currentTerm === outage.before.term && !isDeposed();
    outcomes.push(isLed ? outcomeOf(cluster, other, failsAt) : 'deposed');
    yield null;
  }
  return outcomes;
}

/** Dragging a slider asks for the same outage many times, and getting there can take an hour of virtual time. */
let latest: { readonly key: string; readonly cluster: SimulatedCluster } | null = null;

/**
 * The cluster before the actions that led up to the failure. Those within one election timeout of it count, because the
 * cluster hadn't absorbed them yet. For example, a write may have reached only some of the logs.
 */
function* clusterBefore(run: Run, { from, before }: Outage): Generator<null, SimulatedCluster, void> {
  const past = run.actions.filter(({ at }) => at <= from);
  const key = JSON.stringify([run.seed, run.config, past, from]);
  if (latest?.key === key) return latest.cluster;
  const { timing } = past.map(({ action }) => action).findLast((action) => 'timing' in action) ?? run.config;
  const end = (past.find(({ at }) => at > Math.max(before.from, from - timing.electionMax))?.at ?? from) - 1;
  const cluster = createRaftCluster(run);
  for (let time = 0; time <= end; time += 10 * SECOND) {
    advanceCluster(cluster, run, Math.min(end, time + 10 * SECOND));
    yield null;
  }
  latest = { key, cluster };
  return cluster;
}

/**
 * Replaces the timers and messages that came from the old settings, and returns a random time by which the cluster has
 * settled. Nobody gives up on the leader just because the first heartbeat still has the whole way to go.
 */
function restartTimers(cluster: SimulatedCluster, leader: ServerId, seed: number): Microseconds {
  const { hosts, network, time, electionTimeouts, timing } = cluster;
  const { heartbeat, electionMin, electionMax } = timing;
  const latency = (from: ServerId, to: ServerId) => qualityOfLink(network, from, to).latency.max;
  const roundTrip = Math.max(...hosts.map(({ id }) => latency(leader, id) + latency(id, leader)));
  // A whole timeout gives lost heartbeats the time to matter, and the upper bound limits the work.
  const settled = time + roundTrip + Math.max(3 * heartbeat, Math.min(electionMax, 10 * heartbeat));
  const ready = settled + seededRandomBetween(seed, STREAM, 0, 0, heartbeat);
  const { peers } = hosts[leader - 1].server;
  cluster.flights = [];
  for (const host of hosts) {
    const { min, max } = electionTimeouts?.[host.id] ?? { min: electionMin, max: electionMax };
    const timeout = latency(leader, host.id) + seededRandomBetween(seed, STREAM, host.id, min, max);
    // A server that gets no heartbeats, such as a removed one, had no time to run for election in the real run either.
    const isLed = peers.includes(host.id) && !isLinkCut(network, leader, host.id);
    if (Number.isFinite(host.electionAt)) host.electionAt = isLed ? time + timeout : host.electionAt + ready - time;
    if (Number.isFinite(host.heartbeatAt)) host.heartbeatAt = time;
    host.server.heardAt = host.server.heardAt.map((at) => Math.max(at, hostClockTime(host, time + roundTrip)));
  }
  return ready;
}

function outcomeOf(cluster: SimulatedCluster, run: Run, since: Microseconds): OutageOutcome {
  const { hosts, network, timing } = cluster;
  // Scaling the limit with the timeouts bounds the number of elections, and with it the work.
  const limit = 100 * timing.electionMax;
  const known = hosts.map(({ server }) => server.currentTerm);
  const ballots = new Map<Term, Map<ServerId, ServerId>>();
  // A term is contested if a majority has voted that one of its candidates could have heard from before timing out.
  const [contested, won] = [new Set<Term>(), new Set<Term>()];
  const canReach = (one: ServerId, other: ServerId) =>
    cluster.hosts[other - 1].status === 'up' && canExchange(network, one, other);
  const latency = (from: ServerId, to: ServerId) => qualityOfLink(network, from, to).latency.min;
  const hasMajority = (one: ServerId, counts: (voter: ServerId) => boolean) =>
    isQuorum(cluster.hosts[one - 1].server.configuration, cluster.hosts.map(({ id }) => id).filter(counts));
  const timeouts = new Map<ServerId, Microseconds>();
  const isInTime = (one: ServerId, other: ServerId) =>
    canReach(one, other) && (one === other || latency(one, other) + latency(other, one) < (timeouts.get(one) ?? 0));
  let isSlow = false;
  advanceCluster(cluster, run, since);
  const isOver = advanceClusterUntil(cluster, run, since + limit, () => {
    for (const { id, server, electionAt } of cluster.hosts) {
      const { currentTerm: term, votedFor } = server;
      if (votedFor === null || term <= (known[id - 1] ?? 0)) continue;
      known[id - 1] = term;
      const votes = ballots.get(term) ?? new Map<ServerId, ServerId>();
      ballots.set(term, votes.set(id, votedFor));
      if (votedFor === id) {
        timeouts.set(id, electionAt - cluster.time);
        isSlow ||= hasMajority(id, (voter) => canReach(id, voter)) && !hasMajority(id, (voter) => isInTime(id, voter));
      }
      const couldWin = (one: ServerId) => hasMajority(one, (voter) => votes.has(voter) && isInTime(one, voter));
      if (hasMajority(votedFor, (voter) => votes.get(voter) === votedFor)) won.add(term);
      else if (!contested.has(term) && [...votes.values()].some(couldWin)) contested.add(term);
    }
    return availableLeader(cluster) !== null;
  });
  return {
    length: isOver ? cluster.time - since : null,
    limit,
    isSplit: [...contested].some((term) => !won.has(term)),
    isSlow,
  };
}
