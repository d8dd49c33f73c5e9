/** Checks liveness: once the faults end, a cluster that's left alone settles, and then serves requests again. */
import type { Operation, ServerId } from '../../engine/cluster-model';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { AnyRun, Microseconds } from '../../engine/sim';
import { limitReachedBy } from '../../engine/sim/budget';
import { loadMonitoredProtocol } from '../monitored-protocol';
import { picker } from '../raft/chaos-runs';
import { HealingCluster } from './healing-cluster';
import { type KnownStallId, knownStallOf } from './known-stalls';
import { type FaultyRun, faultyRun, type RecoveryRunInput } from './recovery-runs';
import { type Symptom, symptomOf } from './symptoms';

export interface Stall {
  /** The faulty run, followed by the healing and whatever else the check did. */
  readonly run: AnyRun;
  readonly group: number;
  /** When the check gave up. */
  readonly at: Microseconds;
  readonly symptom: Symptom;
}

export interface Recovery {
  readonly stall: Stall | null;
  /** The stalls of the real protocol that the cluster ran into. */
  readonly known: readonly KnownStallId[];
}

/** The check looks at the cluster after each period of this many maximum election timeouts. */
const TIMEOUTS_PER_PERIOD = 10;
/** The check looks for a known stall after this many periods without progress, and gives up after `PERIODS_MAX`. */
const PERIODS_BEFORE_REMEDY = 4;
const PERIODS_MAX = 30;

/** Something that the settled cluster has to achieve. It's attempted again after each period, as a client would. */
interface Task {
  readonly failure: Symptom;
  attempt(leader: ServerId): void;
  isDone(): boolean;
}

/**
 * Heals the cluster at `end`, stops its clients, and checks that it recovers.
 *
 * @param heal which servers to heal. A majority is chosen from the run's seed.
 */
export function checkRecovery(faulty: FaultyRun, end: Microseconds, heal: 'all' | 'majority'): Recovery {
  const healing = new HealingCluster(faulty);
  healing.wait(end);
  const clients = healing.cluster.clients.map(({ id: client }) => ({ type: 'crashClient', client }) as const);
  healing.act({ type: 'setClients', interval: 0 }, ...clients);
  if (heal === 'all') healing.heal(healing.ids);
  else healing.healMajority(picker(faulty.run.seed, 'healing'));

  const known: KnownStallId[] = [];
  for (const task of tasksOf(healing)) {
    const outcome = settle(healing, task, known);
    if (outcome === 'excused') break;
    if (outcome !== 'settled')
      return { stall: { run: healing.run, group: faulty.group, at: healing.now, symptom: outcome }, known };
  }
  return { stall: null, known };
}

function settle(healing: HealingCluster, task: Task | null, known: KnownStallId[]): Symptom | 'settled' | 'excused' {
  for (let idle = 0; ;) {
    removeDeadNewcomers(healing);
    if (task !== null && !task.isDone()) task.attempt(healing.leaders[0]?.id ?? healing.healed[0]);
    const [leadership, replication] = [leadershipOf(healing), replicationOf(healing)];
    healing.wait(TIMEOUTS_PER_PERIOD * healing.cluster.timing.electionMax);
    // A simulator that has reached its budget stops, which isn't the protocol's fault.
    if (limitReachedBy(healing.cluster) !== null) return 'excused';
    const isStable = leadership === leadershipOf(healing);
    const symptom = symptomOf(healing) ?? (isStable ? null : ELECTIONS) ?? (task?.isDone() === false && task.failure);
    if (!symptom) return 'settled';
    // Repairing a long log can take any number of periods.
    const isCatchingUp = isStable && replication !== replicationOf(healing);
    if (!isCatchingUp && ++idle >= PERIODS_MAX) return symptom;
    const stall = idle >= PERIODS_BEFORE_REMEDY && knownStallOf(healing, symptom);
    if (!stall) continue;
    known.push(stall.id);
    if (stall.remedy === undefined) return 'excused';
    stall.remedy(healing);
  }
}

const ELECTIONS: Symptom = { kind: 'elections', text: 'The leadership keeps changing.' };

const leadershipOf = ({ leaders }: HealingCluster): string => JSON.stringify(leaders.map(({ id, term }) => [id, term]));

/** The nextIndex of each server that's behind its leader. Only Raft repairs a log a little at a time. */
const replicationOf = ({ leaders }: HealingCluster): string =>
  String(leaders.flatMap(({ log, nextIndex }) => nextIndex?.filter((index) => index <= log.index) ?? []));

/** A leader waits for a new server however long it takes, so the operator has to cancel the change. */
function removeDeadNewcomers(healing: HealingCluster): void {
  for (const { id: server, leaderActivity, configuration } of healing.leaders) {
    if (leaderActivity?.catchUp?.newcomers.some((id) => !healing.healed.includes(id)))
      healing.act({ type: 'changeMembers', server, voters: configuration.voters, joint: false });
  }
}

/** Null stands for settling with nothing to do. Each task is made only once the one before it is done. */
function* tasksOf(healing: HealingCluster): Generator<Task | null> {
  yield null;
  yield requestTask(healing, 'write', { type: 'put', key: 'x', value: 'healed' });
  if (healing.raft === null) return;
  yield requestTask(healing, 'read', { type: 'read', key: 'x', mode: 'readIndex' });
  if (healing.ids.length < RUN_LIMITS.serversMost || healing.leaders[0].configuration.voters.length > 1)
    yield changeTask(healing);
}

function requestTask(healing: HealingCluster, kind: 'write' | 'read', operation: Operation): Task {
  const { cluster } = healing;
  const [client] = cluster.clients;
  const after = client.serial;
  // Single-decree Paxos answers a later write with the value that it has already chosen.
  const mayRefuse = 'mode' in cluster.options && cluster.options.mode === 'one';
  return {
    failure: { kind, text: `A new ${kind} doesn’t succeed.` },
    attempt: (leader) => {
      // A read goes to a follower, which either serves it or redirects the client.
      const followers = healing.leaders[0]?.configuration.voters.filter((id) => id !== leader && kind === 'read');
      healing.request(operation, followers?.find((id) => healing.healed.includes(id)) ?? leader);
    },
    isDone: () =>
      client.recent.some(
        ({ serial, status }) => serial > after && (mayRefuse ? status !== 'unknown' : status === 'ok'),
      ),
  };
}

/** Adds a new server, or removes one if the cluster has no room for another. */
function changeTask(healing: HealingCluster): Task {
  const [leader] = healing.leaders;
  const { voters: old } = leader.configuration;
  const { ids, healed, cluster } = healing;
  const hasRoom = ids.length < RUN_LIMITS.serversMost;
  if (hasRoom) {
    // A new server shares the faults of its site, so it joins one that works.
    const site = cluster.network.sites?.findIndex(({ servers }) => servers.includes(leader.id));
    healing.act({ type: 'addServer', ...(site !== undefined && { site }) });
    healing.healed = [...healed, ids.length + 1];
  }
  const removed = old.find((id) => !healed.includes(id)) ?? old[0];
  const voters = hasRoom ? [...old, ids.length + 1] : old.filter((id) => id !== removed);
  return {
    failure: { kind: 'change', text: 'A new membership change doesn’t succeed.' },
    attempt: (server) => healing.act({ type: 'changeMembers', server, voters, joint: healing.run.seed % 2 === 0 }),
    isDone: () => healing.leaders.some(({ configuration }) => String(configuration.voters) === String(voters)),
  };
}

export interface RecoveryInput extends RecoveryRunInput {
  /** The number of runs, whose seeds count up from `seed`. */
  readonly runs: number;
}

/** Checks the run with this seed. Half of the seeds heal every server, and the others only a majority. */
export const checkRandomRecovery = (input: RecoveryRunInput): Recovery =>
  checkRecovery(faultyRun(input), input.length, input.seed % 4 < 2 ? 'all' : 'majority');

/** Tries random runs until one stalls. */
export function* fuzzUntilStall(input: RecoveryInput): Generator<void, { runs: number; stall: Stall | null }, void> {
  yield* loadMonitoredProtocol(input.protocol);
  for (let i = 0; i < input.runs; i++) {
    const { stall } = checkRandomRecovery({ ...input, seed: (input.seed + i) >>> 0 });
    if (stall !== null) return { runs: i + 1, stall };
    yield;
  }
  return { runs: input.runs, stall: null };
}
