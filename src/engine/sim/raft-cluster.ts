/** Creating and copying Raft clusters. */
import {
  appendToLog,
  type Command,
  type Configuration,
  configurationOf,
  EMPTY_CONFIGURATION,
  EMPTY_LOG,
  entriesBetween,
  type Log,
  type Operation,
} from '../cluster-model';
import {
  cloneServer,
  initLeaderState,
  type PersistentState,
  persistentStateOf,
  type RaftOptions,
  restartFromDisk,
} from '../raft';
import type { ServerHost, SimulatedCluster } from './cluster-state';
import { copyCluster, createCluster, createRunningHost } from './create-cluster';
import { applyEntryToKeyValueStore, cloneKeyValueStore, createKeyValueStore } from './key-value-store';
import type { RaftTypes, ServerSummary } from './raft-types';
import type { DurationRange, InitialServerState, Run, RunConfig } from './run';

/** The cluster before its first transition. `advanceCluster` sets the election timers. */
export function createRaftCluster(run: Run): SimulatedCluster {
  const { config } = run;
  const root = logRoot(config);
  const logs = config.initial === null ? null : buildLogs(config.initial, root);
  const voters = initialVoters(config);
  const start = (id: number) => startHost(run, id, voters, root, logs?.[id - 1] ?? root);
  const cluster = createCluster<RaftTypes>(config, config.timing, config.options, start);
  return config.initial?.some(({ crashed }) => crashed) ? { ...cluster, given: config.initial } : cluster;
}

/** An independent copy that shares immutable parts. */
export const cloneRaftCluster = (cluster: SimulatedCluster): SimulatedCluster =>
  copyCluster(cluster, cloneServer, cloneKeyValueStore);

export const summaryOf = ({ status, server }: ServerHost): ServerSummary => ({
  status,
  role: server.role,
  currentTerm: server.currentTerm,
  votedFor: server.votedFor,
  commitIndex: server.commitIndex,
  lastApplied: server.lastApplied,
  log: server.log,
  snapshot: server.snapshot,
  configuration: server.configuration,
});

/** The initial voters, in ascending order. */
export function initialVoters({ servers, voters }: RunConfig): readonly number[] {
  const count = voters === 0 ? servers : Math.min(voters, servers);
  FIRST_SERVERS[count] ??= Array.from({ length: count }, (_, i) => i + 1);
  return FIRST_SERVERS[count];
}

/** The lists [1], [1, 2] and so on, created once so that equal configurations share one list. */
const FIRST_SERVERS: (readonly number[])[] = [];

function startHost(run: Run, id: number, voters: readonly number[], root: Log, log: Log): ServerHost {
  const { options, disk, initial } = run.config;
  const start = initial?.[id - 1] ?? null;
  // A server that's waiting to be added doesn't know any other server.
  const configuration = voters.includes(id) ? configurationOf(voters) : EMPTY_CONFIGURATION;
  const snapshot =
    root === EMPTY_LOG
      ? null
      : { last: root, configuration: { configuration, index: 0 }, image: createKeyValueStore() };
  const durable = { currentTerm: start?.currentTerm ?? 0, votedFor: start?.votedFor ?? null, log, snapshot };
  const host = createRaftHost(id, durable, configuration, options, disk, run.config.timing.electionMin);
  if (start?.inMemory) host.durable = persistentStateOf(host.server);
  if (start?.crashed) host.status = 'crashed';
  else if (initial !== null) restoreMemory(host, initial);
  return host;
}

/** Sets the initial in-memory state of a running server, such as its commitIndex and who the leader is. */
function restoreMemory({ server, store }: ServerHost, initial: readonly InitialServerState[]): void {
  const { committed = 0, leader } = initial[server.id - 1];
  server.commitIndex += committed;
  for (const entry of entriesBetween(server.log, server.lastApplied + 1, server.commitIndex)) {
    applyEntryToKeyValueStore(store, entry);
  }
  server.lastApplied = server.commitIndex;
  const inTerm = (passes: (other: InitialServerState) => unknown) =>
    initial.flatMap((other, i) => (other.currentTerm === server.currentTerm && passes(other) ? i + 1 : []));
  server.leader = inTerm((other) => other.leader)[0] ?? null;
  if (!leader) return;
  initLeaderState(server);
  server.votesGranted = inTerm(({ votedFor }) => votedFor === server.id);
}

/** A placeholder for the entries before `firstIndex`. It gets the highest term that's consistent with the logs. */
function logRoot({ firstIndex = 1, initial }: RunConfig): Log {
  if (firstIndex === 1) return EMPTY_LOG;
  const terms = initial?.map(({ log, currentTerm }) => log[0] ?? currentTerm) ?? [0];
  return { ...EMPTY_LOG, index: firstIndex - 1, term: Math.min(...terms) };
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

/** Logs with the given terms and commands. Logs with a common prefix share its entries. */
function buildLogs(initial: readonly InitialServerState[], root: Log): Log[] {
  const known = new Map<Log, Map<string, Log>>();
  return initial.map(({ log: terms, commands }) =>
    terms.reduce((log, term, i) => {
      const index = log.index + 1;
      const command = initialCommand(index, term, commands === undefined ? usualWrite(index, term) : commands[i]);
      const key = JSON.stringify([term, command]);
      const next = known.get(log) ?? new Map<string, Log>();
      const entry = next.get(key) ?? appendToLog(log, term, command);
      known.set(log, next.set(key, entry));
      return entry;
    }, root),
  );
}

const usualWrite = (index: number, term: number): Operation => ({
  type: 'put',
  key: 'xyz'[index % 3],
  value: String(term),
});

/** The command that stands for a no-op in a table. */
export const NOOP_TEXT = 'no-op';

function initialCommand(index: number, term: number, operation: Operation | null): Command {
  if (operation?.type === 'text' && operation.text === NOOP_TEXT) return { type: 'noop' };
  if (operation === null || operation.type === 'text') return { type: 'opaque', text: operation?.text ?? '' };
  return { type: 'client', client: 0, serial: term * 1000 + index, oldest: 0, operation };
}
