/**
 * Growing columns of numbers. They store a run's transitions and messages in a fraction of the memory that objects
 * need.
 */
import type { MessageLossReason, TransitionKind } from '../sim';
import type { FlightKind } from './message-kinds';

export const TRANSITION_KINDS: readonly TransitionKind[] = [
  'action',
  'deliver',
  'lose',
  'wait',
  'electionTimeout',
  'heartbeatTimeout',
  'diskWrite',
  'client',
];

export const FLIGHT_KINDS: readonly FlightKind[] = [
  'vote',
  'prevote',
  'handover',
  'append',
  'heartbeat',
  'snapshot',
  'client',
  'read',
];

/** The symbol that marks an event in the space-time diagram. */
export type EventSymbol = 'plain' | 'timer' | 'snapshot' | 'members';

export const EVENT_SYMBOLS: readonly EventSymbol[] = ['plain', 'timer', 'snapshot', 'members'];

/** What has become of a message so far. */
export type MessageFate = 'flying' | 'arrived' | 'waiting' | MessageLossReason;

export const MESSAGE_FATES: readonly MessageFate[] = [
  'flying',
  'arrived',
  'waiting',
  'cut',
  'loss',
  'dropped',
  'crashed',
];

export const [FATE_FLYING, FATE_ARRIVED, FATE_WAITING] = [0, 1, 2];

type Numbers = Float64Array | Int32Array | Uint16Array | Int8Array | Uint8Array;

const FIRST = 1024;

/** Transitions in order. Only the first `count` values of each column are valid. */
export class EventColumns {
  count = 0;
  /** When the transition happened, in microseconds. */
  at = new Float64Array(FIRST);
  /** Index in TRANSITION_KINDS. */
  kind = new Uint8Array(FIRST);
  /** Where the transition happened, as a server ID, a negated client number, or 0 for neither. */
  place = new Int8Array(FIRST);
  /** 1 if the event matters to a reader, 0 if it is routine. */
  notable = new Uint8Array(FIRST);
  /** Index in EVENT_SYMBOLS. */
  symbol = new Uint8Array(FIRST);
  prior = new Int32Array(FIRST);
  cause = new Int32Array(FIRST);
  also = new Int32Array(FIRST);
  /** The index of the message that arrived, began waiting, or was lost. It's -1 for an action, or if there's none. */
  message = new Int32Array(FIRST);
  /** The first message sent by this transition or a later one. */
  sent = new Int32Array(FIRST);
  /** If a leader committed in this transition, its new commitIndex and the number of entries committed. Otherwise 0. */
  committed = new Int32Array(FIRST);
  commits = new Uint16Array(FIRST);

  add(): number {
    if (this.count === this.at.length) growAll(this);
    return this.count++;
  }
}

/** Messages in the order they were sent. */
export class MessageColumns {
  count = 0;
  key = new Int32Array(FIRST);
  /** The sender and the receiver, encoded like EventColumns.place. */
  from = new Int8Array(FIRST);
  to = new Int8Array(FIRST);
  /** Index in FLIGHT_KINDS. */
  kind = new Uint8Array(FIRST);
  response = new Uint8Array(FIRST);
  /** 0 for a negative response, 1 for a positive one, and 2 for a request. */
  positive = new Uint8Array(FIRST);
  entries = new Uint16Array(FIRST);
  /**
   * When the message was sent, is due to arrive, and ended, in microseconds. `end` is Infinity while it's in flight.
   */
  start = new Float64Array(FIRST);
  arrives = new Float64Array(FIRST);
  end = new Float64Array(FIRST);
  /** The row that sent the message, and the row in which it arrived or was lost on the way. Each is -1 if unknown. */
  origin = new Int32Array(FIRST);
  ending = new Int32Array(FIRST);
  /** The row that handled or lost the message after it had waited, or -1 if there's none. */
  handled = new Int32Array(FIRST);
  /** Index in MESSAGE_FATES. */
  fate = new Uint8Array(FIRST);

  add(): number {
    if (this.count === this.key.length) growAll(this);
    return this.count++;
  }
}

function growAll(columns: EventColumns | MessageColumns): void {
  for (const [name, value] of Object.entries(columns)) {
    if (ArrayBuffer.isView(value)) Object.assign(columns, { [name]: doubled(value as Numbers) });
  }
}

function doubled(column: Numbers): Numbers {
  const Kind = column.constructor as new (length: number) => Numbers;
  const larger = new Kind(2 * column.length);
  larger.set(column);
  return larger;
}

/** The index of the first value that is at least `value`, in the first `count` values of an ascending column. */
export function lowerBound(column: ArrayLike<number>, count: number, value: number): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (column[middle] < value) low = middle + 1;
    else high = middle;
  }
  return low;
}
