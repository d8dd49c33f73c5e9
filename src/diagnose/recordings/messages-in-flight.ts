/** Messages in transit in a recording. Later lines decide the fate of each copy. */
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

/** The travel time of messages whose arrival is not recorded. */
const DEFAULT_LATENCY: Microseconds = 10_000;

const NEVER = Number.POSITIVE_INFINITY;

export class RecordedMessagesInFlight {
  private readonly copies = new Map<number, Copy[]>();
  private readonly all: Copy[] = [];
  private readonly latencies: Microseconds[] = [];
  /** Counter for the keys of message copies. */
  private keys = 0;
  private firstSent: number | null = null;
  /** Received messages that were never sent. */
  private readonly unsent = new Set<number>();

  /** How many messages are recorded as sent. */
  get sent(): number {
    return this.copies.size;
  }

  isKnown(id: number): boolean {
    return this.copies.has(id);
  }

  /** The message with an id, even if it has arrived already; null if it was never sent. */
  message(id: number): Message | null {
    return (this.copies.get(id)?.[0].flight.packet as Message | undefined) ?? null;
  }

  send(message: Message, at: Microseconds, cause: TransitionNumber): Flight {
    this.firstSent ??= message.id;
    const copy = this.add(message, at, cause);
    this.copies.set(message.id, [copy]);
    return copy.flight;
  }

  /** Another copy, as far along as the first; null if there is no such message. */
  duplicate(id: number): Flight | null {
    const known = this.copies.get(id);
    if (known === undefined) return null;
    const { packet, sentAt, cause } = known[0].flight;
    const copy = this.add(packet as Message, sentAt, cause);
    known.push(copy);
    return copy.flight;
  }

  /** Delivers a copy; null if none is left. */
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

  /** Loses a copy, at the point where lost messages are drawn; null if none is left. */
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

  /** Notes a received message that was never sent. */
  miss(id: number): void {
    this.unsent.add(id);
  }

  /**
   * Whether no line is known to be missing: whatever was received had been sent, and whatever was answered had been
   * received. Numbered messages from before the recording do not count.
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

  /** A flight of zero duration, for a message whose receipt is recorded but whose sending is not. */
  instantFlight(message: Message, at: Microseconds): Flight {
    return { ...this.add(message, at, 0, false).flight, arrivesAt: at, due: at };
  }

  /**
   * Loses messages that are never mentioned again, after the usual travel time and with the next step. Those sent
   * shortly before the end stay in transit.
   *
   * @returns how many were lost
   */
  settle(steps: readonly UnfinishedRecordedStep[], end: Microseconds): number {
    const latency = median(this.latencies) ?? DEFAULT_LATENCY;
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

function median(values: readonly number[]): number | null {
  if (values.length === 0) return null;
  return values.toSorted((a, b) => a - b)[values.length >> 1];
}
