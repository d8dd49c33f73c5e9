import {
  EMPTY_CONFIGURATION,
  EMPTY_LOG,
  type Entry,
  entriesBetween,
  entryAt,
  type Log,
} from '../../engine/cluster-model';
import {
  type PersistentState,
  type RaftServer,
  refreshConfiguration,
  restartFromDisk,
  type Snapshot,
} from '../../engine/raft';
import {
  applyEntryToKeyValueStore,
  cloneKeyValueStore,
  connectNewHost,
  createKeyValueStore,
  createRaftHost,
  type KeyValueStore,
  type Microseconds,
  type ServerHost,
  type SimulatedCluster,
  type TransitionNumber,
} from '../../engine/sim';
import { memoize } from '../../engine/utils';
import type { ServerStatePatch } from './recorded-step';

const NEVER = Number.POSITIVE_INFINITY;

export function applyServerStatePatch(
  host: ServerHost,
  patch: ServerStatePatch,
  at: Microseconds,
  seq: TransitionNumber,
  restores = false,
): void {
  const { server } = host;
  const { electionAt, snapshot, log, ...fields } = patch;
  const { role, currentTerm, log: before } = server;
  if (fields.currentTerm !== undefined && fields.currentTerm !== currentTerm) server.leader = null;
  if (fields.role !== undefined && fields.role !== role) changeRole(server, fields.role);
  if (fields.role === 'candidate' && fields.currentTerm !== undefined) server.votesRefused = [];
  Object.assign(server, fields);
  // Pre-votes are recorded only in the responses, so the server's own vote is added here.
  if (server.role === 'precandidate' && server.votesGranted.length === 0) server.votesGranted = [server.id];
  if (snapshot !== undefined) server.snapshot = snapshot;
  if (log !== undefined) server.log = log;
  if (snapshot !== undefined) refreshConfiguration(server);
  else if (log !== undefined) updateConfiguration(server, before);
  if (restores) host.store = storeOf(server.snapshot);
  if (server.role === 'leader') host.electionAt = NEVER;
  else if (electionAt !== undefined) Object.assign(host, { electionAt, electionSetAt: at, electionCause: seq });
}

/** Updates the configuration after the log changes. If the log only grew, just the new entries need to be checked. */
function updateConfiguration(server: RaftServer, before: Log): void {
  if (entryAt(server.log, before.index) !== before) {
    refreshConfiguration(server);
    return;
  }
  const grown = entriesBetween(server.log, before.index + 1, server.log.index);
  if (grown.some(({ command }) => command.type === 'configuration')) refreshConfiguration(server);
}

function changeRole(server: RaftServer, role: RaftServer['role']): void {
  server.votesRefused = [];
  server.leader = role === 'leader' ? server.id : null;
  if (role === 'follower' || role === 'precandidate') server.votesGranted = [];
  if (role === 'leader') return;
  server.nextIndex = [];
  server.matchIndex = [];
}

/** The entries that a higher lastApplied implies were applied, for recordings that don't list them. */
export function entriesAppliedBetween(
  { server }: ServerHost,
  { lastApplied, log = server.log }: ServerStatePatch,
): readonly Entry[] {
  if (lastApplied === undefined || lastApplied <= server.lastApplied) return [];
  return entriesBetween(log, server.lastApplied + 1, lastApplied);
}

/** Writes the term, vote, log, and snapshot to disk, or only the parts that the line names. */
export function persistRecordedHost(host: ServerHost, part: ServerStatePatch | null): void {
  const { currentTerm, votedFor, log, snapshot } = host.server;
  const { durable } = host;
  if (part !== null) {
    const { currentTerm: term, votedFor: vote, log: upTo, snapshot: base } = part;
    host.durable = {
      currentTerm: term ?? durable.currentTerm,
      votedFor: vote === undefined ? durable.votedFor : vote,
      log: upTo ?? durable.log,
      snapshot: base === undefined ? durable.snapshot : base,
    };
    return;
  }
  const isSame =
    durable.log === log &&
    durable.currentTerm === currentTerm &&
    durable.votedFor === votedFor &&
    durable.snapshot === snapshot;
  if (!isSame) host.durable = { currentTerm, votedFor, log, snapshot };
}

/** Stops the process. Only what is on the disk remains. */
export function crashRecordedHost(host: ServerHost): void {
  host.status = 'crashed';
  begin(host, host.durable);
}

/** Restarts the process, with the state in the line. */
export function restartRecordedHost(
  host: ServerHost,
  patch: ServerStatePatch,
  at: Microseconds,
  seq: TransitionNumber,
): void {
  host.status = 'up';
  begin(host, host.durable);
  applyServerStatePatch(host, patch, at, seq);
  const { server } = host;
  // Rebuild the state machine from the snapshot and the entries up to lastApplied, which may have survived the restart.
  host.store = storeOf(server.snapshot);
  const start = server.snapshot?.last.index ?? 0;
  for (const entry of entriesBetween(server.log, start + 1, server.lastApplied)) applyRecordedEntry(host.store, entry);
}

function begin(host: ServerHost, durable: Readonly<PersistentState>): void {
  const { server } = host;
  host.server = restartFromDisk(host.id, durable, server.initial, server.options, 0);
  host.server.electionMin = server.electionMin;
  host.electionAt = NEVER;
  host.store = storeOf(durable.snapshot);
}

/** Adds a host whose server isn't a member of the cluster yet. */
export function addRecordedHost(cluster: SimulatedCluster, patch: ServerStatePatch, at: Microseconds): void {
  const { hosts, options, timing } = cluster;
  const durable = { currentTerm: 0, votedFor: null, log: EMPTY_LOG, snapshot: null };
  const host = createRaftHost(
    hosts.length + 1,
    durable,
    EMPTY_CONFIGURATION,
    options,
    { min: 0, max: 0 },
    timing.electionMin,
  );
  applyServerStatePatch(host, patch, at, cluster.transitions);
  persistRecordedHost(host, null);
  connectNewHost(cluster, host);
}

/**
 * Applies an entry and returns its command's result. A command without a client sequence number is never treated as a
 * duplicate.
 */
export function applyRecordedEntry(store: KeyValueStore, entry: Entry): string | null {
  const { command } = entry;
  return applyEntryToKeyValueStore(store, entry, command.type !== 'client' || command.serial === 0).value;
}

/** The state machine of each snapshot, computed once. */
const storeAfter = memoize((last: Entry) => {
  const store = createKeyValueStore();
  if (entryAt(last, 0) !== null)
    for (const entry of entriesBetween(last, 1, last.index)) applyRecordedEntry(store, entry);
  return store;
});

/** The state machine that a snapshot represents. It's empty unless all the entries in the snapshot are known. */
function storeOf(snapshot: Snapshot | null): KeyValueStore {
  return snapshot === null ? createKeyValueStore() : cloneKeyValueStore(storeAfter(snapshot.last));
}
