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
  type Microseconds,
  type NetworkState,
  type Run,
  SECOND,
  type SimulatedCluster,
  type Timing,
} from '../../engine/sim';
import type { Outage } from '../../engine/trace/service-record';

export const OUTCOME_COUNT = 200;

/** The settings to repeat a failure with, which needn't be the ones that it happened with. */
export interface OutageSettings extends Pick<NetworkState, 'quality' | 'links'> {
  readonly timing: Timing;
}

export interface OutageOutcome {
  /** How long the cluster was unavailable, or null if it still was after `outcomeLimit`. */
  readonly length: Microseconds | null;
  readonly isSplit: boolean;
}

export interface OutageRepeats {
  readonly run: Run;
  readonly outage: Outage;
  readonly settings: OutageSettings;
  /** Which outcomes to simulate. Outcome 0 keeps the run's seed, so with the run's settings it's the run itself. */
  readonly first: number;
  readonly count: number;
}

/** Scaling the limit with the timeouts bounds the number of elections, and with it the work. */
export const outcomeLimit = ({ electionMax }: Timing): Microseconds => 100 * electionMax;

/** `settings` replaces these, and a message's key would mean another message under another seed. */
export const NOT_REPEATED: readonly Action['type'][] = [
  'setTiming',
  'setNetwork',
  'setLink',
  'drop',
  'duplicate',
  'deliver',
];

export function* repeatOutage(input: OutageRepeats): Generator<null, OutageOutcome[], void> {
  const { run, outage, settings, first, count } = input;
  const start = yield* clusterBefore(run, outage);
  const { timing, ...network } = settings;
  const later = run.actions.slice(start.actionsDone).filter(({ at }) => at <= (outage.to ?? at));
  const actions = [
    { at: start.time, action: { type: 'setTiming', timing } as const },
    ...later.filter(({ action }) => !NOT_REPEATED.includes(action.type)),
  ];
  const outcomes: OutageOutcome[] = [];
  for (let i = first; i < first + count; i++) {
    const cluster = { ...cloneRaftCluster(start), actionsDone: 0 };
    Object.assign(cluster.network, network);
    const other = { ...run, seed: (run.seed + i) >>> 0, actions };
    advanceCluster(cluster, other, outage.from);
    outcomes.push(outcomeOf(cluster, other, outage.from, outcomeLimit(timing)));
    yield null;
  }
  return outcomes;
}

/** Dragging a slider asks for the same outage many times, and getting there can take an hour of virtual time. */
let latest: { readonly key: string; readonly cluster: SimulatedCluster } | null = null;

/**
 * The cluster before the last heartbeat that reached every follower. At the failure itself, the followers have already
 * drawn their timeouts, so every outcome would be nearly the same.
 */
function* clusterBefore(run: Run, { from, before }: Outage): Generator<null, SimulatedCluster, void> {
  const key = JSON.stringify([run.seed, run.config, run.actions.filter(({ at }) => at <= from), from]);
  if (latest?.key === key) return latest.cluster;
  const cluster = createRaftCluster(run);
  const advanceTo = function* (end: Microseconds) {
    for (let time = cluster.time; time < end; time += 10 * SECOND) {
      advanceCluster(cluster, run, Math.min(end, time + 10 * SECOND));
      yield null;
    }
  };
  yield* advanceTo(Math.max(before.from, from - 10 * SECOND));
  const atFailure = cloneRaftCluster(cluster);
  advanceCluster(atFailure, run, from);
  const { network, timing, hosts } = atFailure;
  const delay = Math.max(...[network.quality, ...Object.values(network.links)].map(({ latency }) => latency.max));
  yield* advanceTo(from - timing.heartbeat - delay - Math.max(...hosts.map(({ disk }) => disk.max)) - 1);
  latest = { key, cluster };
  return cluster;
}

function outcomeOf(cluster: SimulatedCluster, run: Run, since: Microseconds, limit: Microseconds): OutageOutcome {
  if (availableLeader(cluster) !== null) return { length: 0, isSplit: false };
  const ballots = new Map<Term, Map<ServerId, ServerId>>();
  const known = cluster.hosts.map(({ server }) => server.currentTerm);
  const isOver = advanceClusterUntil(cluster, run, since + limit, ({ hosts }) => {
    for (const { id, server } of hosts) {
      const { currentTerm: term, votedFor } = server;
      if (votedFor === null || term <= (known[id - 1] ?? 0)) continue;
      known[id - 1] = term;
      ballots.set(term, (ballots.get(term) ?? new Map()).set(id, votedFor));
    }
    return availableLeader(cluster) !== null;
  });
  const isSplit = [...ballots.values()].some((votes) => isSplitVote(cluster, votes));
  return { length: isOver ? cluster.time - since : null, isSplit };
}

/** Whether a candidate could reach a majority that had voted, but those votes went to several and elected nobody. */
function isSplitVote({ hosts, network }: SimulatedCluster, votes: ReadonlyMap<ServerId, ServerId>): boolean {
  const candidates = [...new Set(votes.values())];
  const hasMajority = (candidate: ServerId, counts: (voter: ServerId) => boolean) =>
    isQuorum(hosts[candidate - 1].server.configuration, [...votes.keys()].filter(counts));
  return (
    candidates.some((one) => hasMajority(one, (voter) => canExchange(network, one, voter))) &&
    !candidates.some((one) => hasMajority(one, (voter) => votes.get(voter) === one))
  );
}
