/** Reads the `state` of a line, which builds on the earlier states of the server. */
import {
  type Configuration,
  EMPTY_LOG,
  type Entry,
  entryAt,
  type Log,
  type LogIndex,
  type Role,
  type ServerId,
  type Term,
} from '../../engine/cluster-model';
import type { LoggedConfiguration, Snapshot } from '../../engine/raft';
import type { JsonFieldReader, JsonObject } from './json-field-reader';
import type { NodeIdRegistry } from './node-id-registry';
import type { RecordedLogPool } from './recorded-log-pool';
import type { ServerStatePatch } from './recorded-step';

const ROLES = ['follower', 'precandidate', 'candidate', 'leader', 'learner'] as const;

/** The parts of a server's latest state that are needed to parse later lines. */
interface KnownState {
  log: Log;
  snapshot: Snapshot | null;
  crashed: boolean;
  /** Whether any line has recorded the server's term. */
  hasTerm: boolean;
}

interface Parts {
  readonly reader: JsonFieldReader;
  readonly names: NodeIdRegistry;
  readonly logs: RecordedLogPool;
}

export class RecordedStateParser {
  private readonly parts: Parts;
  readonly servers = new Map<ServerId, KnownState>();
  /** The configuration that applies until a log contains one. */
  initial: Configuration = { voters: [], next: null };

  constructor(parts: Parts) {
    this.parts = parts;
  }

  of(id: ServerId): KnownState {
    let server = this.servers.get(id);
    if (server === undefined) {
      server = { log: EMPTY_LOG, snapshot: null, crashed: false, hasTerm: false };
      this.servers.set(id, server);
    }
    return server;
  }

  get hasEntries(): boolean {
    return [...this.servers.values()].some(({ log }) => log.index > 0);
  }

  /**
   * Parses a state and remembers it for later lines.
   *
   * @param time converts a time in the file to a time in the recording
   */
  patch(id: ServerId, value: unknown, field: string, time: (t: number) => number): ServerStatePatch {
    const patch: ServerStatePatch = {};
    if (value === undefined || value === null) return patch;
    const state = this.parts.reader.object(value, field);
    this.persistent(state, field, patch);
    this.of(id).hasTerm ||= patch.currentTerm !== undefined;
    this.log(this.of(id), state, field, patch);
    this.volatile(state, field, patch);
    if (state.electionDeadline !== undefined && state.electionDeadline !== null) {
      patch.electionAt = time(this.parts.reader.number(state.electionDeadline, `${field}.electionDeadline`));
    }
    return patch;
  }

  private persistent(state: JsonObject, field: string, patch: ServerStatePatch): void {
    const { reader, names } = this.parts;
    const { currentTerm, votedFor } = state;
    if (currentTerm !== undefined) patch.currentTerm = reader.integer(currentTerm, `${field}.currentTerm`);
    if (votedFor === undefined) return;
    patch.votedFor = votedFor === null ? null : names.server(votedFor, `${field}.votedFor`);
  }

  private volatile(state: JsonObject, field: string, patch: ServerStatePatch): void {
    const { reader, names } = this.parts;
    const { role, commitIndex, lastApplied, votesGranted, nextIndex, matchIndex } = state;
    if (role !== undefined) patch.role = roleOf(reader.oneOf(role, `${field}.role`, ROLES));
    if (commitIndex !== undefined) patch.commitIndex = reader.integer(commitIndex, `${field}.commitIndex`);
    if (lastApplied !== undefined) patch.lastApplied = reader.integer(lastApplied, `${field}.lastApplied`);
    if (votesGranted !== undefined) patch.votesGranted = names.servers(votesGranted, `${field}.votesGranted`);
    if (nextIndex !== undefined) patch.nextIndex = names.indexes(nextIndex, `${field}.nextIndex`);
    if (matchIndex !== undefined) patch.matchIndex = names.indexes(matchIndex, `${field}.matchIndex`);
  }

  private log(server: KnownState, state: JsonObject, field: string, patch: ServerStatePatch): void {
    const { log, cmds, base, logDelta } = state;
    const before = { log: server.log, snapshot: server.snapshot };
    if (base !== undefined && base !== null) this.base(server, base, `${field}.base`);
    const root = server.snapshot?.last ?? EMPTY_LOG;
    if (log !== undefined) {
      server.log = this.parts.logs.extend(root, log, cmds, [`${field}.log`, `${field}.cmds`]);
    } else if (logDelta !== undefined) {
      server.log = this.parts.logs.delta(server.log, root.index, logDelta, `${field}.logDelta`);
    }
    if (server.log !== before.log || log !== undefined) patch.log = server.log;
    if (server.snapshot !== before.snapshot) patch.snapshot = server.snapshot;
  }

  /**
   * Replaces the start of the log, up to an entry, with a snapshot. Later entries stay only if the log has that entry.
   */
  private base(server: KnownState, value: unknown, field: string): void {
    const { reader, names } = this.parts;
    const { index, term, cfg } = reader.object(value, field);
    const at = reader.integer(index, `${field}.index`);
    if (at === 0) {
      server.snapshot = null;
      return;
    }
    const last = this.entry(at, reader.integer(term, `${field}.term`), server.log);
    const configuration = cfg === undefined ? null : names.configuration(cfg, `${field}.cfg`);
    if (entryAt(server.log, at) !== last) server.log = last;
    const known = server.snapshot;
    if (known?.last === last) return;
    server.snapshot = { last, configuration: this.placed(last, configuration, known), image: null };
  }

  /**
   * The configuration in effect at an entry, and its index. It comes from the log, unless the line states a different
   * one.
   */
  private placed(last: Entry, stated: Configuration | null, known: Snapshot | null): LoggedConfiguration {
    const before = known?.configuration ?? { configuration: this.initial, index: 0 };
    const found = configurationBefore(last, before.index) ?? before;
    if (stated === null || JSON.stringify(stated) === JSON.stringify(found.configuration)) return found;
    return { configuration: stated, index: last.index };
  }

  /** Finds the entry with this index and term in any known log, trying `own` first. Creates one if there's none. */
  entry(index: LogIndex, term: Term, own: Log): Log {
    return this.parts.logs.entry(index, term, [own, ...[...this.servers.values()].map(({ log }) => log)]);
  }
}

/** A learner is a follower that the configuration does not count. */
const roleOf = (role: (typeof ROLES)[number]): Role => (role === 'learner' ? 'follower' : role);

function configurationBefore(last: Entry, after: LogIndex): LoggedConfiguration | null {
  for (let entry: Entry | null = last; entry !== null && entry.index > after; entry = entry.previous) {
    const { command, index } = entry;
    if (command.type === 'configuration') return { configuration: command.configuration, index };
  }
  return null;
}
