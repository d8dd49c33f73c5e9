/** Parses the lines after the header and adds them to the recording's steps. */

import { EMPTY_LOG, type Entry, entryAt, type Operation, type Role, type ServerId } from '../../engine/cluster-model';
import type { Message } from '../../engine/raft';
import type { Action, MessageLossReason, Microseconds } from '../../engine/sim';
import { isRecord } from '../../engine/utils';
import type { JsonObject } from './json-field-reader';
import { MAX_RECORDED_SERVERS } from './node-id-registry';
import type { RecordingParserContext } from './parser-context';
import type { RecordedStepItem, ServerStatePatch } from './recorded-step';
import type { UnfinishedRecordedStep } from './step-builder';

/** The longest recording that can be played, in days and in microseconds. */
const MAX_DAYS = 11;
const MAX_TIME: Microseconds = MAX_DAYS * 86_400_000_000;
/** If the first event is more than a day later than the header, assume that the file uses wall-clock time. */
const WALL_CLOCK_THRESHOLD_MS = 86_400_000;

const ROLE_OF: Readonly<Record<string, Role>> = {
  becomeFollower: 'follower',
  becomeCandidate: 'candidate',
  becomePrecandidate: 'precandidate',
  becomeLeader: 'leader',
};

const LOSSES: readonly MessageLossReason[] = ['cut', 'loss', 'dropped', 'crashed'];

const STATUSES = { ok: 'ok', fail: 'fail', info: 'unknown' } as const;

export class RecordingLineParser {
  /** Parts of the format that the recording uses. */
  readonly seen = { disk: false, applied: false, deadline: false };
  /** Whether a server sent a request in a term above 0 before any line recorded its term. */
  startsLate = false;
  /** The time in the file, in milliseconds, that corresponds to the start of the recording. */
  zero = 0;
  private readonly parts: RecordingParserContext;
  private isFirst = true;
  private latest: Microseconds = 0;
  /** The client operations invoked so far, keyed by client and sequence number. */
  private readonly asked = new Map<string, Operation>();

  constructor(parts: RecordingParserContext) {
    this.parts = parts;
  }

  read(line: JsonObject): void {
    const { reader, names } = this.parts;
    const kind = reader.text(line.kind, 'kind', 64);
    if (kind === 'note' || reader.problem !== null) return;
    const t = this.time(line.t);
    if (line.node === undefined || line.node === null) this.networkLine(kind, line, t);
    else if (kind === 'nodeAdded' && !names.has(line.node)) this.nodeAdded(line, t);
    else this.nodeLine(kind, line, t, names.server(line.node, 'node'));
  }

  /** Converts a time in the file to microseconds since the start of the recording. */
  private readonly from = (t: number): Microseconds => Math.round((t - this.zero) * 1000);

  private time(value: unknown): Microseconds {
    const { reader, remarks } = this.parts;
    const t = reader.number(value, 't');
    if (this.isFirst && (t - this.zero > WALL_CLOCK_THRESHOLD_MS || t < this.zero)) this.zero = t;
    this.isFirst = false;
    const time = this.from(t);
    if (time > MAX_TIME) reader.refuse('t', { type: 'days', days: MAX_DAYS }, value);
    if (time < this.latest) remarks.note('timeGoesBack', reader.line);
    this.latest = Math.max(this.latest, time);
    return Math.max(0, time);
  }

  private nodeLine(kind: string, line: JsonObject, t: Microseconds, node: ServerId): void {
    const { steps, states, remarks, reader } = this.parts;
    if (reader.problem !== null) return;
    const state = states.of(node);
    if (state.crashed && kind !== 'restart' && kind !== 'crash') remarks.note('actsCrashed', reader.line);
    switch (kind) {
      case 'timeout':
        this.state(steps.begin(t, { kind: 'electionTimeout', server: node, cause: steps.lastOf(node) }), line, node);
        return;
      case 'tick':
        this.state(steps.begin(t, { kind: 'heartbeatTimeout', server: node }), line, node);
        return;
      case 'clientRequest':
        if (line.cmd !== undefined) this.parts.commands.command(line.cmd, 'cmd');
        this.state(steps.begin(t, { kind: 'deliver', server: node }), line, node);
        return;
      case 'recv':
        this.receive(line, t, node);
        return;
      case 'crash':
        state.crashed = true;
        steps
          .begin(t, { kind: 'action', server: node, action: { type: 'crash', server: node } })
          .items.push({ type: 'crash' });
        return;
      case 'restart':
        this.restart(line, t, node);
        return;
      default:
        this.continueHandler(kind, line, t, node);
    }
  }

  private state(step: UnfinishedRecordedStep, line: JsonObject, node: ServerId, kind = ''): void {
    const patch = this.patchOf(line, node, kind);
    if (Object.keys(patch).length > 0) step.items.push({ type: 'state', patch });
  }

  private patchOf(line: JsonObject, node: ServerId, kind: string): ServerStatePatch {
    const patch = this.parts.states.patch(node, line.state, 'state', this.from);
    if (kind in ROLE_OF) patch.role ??= ROLE_OF[kind];
    if (patch.electionAt !== undefined) this.seen.deadline = true;
    if (patch.lastApplied !== undefined) this.seen.applied = true;
    return patch;
  }

  private receive(line: JsonObject, t: Microseconds, node: ServerId): void {
    const { reader, steps, traffic, remarks, names } = this.parts;
    const message = this.received(line);
    if (message === null || reader.problem !== null) return;
    if (message.to !== node) reader.refuse('node', { type: 'own', node: names.nodes[message.to - 1] }, line.node);
    const at = steps.timeOf(t);
    const known = traffic.isKnown(message.id);
    const flight = traffic.receive(message.id, at);
    if (flight === null) remarks.note(known ? 'receivedTwice' : 'receivedUnsent', reader.line);
    if (!known) traffic.miss(message.id);
    const here = flight ?? traffic.instantFlight(message, at);
    const step = steps.begin(t, { kind: 'deliver', server: node, cause: here.cause, flight: here });
    this.state(step, line, node);
  }

  /** The received message. Null if the line names a message that nobody sent and does not include it. */
  private received(line: JsonObject): Message | null {
    const { messages, traffic, reader, remarks, steps } = this.parts;
    const id = line.id ?? (typeof line.msg === 'object' ? (line.msg as JsonObject | null)?.id : undefined);
    const number = messages.id(id, 'id');
    const sent = traffic.message(number);
    if (sent !== null) return sent;
    if (line.msg !== undefined) return messages.message(line.msg, 'msg');
    traffic.miss(number);
    const node = this.parts.names.server(line.node, 'node');
    remarks.note('receivedUnsent', reader.line);
    const step = steps.begin(this.latest, { kind: 'deliver', server: node });
    this.state(step, line, node);
    return null;
  }

  private restart(line: JsonObject, t: Microseconds, node: ServerId): void {
    const { states, steps } = this.parts;
    states.of(node).crashed = false;
    const step = steps.begin(t, { kind: 'action', server: node, action: { type: 'restart', server: node } });
    step.items.push({ type: 'restart', patch: this.patchOf(line, node, '') });
  }

  private nodeAdded(line: JsonObject, t: Microseconds): void {
    const { names, steps, reader } = this.parts;
    const name = reader.text(line.node, 'node', 64);
    if (names.nodes.length >= MAX_RECORDED_SERVERS) {
      reader.refuse('node', { type: 'names', low: 1, high: MAX_RECORDED_SERVERS }, name);
      return;
    }
    const node = names.add(name);
    const step = steps.begin(t, { kind: 'action', action: { type: 'addServer' } });
    step.items.push({ type: 'added', patch: this.patchOf(line, node, '') });
  }

  /** Parses a line that continues the server's handling of its last input. */
  private continueHandler(kind: string, line: JsonObject, t: Microseconds, node: ServerId): void {
    const { steps } = this.parts;
    const step =
      steps.open(t, (open) => open.server === node && !(changesRole(kind, line) && hasRole(open))) ??
      steps.begin(t, { kind: 'diskWrite', server: node, cause: steps.lastOf(node) });
    switch (kind) {
      case 'persist':
        this.seen.disk = true;
        step.items.push({ type: 'persist', durable: this.durable(line, node) });
        return;
      case 'send':
        this.send(step, line, node);
        return;
      case 'apply':
        this.apply(step, line, node);
        return;
      case 'snapshot':
      case 'installSnapshot':
        step.items.push({
          type: 'snapshot',
          patch: this.patchOf(line, node, ''),
          restores: kind === 'installSnapshot',
        });
        return;
      default:
        this.state(step, line, node, kind);
    }
  }

  /** The state that a `persist` line writes to disk, or null if it writes everything. */
  private durable(line: JsonObject, node: ServerId): ServerStatePatch | null {
    const { reader, names, states } = this.parts;
    if (line.durable === undefined || line.durable === null) return null;
    const { currentTerm, votedFor, logUpTo } = reader.object(line.durable, 'durable');
    const patch: ServerStatePatch = {};
    if (currentTerm !== undefined) patch.currentTerm = reader.integer(currentTerm, 'durable.currentTerm');
    if (votedFor !== undefined) patch.votedFor = votedFor === null ? null : names.server(votedFor, 'durable.votedFor');
    if (logUpTo === undefined) return patch;
    const { log, snapshot } = states.of(node);
    const upTo = reader.integer(logUpTo, 'durable.logUpTo');
    return { ...patch, log: upTo === 0 ? EMPTY_LOG : (entryAt(log, upTo) ?? log), snapshot };
  }

  private send(step: UnfinishedRecordedStep, line: JsonObject, node: ServerId): void {
    const { reader, messages, traffic, steps, names } = this.parts;
    const id = typeof line.msg === 'object' ? (line.msg as JsonObject | null)?.id : undefined;
    const isKnown = id !== undefined && id !== null && traffic.isKnown(messages.id(id, 'msg.id'));
    if (isKnown) reader.refuse('msg.id', { type: 'newId' }, id);
    const message = messages.message(line.msg, 'msg');
    if (message.from !== node)
      reader.refuse('msg.from', { type: 'own', node: names.nodes[node - 1] }, (line.msg as JsonObject)?.from);
    if (reader.problem !== null) return;
    if (message.term > 0 && !('re' in message) && !this.parts.states.of(node).hasTerm) this.startsLate = true;
    step.items.push({ type: 'send', flight: traffic.send(message, step.at, steps.sequence) });
    this.state(step, line, node);
  }

  private apply(step: UnfinishedRecordedStep, line: JsonObject, node: ServerId): void {
    const { reader, commands } = this.parts;
    this.seen.applied = true;
    const index = reader.integer(line.index, 'index', 1);
    const value = line.result === undefined ? null : commands.value(scalar(line.result), 'result');
    const entry = this.applied(line, index, node);
    step.items.push({ type: 'apply', entry, value });
    this.state(step, line, node);
  }

  /**
   * The entry that a line applies. It's the one in the server's log, unless the line gives a different term or command.
   */
  private applied(line: JsonObject, index: number, node: ServerId): Entry {
    const { reader, commands, states } = this.parts;
    const held = entryAt(states.of(node).log, index);
    const term = line.term === undefined ? (held?.term ?? 0) : reader.integer(line.term, 'term');
    const command = commands.command(line.cmd, 'cmd');
    const same = held !== null && held.term === term && (line.cmd === undefined || held.command === command);
    return same ? held : { index, term, command, previous: null, jump: null };
  }

  private networkLine(kind: string, line: JsonObject, t: Microseconds): void {
    switch (kind) {
      case 'drop':
      case 'duplicate':
        this.copyLine(kind, line, t);
        return;
      case 'partition': {
        const { reader, names } = this.parts;
        const groups = reader.list(line.groups, 'groups').map((group, i) => names.servers(group, `groups[${i}]`));
        this.network(t, { type: 'partition', groups }, { type: 'partition', groups });
        return;
      }
      case 'cut':
      case 'uncut':
        this.linkLine(kind === 'cut', line, t);
        return;
      case 'heal':
        this.network(t, { type: 'heal' }, { type: 'heal' });
        return;
      case 'clientInvoke':
      case 'clientReturn':
        this.clientLine(kind, line, t);
        return;
      default:
        this.parts.remarks.note('kindUnknown', this.parts.reader.line);
    }
  }

  private network(t: Microseconds, action: Action, item: RecordedStepItem): void {
    const { steps } = this.parts;
    const isNetwork = ({ items, action: done }: UnfinishedRecordedStep) =>
      done !== null && items.every(({ type }) => type === 'partition' || type === 'link' || type === 'heal');
    const open = steps.open(t, isNetwork);
    const step = open ?? steps.begin(t, { kind: 'action', action });
    step.action = action;
    step.items.push(item);
  }

  private linkLine(cut: boolean, line: JsonObject, t: Microseconds): void {
    const { reader, names } = this.parts;
    const [from, to] = [names.server(line.from, 'from'), names.server(line.to, 'to')];
    const oneWay = line.oneWay === undefined ? false : reader.boolean(line.oneWay, 'oneWay');
    if (reader.problem !== null) return;
    const link = (ends: { from: ServerId; to: ServerId }) =>
      this.network(t, { type: cut ? 'cut' : 'repair', ...ends }, { type: 'link', ...ends, cut });
    link({ from, to });
    if (!oneWay) link({ from: to, to: from });
  }

  private copyLine(kind: 'drop' | 'duplicate', line: JsonObject, t: Microseconds): void {
    const { reader, messages, traffic, steps, remarks } = this.parts;
    const id = messages.id(line.id, 'id');
    if (reader.problem !== null) return;
    const reason = LOSSES.find((one) => one === line.reason) ?? 'loss';
    const open = steps.open(t, () => true);
    const at = open?.at ?? steps.timeOf(t);
    const flight = kind === 'drop' ? traffic.drop(id, at, reason) : traffic.duplicate(id);
    if (flight === null) {
      remarks.note('receivedUnsent', reader.line);
      return;
    }
    const cause = flight.cause;
    const action: Action | null = kind === 'drop' ? null : { type: 'duplicate', message: flight.key };
    const step =
      open ??
      steps.begin(t, {
        kind: kind === 'drop' ? 'lose' : 'action',
        cause,
        flight: action === null ? flight : null,
        action,
      });
    step.items.push(kind === 'drop' ? { type: 'lose', flight, reason } : { type: 'duplicate', flight });
  }

  private clientLine(kind: 'clientInvoke' | 'clientReturn', line: JsonObject, t: Microseconds): void {
    const { reader, names, commands, steps } = this.parts;
    const client = names.client(line.client, 'client');
    const serial = reader.integer(line.op, 'op');
    if (reader.problem !== null) return;
    const name = `${client} ${serial}`;
    const isOwn = (step: UnfinishedRecordedStep) => step.kind === 'client' && step.client === client;
    const step = () => steps.open(t, isOwn) ?? steps.begin(t, { kind: 'client', client });
    if (kind === 'clientInvoke') {
      const operation = commands.operation(line, '');
      this.asked.set(name, operation);
      step().items.push({ type: 'invoke', client, serial, operation });
      return;
    }
    const status = STATUSES[reader.oneOf(line.status, 'status', ['ok', 'fail', 'info'])];
    const operation = this.asked.get(name);
    if (operation === undefined) return;
    const value = line.value === undefined ? answerOf(operation) : commands.value(line.value, 'value');
    // If the resulting value is neither recorded nor implied, the response cannot be checked.
    const isComplete =
      line.value !== undefined || operation.type === 'put' || (operation.type === 'cas' && status === 'ok');
    step().items.push({ type: 'return', client, serial, operation, status: isComplete ? status : 'unknown', value });
  }
}

/** The value after a completed write, if the operation determines it. */
const answerOf = (operation: Operation): string | null =>
  operation.type === 'put' || operation.type === 'cas' ? operation.value : null;

/** Whether a line sets the server's role. A step sets it only once, so a second such line starts a new step. */
function changesRole(kind: string, { state }: JsonObject): boolean {
  return kind in ROLE_OF || (isRecord(state) && state.role !== undefined);
}

const hasRole = ({ items }: UnfinishedRecordedStep): boolean =>
  items.some((item) => item.type === 'state' && item.patch.role !== undefined);

/** A result can be any JSON value, so convert objects and arrays to strings. */
const scalar = (value: unknown): unknown =>
  typeof value === 'object' && value !== null ? JSON.stringify(value) : value;
