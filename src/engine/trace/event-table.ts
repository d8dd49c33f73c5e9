/**
 * A run's transitions with their causes, and its messages with their fates, as columns of numbers. To bound its memory,
 * a table covers at most about MAX_EVENT_ROWS transitions. Any other part of the run is read again from the preceding
 * keyframe.
 */
import {
  type AnyCluster,
  type AnyProtocolTypes,
  type AnyTransition,
  ELECTION_TIMER_ACTION_TYPES,
  type Flight,
  isServerToServerPacket,
  type MessageLossReason,
  type Microseconds,
  type TransitionNumber,
} from '../sim';
import type { CausalOrder } from './causality';
import {
  EVENT_SYMBOLS,
  EventColumns,
  type EventSymbol,
  FATE_ARRIVED,
  FATE_FLYING,
  FATE_WAITING,
  FLIGHT_KINDS,
  lowerBound,
  MESSAGE_FATES,
  MessageColumns,
  TRANSITION_KINDS,
} from './event-table-columns';
import { commitIndexAdvance } from './explain/detect-server-changes';
import { actionCutsLink } from './explain/timeout-causes';
import { flightAppearance } from './message-kinds';
import type { ProtocolKit } from './protocol-kit';
import { transitionsBetween } from './trace-operations';
import type { Trace } from './trace-types';

/** This many rows take about 40 MB. */
export const MAX_EVENT_ROWS = 400_000;
/** How many heartbeats to remember, so that the responses to them can be recognized. */
const HEARTBEATS_MAX = 20_000;
/** Messages in transit for longer than this are indexed separately. */
export const LONG_FLIGHT_THRESHOLD: Microseconds = 250_000;

export class EventTable {
  readonly events = new EventColumns();
  readonly messages = new MessageColumns();
  /**
   * The messages whose flight has ended and took longer than LONG_FLIGHT_THRESHOLD. There are few. For those that are
   * still in flight, see `underWay`.
   */
  readonly long: number[] = [];
  /** Everything after this time and up to `until` has been read. */
  readonly since: Microseconds;
  until: Microseconds;
  /** The transition before the first row. */
  readonly base: TransitionNumber;
  private trace: Trace;
  private readonly flying = new Map<number, number>();
  private readonly heartbeats = new Set<number>();
  private readonly last = new Map<number, number>();
  private readonly cuts: { readonly row: number; readonly action: NonNullable<AnyTransition['action']> }[] = [];
  private readonly hurried = new Map<number, number>();

  private readonly most: number;

  /**
   * @param from the table starts at the last keyframe at or before this time
   * @param most the maximum number of rows, which is rounded up to the next keyframe
   */
  constructor(trace: Trace, from: Microseconds = 0, most = MAX_EVENT_ROWS) {
    this.trace = trace;
    this.most = most;
    const keyframe = keyframeBefore(trace, from);
    this.since = keyframe.time;
    this.until = keyframe.time;
    this.base = keyframe.transitions;
    const under = [...keyframe.flights, ...keyframe.held, ...keyframe.hosts.flatMap(({ inbox }) => inbox)];
    for (const flight of under.sort((a, b) => a.sentAt - b.sentAt || a.key - b.key)) this.send(flight, -1);
  }

  /** Whether there are more transitions to read, and room for them. */
  get isBehind(): boolean {
    return this.until < this.trace.horizon && !this.isFull;
  }

  get isFull(): boolean {
    return this.events.count >= this.most;
  }

  /**
   * Switches to a trace that begins like the old one, keeping the rows that they share.
   *
   * @returns false if they share none, in which case the caller must start a new table
   */
  follow(trace: Trace): boolean {
    const shared = this.trace.keyframes.findLast((keyframe) => trace.keyframes.includes(keyframe));
    if (shared === undefined || shared.time < this.since || trace.run.seed !== this.trace.run.seed) return false;
    this.trace = trace;
    if (shared.time < this.until) this.forgetAfter(shared);
    return true;
  }

  private forgetAfter({ time, messageCount }: AnyCluster): void {
    const { events, messages } = this;
    const rows = this.rowAt(time) + 1;
    messages.count = rows < events.count ? events.sent[rows] : messages.count;
    events.count = rows;
    this.until = time;
    this.flying.clear();
    for (let m = 0; m < messages.count; m++) this.resume(m, rows);
    this.last.clear();
    for (let row = 0; row < rows; row++) if (events.place[row] !== 0) this.last.set(events.place[row], row);
    this.cuts.splice(this.cuts.findLastIndex(({ row }) => row < rows) + 1);
    for (const [key, row] of this.hurried) if (row >= rows) this.hurried.delete(key);
    for (const id of this.heartbeats) if (id > messageCount) this.heartbeats.delete(id);
    const long = this.long.filter((m) => m < messages.count && messages.ending[m] >= 0);
    this.long.splice(0, this.long.length, ...long);
  }

  /** Undoes whatever happened to message `m` in row `rows` and later. */
  private resume(m: number, rows: number): void {
    const { messages } = this;
    const handled = messages.handled[m];
    if (messages.ending[m] >= rows) {
      messages.end[m] = Number.POSITIVE_INFINITY;
      messages.ending[m] = -1;
      messages.fate[m] = FATE_FLYING;
    } else if (handled >= rows) messages.fate[m] = FATE_WAITING;
    if (handled >= rows) messages.handled[m] = -1;
    if (messages.fate[m] === FATE_FLYING || messages.fate[m] === FATE_WAITING) this.flying.set(messages.key[m], m);
  }

  /** Reads more transitions, up to the next keyframe at most. */
  read(): void {
    if (!this.isBehind) return;
    const { keyframes, horizon } = this.trace;
    const next = keyframes.find(({ time }) => time > this.until)?.time ?? horizon;
    for (const transition of transitionsBetween(this.trace, this.until, next)) this.note(transition);
    this.until = next;
  }

  /** The causal order of the rows read so far. */
  get order(): CausalOrder {
    return this.events;
  }

  /** The row of a transition, or -1 if it hasn't been read. */
  rowOf(seq: TransitionNumber): number {
    const row = seq - this.base - 1;
    return row >= 0 && row < this.events.count ? row : -1;
  }

  seqOf(row: number): TransitionNumber {
    return row + this.base + 1;
  }

  /** The last row at or before a time, or -1 if there's none. */
  rowAt(time: Microseconds): number {
    return lowerBound(this.events.at, this.events.count, time + 1) - 1;
  }

  /** The indexes of the messages that a row sent, as a half-open range. */
  sentBy(row: number): readonly [number, number] {
    const { sent, count } = this.events;
    return [sent[row], row + 1 < count ? sent[row + 1] : this.messages.count];
  }

  private note(transition: AnyTransition): void {
    const { events } = this;
    const { at, kind, flight } = transition;
    const row = events.add();
    const place = placeOf(transition);
    const message = flight === null ? undefined : this.flying.get(flight.key);
    events.at[row] = at;
    events.kind[row] = TRANSITION_KINDS.indexOf(kind);
    events.place[row] = place;
    events.prior[row] = place === 0 ? -1 : (this.last.get(place) ?? -1);
    events.cause[row] = this.rowOf(transition.cause);
    events.also[row] = this.alsoOf(transition, message);
    events.message[row] = message ?? -1;
    events.sent[row] = this.messages.count;
    const commit = leaderCommit(transition);
    events.committed[row] = commit?.to ?? 0;
    events.commits[row] = commit === null ? 0 : Math.min(65_535, commit.to - commit.from);
    events.symbol[row] = EVENT_SYMBOLS.indexOf(symbolOf(transition));
    events.notable[row] = isNotable(this.trace.kit, transition) ? 1 : 0;
    if (place !== 0) this.last.set(place, row);
    if (message !== undefined) this.arrive(message, transition, row);
    for (const event of transition.events) {
      if (event.type === 'send' || event.type === 'duplicate') this.send(event.flight, row);
      else if (event.type === 'lose' && event.flight !== flight) this.loseAway(event.flight, event.reason, at, row);
    }
    this.noteAction(transition, row);
  }

  private send(flight: Flight<AnyProtocolTypes>, row: number): void {
    const { messages } = this;
    const { packet, key } = flight;
    const m = messages.add();
    const look = flightAppearance(this.trace.kit, packet, this.heartbeats);
    messages.key[m] = key;
    messages.from[m] = packet.type === 'ClientRequest' ? -packet.from : packet.from;
    messages.to[m] = packet.type === 'ClientResponse' ? -packet.to : packet.to;
    messages.kind[m] = FLIGHT_KINDS.indexOf(look.kind);
    messages.response[m] = look.positive === null ? 0 : 1;
    messages.positive[m] = look.positive === null ? 2 : Number(look.positive);
    messages.entries[m] = look.entries;
    messages.start[m] = flight.sentAt;
    messages.arrives[m] = flight.arrivesAt;
    messages.end[m] = Number.POSITIVE_INFINITY;
    messages.origin[m] = row;
    messages.ending[m] = -1;
    messages.handled[m] = -1;
    messages.fate[m] = FATE_FLYING;
    this.flying.set(key, m);
    if (look.kind === 'heartbeat' && look.positive === null) this.noteHeartbeat(packet.id);
  }

  private noteHeartbeat(id: number): void {
    const { heartbeats } = this;
    heartbeats.add(id);
    if (heartbeats.size <= HEARTBEATS_MAX) return;
    let spare = HEARTBEATS_MAX >> 1;
    for (const oldest of heartbeats) {
      if (spare-- === 0) return;
      heartbeats.delete(oldest);
    }
  }

  /** Records the fate of the transition's own message: it arrives, waits, is handled or is lost. */
  private arrive(m: number, transition: AnyTransition, row: number): void {
    const { messages } = this;
    const { kind, at, flight } = transition;
    const waited = messages.fate[m] === FATE_WAITING;
    if (kind === 'wait') {
      if (!waited) this.end(m, at, row, FATE_WAITING);
      return;
    }
    this.flying.delete(messages.key[m]);
    if (kind === 'deliver') {
      if (waited) messages.handled[m] = row;
      else this.end(m, at, row, FATE_ARRIVED);
      messages.fate[m] = FATE_ARRIVED;
      return;
    }
    const lost = transition.events.find((event) => event.type === 'lose' && event.flight === flight);
    const reason = lost?.type === 'lose' ? lost.reason : 'loss';
    this.lose(m, reason, at, row, waited);
  }

  /**
   * Records a message that was lost because the user dropped it, or because the server where it was waiting crashed.
   */
  private loseAway({ key }: Flight<AnyProtocolTypes>, reason: MessageLossReason, at: Microseconds, row: number): void {
    const m = this.flying.get(key);
    if (m === undefined) return;
    this.flying.delete(key);
    this.lose(m, reason, at, row, this.messages.fate[m] === FATE_WAITING);
  }

  private lose(m: number, reason: MessageLossReason, at: Microseconds, row: number, waited: boolean): void {
    if (!waited) this.end(m, at, row, FATE_FLYING);
    else this.messages.handled[m] = row;
    this.messages.fate[m] = MESSAGE_FATES.indexOf(reason);
  }

  private end(m: number, at: Microseconds, row: number, fate: number): void {
    const { messages, long } = this;
    messages.end[m] = at;
    messages.ending[m] = row;
    messages.fate[m] = fate;
    if (at - messages.start[m] > LONG_FLIGHT_THRESHOLD) long.push(m);
  }

  /** The messages still in flight or waiting. */
  underWay(): Iterable<number> {
    return this.flying.values();
  }

  private alsoOf({ kind, flight, events, action }: AnyTransition, message: number | undefined): number {
    if (action !== null) return this.touchedBy(action, events);
    if (message === undefined || flight === null) return -1;
    const { messages } = this;
    if (kind === 'deliver') {
      const origin = messages.origin[message];
      const hurried = this.hurried.get(flight.key);
      if (hurried !== undefined) return hurried;
      if (messages.fate[message] === FATE_WAITING) return messages.ending[message];
      return origin === this.rowOf(flight.cause) ? -1 : origin;
    }
    const lost = events.find((event) => event.type === 'lose');
    if (lost?.type !== 'lose') return -1;
    if (lost.reason === 'cut') return this.cutOf(messages.from[message], messages.to[message]);
    return lost.reason === 'crashed' ? (this.last.get(messages.to[message]) ?? -1) : -1;
  }

  /** The row that sent the message that a drop, duplicate, or deliver action affected, or -1 if there's none. */
  private touchedBy(action: NonNullable<AnyTransition['action']>, events: AnyTransition['events']): number {
    if (action.type !== 'drop' && action.type !== 'duplicate' && action.type !== 'deliver') return -1;
    const m = this.flying.get(action.message);
    return m === undefined || (events.length === 0 && action.type !== 'deliver') ? -1 : this.messages.origin[m];
  }

  private noteAction({ action }: AnyTransition, row: number): void {
    if (action === null) return;
    if (action.type === 'partition' || action.type === 'isolate' || action.type === 'cut') {
      this.cuts.push({ row, action });
    } else if (action.type === 'deliver' && this.flying.has(action.message)) this.hurried.set(action.message, row);
  }

  /** The row of the latest action that cut this link, or -1. */
  private cutOf(from: number, to: number): number {
    return this.cuts.findLast(({ action }) => actionCutsLink(action, from, to))?.row ?? -1;
  }
}

/** The value for the `place` column. Actions on the network don't belong to any server. */
function placeOf({ server, client, action }: AnyTransition): number {
  if (action !== null) {
    if ('client' in action) return -action.client;
    if (action.type === 'isolate' || action.type === 'rejoin') return 0;
  }
  return server ?? (client === null ? 0 : -client);
}

function keyframeBefore({ keyframes }: Trace, time: Microseconds): AnyCluster {
  return keyframes.findLast((keyframe) => keyframe.time <= time) ?? keyframes[0];
}

/**
 * Whether something notable happened. Routine events that change nothing, such as heartbeats, acknowledgments, and disk
 * writes, don't count.
 */
function isNotable(kit: ProtocolKit, transition: AnyTransition): boolean {
  const { kind, action, client, flight, before, after } = transition;
  if (action !== null || kind === 'electionTimeout') return true;
  if (client !== null) return transition.events.length > 0;
  if (isChanged(before, after)) return true;
  if (flight === null) return false;
  const mark = isServerToServerPacket(flight.packet) ? kit.appearanceOf(flight.packet).mark : null;
  if (mark === 'rejected') return kind === 'deliver';
  return kind !== 'wait' && mark !== 'heartbeat' && mark !== 'success';
}

function isChanged(before: AnyTransition['before'], after: AnyTransition['after']): boolean {
  if (before === null || after === null) return false;
  return (
    before.status !== after.status ||
    before.role !== after.role ||
    before.currentTerm !== after.currentTerm ||
    before.votedFor !== after.votedFor ||
    before.commitIndex !== after.commitIndex ||
    before.log !== after.log ||
    before.snapshot !== after.snapshot ||
    before.configuration !== after.configuration
  );
}

const MEMBER_RULES: readonly string[] = ['beginJoint', 'changeMember', 'leaveJoint', 'leaveCluster'];

function symbolOf({ kind, events, rules, action }: AnyTransition): EventSymbol {
  if (events.some(({ type }) => type === 'takeSnapshot' || type === 'restore')) return 'snapshot';
  if (rules.some((rule) => MEMBER_RULES.includes(rule))) return 'members';
  if (kind === 'electionTimeout') return 'timer';
  return action !== null && ELECTION_TIMER_ACTION_TYPES.includes(action.type) ? 'timer' : 'plain';
}

/** How far a leader committed, or null. Followers only learn about it. */
function leaderCommit(transition: AnyTransition): ReturnType<typeof commitIndexAdvance> {
  return transition.after?.role === 'leader' ? commitIndexAdvance(transition) : null;
}
