/** Creating and copying clusters of Raft. */
import {
  appendToLog,
  type Configuration,
  configurationOf,
  EMPTY_CONFIGURATION,
  EMPTY_LOG,
  type Log,
} from '../cluster-model';
import { cloneServer, type PersistentState, type RaftOptions, restartFromDisk } from '../raft';
import type { ServerHost, SimulatedCluster } from './cluster-state';
import { copyCluster, createCluster, createRunningHost } from './create-cluster';
import { cloneKeyValueStore, createKeyValueStore } from './key-value-store';
import type { RaftTypes } from './raft-types';
import type { DurationRange, InitialServerState, Run, RunConfig } from './run';

/** The cluster before its first transition. `advanceCluster` sets the election timers. */
export function createRaftCluster(run: Run): SimulatedCluster {
  const { config } = run;
  const logs = config.initial === null ? null : buildLogs(config.initial);
  const voters = initialVoters(config);
  const start = (id: number) => startHost(run, id, voters, logs?.[id - 1] ?? EMPTY_LOG);
  return createCluster<RaftTypes>(config, config.timing, config.options, start);
}

/** An independent copy that shares immutable parts. */
export const cloneRaftCluster = (cluster: SimulatedCluster): SimulatedCluster =>
  copyCluster(cluster, cloneServer, cloneKeyValueStore);

/** The initial voters, in ascending order. */
export function initialVoters({ servers, voters }: RunConfig): readonly number[] {
  const count = voters === 0 ? servers : Math.min(voters, servers);
  FIRST_SERVERS[count] ??= Array.from({ length: count }, (_, i) => i + 1);
  return FIRST_SERVERS[count];
}

/** The lists [1], [1, 2] and so on, created once so that equal configurations share one list. */
const FIRST_SERVERS: (readonly number[])[] = [];

function startHost(run: Run, id: number, voters: readonly number[], log: Log): ServerHost {
  const { options, disk, initial } = run.config;
  const start = initial?.[id - 1] ?? null;
  const durable = { currentTerm: start?.currentTerm ?? 0, votedFor: start?.votedFor ?? null, log, snapshot: null };
  // A server that waits to be added knows no other server.
  const configuration = voters.includes(id) ? configurationOf(voters) : EMPTY_CONFIGURATION;
  return createRaftHost(id, durable, configuration, options, disk, run.config.timing.electionMin);
}

/** A host whose server starts from the given disk contents. */
export function createRaftHost(
  id: number,
  durable: PersistentState,
  initial: Configuration,
  options: RaftOptions,
  disk: DurationRange,
  electionMin: number,
): ServerHost {
  const server = restartFromDisk(id, durable, initial, options);
  server.electionMin = electionMin;
  return createRunningHost<RaftTypes>(id, server, durable, disk, createKeyValueStore());
}

/** Logs with the given terms. Logs with a common prefix share its entries. */
function buildLogs(initial: readonly InitialServerState[]): Log[] {
  const known = new Map<Log, Map<number, Log>>();
  return initial.map(({ log: terms }) => {
    let log = EMPTY_LOG;
    for (const term of terms) {
      const next = known.get(log) ?? new Map<number, Log>();
      known.set(log, next);
      const previous = log;
      log = next.get(term) ?? appendToLog(previous, term, initialCommand(previous.index + 1, term));
      next.set(term, log);
    }
    return log;
  });
}

function initialCommand(index: number, term: number) {
  return {
    type: 'client',
    client: 0,
    serial: term * 1000 + index,
    oldest: 0,
    operation: { type: 'put', key: 'xyz'[index % 3], value: String(term) },
  } as const;
}
