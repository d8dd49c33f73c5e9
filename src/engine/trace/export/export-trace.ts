/**
 * Exports a run as raft-trace/1: JSON Lines from which an independent checker can verify every transition. A server's
 * timeout or a message from another server is one line with the changes to its state, followed by a line for each
 * applied entry, completed write and sent message.
 */
import type { Log, ServerId } from '../../cluster-model';
import { type Message, messageInfoOf, type RaftOptions, type RuleId, type Snapshot } from '../../raft';
import {
  type Action,
  advanceCluster,
  BY_HAND_ACTION_TYPES,
  createRaftCluster,
  ELECTION_TIMER_ACTION_TYPES,
  type Flight,
  initialVoters,
  isServerToServerPacket,
  type Microseconds,
  type Run,
  type ServerHost,
  type SimulatedCluster,
  type Transition,
  type TransitionEvent,
} from '../../sim';
import { PartitionTraceWriter } from './export-network';
import {
  commandJson,
  configurationJson,
  exportedServerId,
  type JsonFields,
  logDeltaJson,
  logJson,
  operationJson,
  serverStateJson,
  serverStateJsonWithoutLog,
  stringifyFields,
} from './export-state';

/** Exports the header and all transitions up to `until`. `write` receives each line without a line break. */
export function exportTrace(run: Run, until: Microseconds, write: (line: string) => void): void {
  createRaftTraceExporter(run, write)(until);
}

/**
 * Like `exportTrace`, but incremental, for callers that must not block. Writes the header, and returns a function that
 * exports up to a given time.
 */
export function createRaftTraceExporter(run: Run, write: (line: string) => void): (until: Microseconds) => void {
  const cluster = createRaftCluster(run);
  const exporter = new Exporter(run, cluster, (line) => write(JSON.stringify(line)));
  return (until) => advanceCluster(cluster, run, until, (transition) => exporter.transition(transition));
}

/** One of these rules fires when a leader starts a membership change. */
const MEMBERSHIP_START_RULES: readonly RuleId[] = ['catchUp', 'beginJoint', 'changeMember'];

/** The state last written for a server. The next line contains only the changes. */
interface LastWritten {
  log: Log;
  fields: Map<string, string>;
}

const INPUT_KINDS: readonly unknown[] = ['timeout', 'tick', 'clientRequest', 'recv'];

class Exporter {
  private readonly cluster: SimulatedCluster;
  private readonly write: (line: JsonFields) => void;
  private readonly lastWritten: LastWritten[];
  /**
   * Whether to write timer deadlines, which let other tools check election timers. They're omitted if something outside
   * the protocol moves timers, which would look like a bug.
   */
  private readonly writesDeadlines: boolean;
  private readonly network = new PartitionTraceWriter();
  /** The servers that won by their own vote alone. Each becomes the leader once that vote is on disk. */
  private readonly alone = new Set<ServerId>();
  /**
   * The servers that have had an input. In the format, everything that a server sends belongs to its latest input, so a
   * read or a transfer needs a line of its own only if it's the first thing that a leader from a table does.
   */
  private readonly handling = new Set<unknown>();
  /** The copies of each duplicated message still in transit, and whether one has arrived. */
  private readonly copies = new Map<number, { left: number; arrived: boolean }>();

  constructor(run: Run, cluster: SimulatedCluster, write: (line: JsonFields) => void) {
    this.cluster = cluster;
    this.write = write;
    this.writesDeadlines = !movesTimers(run);
    this.lastWritten = cluster.hosts.map(({ server }) => ({ log: server.log, fields: new Map() }));
    const nodes = cluster.hosts.map(({ id }) => exportedServerId(id));
    const header: JsonFields = {
      v: 'raft-trace/1',
      kind: 'header',
      t: 0,
      nodes,
      voters: initialVoters(run.config).map(exportedServerId),
      seed: run.seed,
      features: featuresOf(run),
      ...timeoutOf(run),
    };
    if (run.config.initial !== null) {
      header.initial = Object.fromEntries(
        cluster.hosts.map((host) => [exportedServerId(host.id), serverStateJson(host, this.writesDeadlines)]),
      );
    }
    write(header);
    for (const { id, status } of cluster.hosts)
      if (status === 'crashed') write({ t: 0, node: exportedServerId(id), kind: 'crash' });
  }

  transition(transition: Transition): void {
    const { kind, server, action } = transition;
    const host = server === null ? null : this.cluster.hosts[server - 1];
    this.clientLines(transition, 'invoke');
    if (action !== null) this.actionLines(transition, host);
    else if (host !== null) this.handlerLines(transition, host);
    else if (kind === 'wait') return;
    for (const event of transition.events) this.eventLine(transition, event, host);
    this.clientLines(transition, 'return');
  }

  private handlerLines(transition: Transition, host: ServerHost): void {
    const { kind, flight } = transition;
    const node = exportedServerId(host.id);
    switch (kind) {
      case 'electionTimeout':
        this.line(transition, { node, kind: 'timeout', timer: 'election', state: this.changedState(transition, host) });
        return;
      case 'heartbeatTimeout':
        this.line(transition, { node, kind: 'tick', state: this.changedState(transition, host) });
        return;
      case 'deliver':
        if (flight?.packet.type === 'ClientRequest') {
          if (transition.before?.role !== 'leader') return;
          if (flight.packet.command.operation.type === 'read' && this.handling.has(node)) return;
          const cmd = commandJson(flight.packet.command);
          this.line(transition, { node, kind: 'clientRequest', cmd, state: this.changedState(transition, host) });
        } else if (flight !== null) {
          this.arrived(flight);
          this.line(transition, {
            node,
            kind: 'recv',
            id: flight.packet.id,
            state: this.changedState(transition, host),
          });
        }
        return;
      default:
        // The transition's events cover everything else.
        return;
    }
  }

  private actionLines(transition: Transition, host: ServerHost | null): void {
    const { action } = transition;
    if (action === null) return;
    // The format has no line for a lost disk, so show a server that restarts empty.
    const restartsEmpty = action.type === 'wipe' && host?.status === 'up';
    if (host !== null && (restartsEmpty || transition.before?.status !== transition.after?.status)) {
      if (action.type === 'crash' || restartsEmpty) {
        this.line(transition, { node: exportedServerId(host.id), kind: 'crash' });
        this.alone.delete(host.id);
        this.lastWritten[host.id - 1] = { log: host.server.log, fields: new Map() };
        if (!restartsEmpty) return;
      }
      if (action.type === 'restart' || restartsEmpty) {
        const state = serverStateJson(host, this.writesDeadlines);
        this.lastWritten[host.id - 1] = { log: host.server.log, fields: stringifyFields(state) };
        this.line(transition, { node: exportedServerId(host.id), kind: 'restart', state });
        return;
      }
    }
    this.line(transition, { kind: 'note', action });
    if (host === null) this.newHostLines(transition);
    else if (action.type === 'changeMembers') this.membersLine(transition, host, action);
    else if (action.type === 'lead' || action.type === 'transfer') this.leaderLine(transition, host, action);
    for (const line of this.network.changes(this.cluster)) this.line(transition, line);
  }

  /** Writes hosts added during the run. */
  private newHostLines(transition: Transition): void {
    for (const host of this.cluster.hosts.slice(this.lastWritten.length)) {
      const state = serverStateJson(host, this.writesDeadlines);
      this.lastWritten.push({ log: host.server.log, fields: stringifyFields(state) });
      this.line(transition, { node: exportedServerId(host.id), kind: 'nodeAdded', state });
    }
  }

  /** A membership request counts as a command if the leader acts on it. */
  private membersLine(
    transition: Transition,
    host: ServerHost,
    { voters, joint }: Extract<Action, { type: 'changeMembers' }>,
  ): void {
    if (transition.before?.role !== 'leader' || !transition.rules.some((rule) => MEMBERSHIP_START_RULES.includes(rule)))
      return;
    const old = transition.before.configuration.voters;
    const cmd = { cfg: configurationJson({ voters: joint ? old : voters, next: joint ? voters : null }) };
    this.line(transition, {
      node: exportedServerId(host.id),
      kind: 'clientRequest',
      cmd,
      state: this.changedState(transition, host),
    });
  }

  /**
   * The no-op that a leader skipped when it was elected by hand is written as a request. Without that no-op, `lead` is a
   * round of heartbeats.
   */
  private leaderLine(transition: Transition, host: ServerHost, action: Action): void {
    const { before, rules, events } = transition;
    if (before?.role !== 'leader' || rules.length + events.length === 0) return;
    if (action.type === 'transfer' && this.handling.has(exportedServerId(host.id))) return;
    const noop = rules.includes('appendNoop') ? commandJson({ type: 'noop' }) : null;
    const cmd = action.type === 'transfer' ? { transfer: exportedServerId(action.to) } : noop;
    const input = cmd === null ? { kind: 'tick' } : { kind: 'clientRequest', cmd };
    this.line(transition, { node: exportedServerId(host.id), ...input, state: this.changedState(transition, host) });
  }

  private eventLine(transition: Transition, event: TransitionEvent, host: ServerHost | null): void {
    switch (event.type) {
      case 'apply': {
        if (host === null) return;
        const { index, term, command } = event.entry;
        const apply = { index, term, cmd: commandJson(command), result: event.value };
        const fields = this.lastWritten[host.id - 1].fields;
        fields.set('lastApplied', String(index));
        this.line(transition, {
          node: exportedServerId(host.id),
          kind: 'apply',
          ...apply,
          state: { lastApplied: index },
        });
        return;
      }
      case 'takeSnapshot':
      case 'restore':
        if (host !== null) this.snapshotLine(transition, host, event);
        return;
      case 'persist':
        if (host !== null) this.persistLines(transition, host);
        return;
      case 'send': {
        const { packet } = event.flight;
        if (!isServerToServerPacket(packet)) return;
        this.line(transition, { node: exportedServerId(packet.from), kind: 'send', msg: messageJson(packet) });
        return;
      }
      case 'duplicate': {
        const { id } = event.flight.packet;
        const known = this.copies.get(id) ?? { left: 1, arrived: false };
        this.copies.set(id, { ...known, left: known.left + 1 });
        this.line(transition, { kind: 'duplicate', id });
        return;
      }
      case 'lose':
        if (isServerToServerPacket(event.flight.packet)) this.lossLine(transition, event.flight, event.reason);
        return;
      default:
        return;
    }
  }

  /** A server that is a majority by itself counts its own vote, and so becomes leader, once the vote is on disk. */
  private persistLines(transition: Transition, host: ServerHost): void {
    const node = exportedServerId(host.id);
    this.line(transition, { node, kind: 'persist' });
    if (!this.alone.delete(host.id)) return;
    this.line(transition, { node, kind: 'becomeLeader', state: this.changedState(transition, host, true) });
    this.line(transition, { node, kind: 'persist' });
  }

  /** Writes a snapshot. It moves the start of the log, so the remaining entries are written again. */
  private snapshotLine(
    transition: Transition,
    host: ServerHost,
    { type, snapshot }: { type: string; snapshot: Snapshot },
  ): void {
    const lastWritten = this.lastWritten[host.id - 1];
    const { log } = host.server;
    const state: JsonFields = logJson(log, snapshot);
    if (type === 'restore') {
      Object.assign(state, { commitIndex: snapshot.last.index, lastApplied: snapshot.last.index });
      for (const field of ['commitIndex', 'lastApplied']) lastWritten.fields.set(field, String(snapshot.last.index));
    }
    lastWritten.log = log;
    const kind = type === 'restore' ? 'installSnapshot' : 'snapshot';
    this.line(transition, { node: exportedServerId(host.id), kind, index: snapshot.last.index, state });
  }

  /** A message counts as dropped when its last copy is lost and none has arrived. */
  private lossLine(transition: Transition, { packet }: Flight, reason: string): void {
    const known = this.copies.get(packet.id);
    if (known !== undefined) {
      known.left--;
      if (known.left > 0 || known.arrived) return;
    }
    this.line(transition, { kind: 'drop', id: packet.id, reason });
  }

  private arrived({ packet }: Flight): void {
    const known = this.copies.get(packet.id);
    if (known === undefined) return;
    known.left--;
    known.arrived = true;
  }

  private clientLines(transition: Transition, type: 'invoke' | 'return'): void {
    for (const event of transition.events) {
      if (event.type !== type) continue;
      const { client, serial: op, operation } = event;
      // A stale read guarantees nothing that a checker could verify.
      if (operation.type === 'read' && operation.mode === 'stale') continue;
      const common = { client: `C${client}`, op };
      if (event.type === 'invoke') {
        this.line(transition, { kind: 'clientInvoke', ...common, ...operationJson(operation) });
      } else if (event.status === 'unknown') {
        this.line(transition, { kind: 'clientReturn', ...common, status: 'info' });
      } else {
        const value = operation.type === 'put' || operation.type === 'append' ? {} : { value: event.value };
        this.line(transition, { kind: 'clientReturn', ...common, status: event.status, ...value });
      }
    }
  }

  private line(transition: Transition, line: JsonFields): void {
    if (INPUT_KINDS.includes(line.kind)) this.handling.add(line.node);
    this.write({ t: transition.at / 1000, ...line });
  }

  /** The parts of the server's state that differ from what was last written. Applied entries have their own lines. */
  private changedState(transition: Transition, host: ServerHost, elected = false): JsonFields {
    const lastWritten = this.lastWritten[host.id - 1];
    const state: JsonFields = {};
    const restored = transition.events.some(({ type }) => type === 'restore');
    const before = transition.before ?? host.server;
    // Applied entries have their own lines, and the snapshot line covers what a snapshot changes.
    const later = { lastApplied: before.lastApplied, ...(restored ? { commitIndex: before.commitIndex } : {}) };
    const alone = !elected && this.wonAlone(transition, host);
    const leading = alone ? { role: 'candidate', nextIndex: {}, matchIndex: {} } : {};
    for (const [key, value] of Object.entries({
      ...serverStateJsonWithoutLog(host, this.writesDeadlines),
      ...later,
      ...leading,
    })) {
      const text = JSON.stringify(value);
      if (lastWritten.fields.get(key) === text) continue;
      lastWritten.fields.set(key, text);
      state[key] = value;
    }
    if (lastWritten.log !== host.server.log && !restored && !alone) {
      state.logDelta = logDeltaJson(lastWritten.log, host.server.log);
      lastWritten.log = host.server.log;
    }
    return state;
  }

  /** Whether the server started and won an election in one step, and its vote is not on disk yet. */
  private wonAlone({ before, rules }: Transition, { id, server }: ServerHost): boolean {
    const stood = rules.includes('beginElection') || rules.includes('electAgain');
    if (stood && server.role === 'leader' && before?.role !== 'leader') this.alone.add(id);
    return this.alone.has(id);
  }
}

// The header: the first line of raft-trace/1, which describes the whole run.

const CHANGES_TIMEOUTS = ['setTiming', 'setClock', 'setElectionTimeout', 'setElectionMin', ...BY_HAND_ACTION_TYPES];

const MOVES_DEADLINES = [
  'setClock',
  'setElectionTimeout',
  'resetTimeout',
  'awaitHeartbeats',
  ...ELECTION_TIMER_ACTION_TYPES,
  ...BY_HAND_ACTION_TYPES,
];

/** The features that are on throughout the run. Any that are toggled during the run are omitted. */
function featuresOf(run: Run): JsonFields {
  const all = allOptions(run);
  const preVote = all.every((options) => options.preVote);
  const stickyLeader = all.every((options) => options.stickyLeader);
  // A leader has no election timer; it starts one when it steps down.
  return { timerResetOnStepDown: true, ...(preVote ? { preVote } : {}), ...(stickyLeader ? { stickyLeader } : {}) };
}

/** All options used during the run. */
function allOptions({ config, actions }: Run): RaftOptions[] {
  return [config.options, ...actions.flatMap(({ action }) => (action.type === 'setOptions' ? [action.options] : []))];
}

/**
 * The range of election timeouts, which is optional in the format. It lets others check how long a server ignores vote
 * requests. Omitted if timing or clocks change during the run, or if a move by hand holds the timers.
 */
function timeoutOf({ config: { timing }, actions }: Run): JsonFields {
  if (actions.some(({ action }) => CHANGES_TIMEOUTS.includes(action.type))) return {};
  return { electionTimeout: { min: timing.electionMin / 1000, max: timing.electionMax / 1000 } };
}

/** Whether timers expire, start or change for reasons outside the protocol, such as a user's action. */
function movesTimers(run: Run): boolean {
  if (run.config.timerStops !== undefined) return true;
  const all = allOptions(run);
  const frees = ({ priorities, off }: RaftOptions): boolean =>
    priorities.includes(0) || off.includes('removeSelfEarly');
  if (all.length > 1 && all.some(frees)) return true;
  return run.actions.some(({ action }) => MOVES_DEADLINES.includes(action.type));
}

// Messages.

/** The fields listed in MESSAGE_TYPE_TABLE, unchanged. */
const carriedBy = (message: Message): JsonFields =>
  Object.fromEntries(messageInfoOf(message).fields.map((name) => [name, message[name as keyof Message]]));

function messageJson(message: Message): JsonFields {
  const { id, type, from, to, term } = message;
  const common = { id, type, from: exportedServerId(from), to: exportedServerId(to), term };
  switch (message.type) {
    case 'RequestVote':
      return {
        ...common,
        lastLogIndex: message.lastLogIndex,
        lastLogTerm: message.lastLogTerm,
        ...(message.transfer ? { transfer: true } : {}),
      };
    case 'PreVoteResponse':
      return { ...common, granted: message.voteGranted, re: message.re };
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      const pairs = entries.map((entry) => [entry.term, commandJson(entry.command)]);
      return { ...common, prevLogIndex, prevLogTerm, entries: pairs, leaderCommit };
    }
    case 'AppendEntriesResponse': {
      const { success, matchIndex, re } = message;
      return { ...common, success, ...(success ? { matchIndex } : {}), re };
    }
    default:
      return { ...common, ...carriedBy(message), ...('re' in message ? { re: message.re } : {}) };
  }
}
