/** Tracks a recording's messages in flight. Later lines decide whether each copy is delivered or lost. */
import type { Message } from '../../engine/raft';
import {
  type Flight,
  LOST_MESSAGE_PATH_FRACTION,
  type MessageLossReason,
  type Microseconds,
  messageLossTime,
  type TransitionNumber,
} from '../../engine/sim';
import type { RecordedStepItem } from './recorded-step';
import type { UnfinishedRecordedStep } from './step-builder';

type OpenFlight = { -readonly [Name in keyof Flight]: Flight[Name] };

interface Copy {
  readonly flight: OpenFlight;
  state: 'open' | 'received' | 'lost';
}

/** The travel time to assume if the recording has no arrivals to measure it from. */
const DEFAULT_LATENCY: Microseconds = 10_000;

const NEVER = Number.POSITIVE_INFINITY;

export class RecordedMessagesInFlight {
  private readonly copies = new Map<number, Copy[]>();
  private readonly all: Copy[] = [];
  private readonly latencies: Microseconds[] = [];
  private keys = 0;
  private firstSent: number | null = null;
  /** The IDs of messages that were received but never recorded as sent. */
  private readonly unsent = new Set<number>();

  get sent(): number {
    return this.copies.size;
  }

  isKnown(id: number): boolean {
    return this.copies.has(id);
  }

  /** The message with this ID, even if it has already arrived. Null if it was never sent. */
  message(id: number): Message | null {
    return (this.copies.get(id)?.[0].flight.packet as Message | undefined) ?? null;
  }

  send(message: Message, at: Microseconds, cause: TransitionNumber): Flight {
    this.firstSent ??= message.id;
    const copy = this.add(message, at, cause);
    this.copies.set(message.id, [copy]);
    return copy.flight;
  }

  /** Adds a copy of a message, with the same send time as the original. Returns null if there's no such message. */
  duplicate(id: number): Flight | null {
    const known = this.copies.get(id);
    if (known === undefined) return null;
    const { packet, sentAt, cause } = known[0].flight;
    const copy = this.add(packet as Message, sentAt, cause);
    known.push(copy);
    return copy.flight;
  }

  /** Delivers a copy of a message. Returns null if none is in flight. */
  receive(id: number, at: Microseconds): Flight | null {
    const copy = this.copies.get(id)?.find(({ state }) => state === 'open');
    if (copy === undefined) return null;
    const { flight } = copy;
    copy.state = 'received';
    flight.arrivesAt = at;
    flight.due = at;
    this.latencies.push(at - flight.sentAt);
    return flight;
  }

  /**
   * Drops a copy of a message, timing its flight so that it vanishes where lost messages are normally drawn. Returns
   * null if none is in flight.
   */
  drop(id: number, at: Microseconds, reason: MessageLossReason): Flight | null {
    const copy = this.copies.get(id)?.findLast(({ state }) => state === 'open');
    if (copy === undefined) return null;
    const { flight } = copy;
    copy.state = 'lost';
    flight.due = at;
    flight.arrivesAt = flight.sentAt + Math.ceil((at - flight.sentAt) / LOST_MESSAGE_PATH_FRACTION);
    if (reason === 'cut' || reason === 'loss') flight.dropReason = reason;
    return flight;
  }

  /** Records that a message was received but never recorded as sent. */
  miss(id: number): void {
    this.unsent.add(id);
  }

  /**
   * Whether no line is known to be missing, meaning that every received message was sent and, if any receipts are
   * recorded, every answered request was received. Messages whose numeric IDs show that they were sent before the
   * recording began don't count.
   */
  get isWhole(): boolean {
    const first = this.firstSent ?? 0;
    if ([...this.unsent].some((id) => id < 0 || id >= first)) return false;
    const isReceived = this.latencies.length > 0;
    return !this.all.some(({ flight: { packet } }) => {
      const asked = isReceived && 're' in packet ? this.copies.get(packet.re) : undefined;
      return asked?.every(({ state }) => state !== 'received') ?? false;
    });
  }

  /** A flight of zero duration, for a message that's received while no copy of it is in flight. */
  instantFlight(message: Message, at: Microseconds): Flight {
    return { ...this.add(message, at, 0, false).flight, arrivesAt: at, due: at };
  }

  /**
   * Drops the messages that are never mentioned again, timing each loss from the median latency and attaching it to the
   * next step. Messages sent shortly before the end stay in flight.
   *
   * @returns the number of messages dropped
   */
  settle(steps: readonly UnfinishedRecordedStep[], end: Microseconds): number {
    const latency = this.latencies.toSorted((a, b) => a - b)[this.latencies.length >> 1] ?? DEFAULT_LATENCY;
    let lost = 0;
    let next = 0;
    for (const { flight, state } of this.all) {
      if (state !== 'open') continue;
      flight.arrivesAt = flight.sentAt + Math.max(1, latency);
      flight.due = flight.arrivesAt;
      if (flight.arrivesAt > end) continue;
      const wanted = messageLossTime(flight.sentAt, flight.arrivesAt);
      while (steps[next].at < wanted) next++;
      flight.dropReason = 'loss';
      flight.due = steps[next].at;
      const item: RecordedStepItem = { type: 'lose', flight, reason: 'loss' };
      steps[next].items.push(item);
      lost++;
    }
    return lost;
  }

  private add(packet: Message, sentAt: Microseconds, cause: TransitionNumber, isKept = true): Copy {
    const key = ++this.keys;
    const copy: Copy = {
      flight: { key, packet, sentAt, arrivesAt: NEVER, due: NEVER, dropReason: null, cause },
      state: 'open',
    };
    if (isKept) this.all.push(copy);
    return copy;
  }
}
