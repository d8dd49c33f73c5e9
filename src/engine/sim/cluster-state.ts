/**
 * The state of the simulated world. Apart from the run's recorded actions, it contains everything that will happen
 * next, such as messages in flight, timers, and disk writes, so all of it can be drawn. There is no hidden event queue.
 */

import type { ServerId } from '../cluster-model';
import type { DecisionAnswer } from '../raft';
import type { KeyValueAnswer } from './key-value-store';
import type { ClientCommandOf, HostStatus, ProtocolTypes } from './protocol-types';
import type { RaftTypes } from './raft-types';
import type {
  Action,
  ClientConfig,
  DurationRange,
  InitialServerState,
  LinkQuality,
  Microseconds,
  ProbabilityPpm,
  RoundTrip,
  Site,
  Timing,
} from './run';

/** A transition's position in the run, counting from 1. The number 0 stands for the start of the run. */
export type TransitionNumber = number;

export interface SimulatedCluster<P extends ProtocolTypes = RaftTypes> {
  /** Time of the last transition. */
  time: Microseconds;
  /** Number of transitions so far; also the sequence number of the last one. */
  transitions: TransitionNumber;
  /** Number of recorded actions carried out so far. */
  actionsDone: number;
  /** Number of message ids assigned so far. */
  messageCount: number;
  /** Number of flight keys assigned so far. A duplicated message has two flights. */
  flightCount: number;
  timing: Timing;
  options: P['options'];
  /** Index 0 is S1. */
  hosts: ServerHost<P>[];
  clients: SimulatedClient<P>[];
  network: NetworkState;
  /** Messages in flight: a binary heap ordered by (due, key). */
  flights: Flight<P>[];
  /** Messages waiting at the end of a held link, in order of arrival. */
  held: Flight<P>[];
  /** The initial states, kept if a server starts out crashed and so doesn't know what's committed. */
  readonly given?: readonly InitialServerState[];
  /** Overrides for decisions that haven't come up yet. Replace the array instead of mutating it. */
  decided?: readonly DecidedFor[] | undefined;
  /**
   * The election timeouts of servers that override `timing`. Absent if there are none. Replace it instead of mutating
   * it.
   */
  electionTimeouts?: Readonly<Record<ServerId, DurationRange>>;
  electionMins?: Readonly<Record<ServerId, Microseconds>>;
  /** Set while the cluster is directed by hand; see by-hand.ts. Replace it instead of mutating it. */
  byHand?: Hold | undefined;
  /** The actions that the cluster takes by itself as a hold ends. It's never empty. Replace it instead of mutating it. */
  agenda?: readonly Action[] | undefined;
  /** Set once an action has changed how long the clients wait. */
  clientTimeouts?: Pick<ClientConfig, 'timeout' | 'patience'>;
  /** The servers that have ever lost their disk. Absent if there are none. Replace it instead of mutating it. */
  wiped?: readonly ServerId[];
}

interface Hold {
  /** The times of the first move by hand, and of the latest. */
  readonly since: Microseconds;
  readonly last: Microseconds;
  /** The servers that may exchange messages, or null after an ordinary action, whose messages all travel. */
  readonly between: readonly ServerId[] | null;
}

interface DecidedFor {
  readonly server: ServerId;
  readonly decision: DecisionAnswer;
}

/** A computer that runs one server. */
export interface ServerHost<P extends ProtocolTypes = RaftTypes> {
  readonly id: ServerId;
  status: HostStatus;
  server: P['server'];
  /** The contents of the disk, which a restart loads. Replaced as a whole, never changed in place. */
  durable: Readonly<P['durable']>;
  disk: DurationRange;
  /** When the current disk write ends, or Infinity if there's none. The process handles nothing until then. */
  writeDoneAt: Microseconds;
  writeStartedAt: Microseconds;
  writeCause: TransitionNumber;
  /** Messages to send when the write is done, in order. */
  outbox: Packet<P>[];
  /**
   * Messages that arrived while the process was paused or writing, or that the protocol isn't ready for, in arrival
   * order.
   */
  inbox: Flight<P>[];
  /** When the election timer expires, or Infinity if it isn't set. */
  electionAt: Microseconds;
  electionSetAt: Microseconds;
  /** The transition that set the timer. */
  electionCause: TransitionNumber;
  heartbeatAt: Microseconds;
  heartbeatSetAt: Microseconds;
  heartbeatCause: TransitionNumber;
  /** The speed of the local clock in millionths of true time, so 1_000_000 is exact. */
  clockRate: ProbabilityPpm;
  clockOffset: Microseconds;
  /** When the clock's rate was last set, in true time. `clockThen` is what the local clock read at that moment. */
  clockSetAt: Microseconds;
  clockThen: Microseconds;
  store: P['machine'];
  /**
   * How many values have been drawn from this host's random stream for election timeouts. `diskDraws` is the same for
   * disk writes.
   */
  electionDraws: number;
  diskDraws: number;
}

/** A message between servers, or between a client and a server. */
export type Packet<P extends ProtocolTypes = RaftTypes> = P['message'] | ClientRequest<P> | ClientResponse;

export interface ClientRequest<P extends ProtocolTypes = RaftTypes> {
  readonly type: 'ClientRequest';
  id: number;
  /** Client number. */
  readonly from: number;
  readonly to: ServerId;
  readonly command: ClientCommandOf<P>;
}

export interface ClientResponse {
  readonly type: 'ClientResponse';
  id: number;
  readonly from: ServerId;
  /** Client number. */
  readonly to: number;
  readonly serial: number;
  readonly answer: ClientAnswer;
}

export type ClientAnswer =
  /** The operation completed with this answer. If it went through the log, `index` is the index of its entry. */
  | ({ readonly type: 'done'; readonly index: number } & KeyValueAnswer)
  /** The client should ask `leader` instead, which is null if this server doesn't know of one. */
  | { readonly type: 'redirect'; readonly leader: ServerId | null };

/** How far along its path a lost message disappears, as a fraction. */
export const LOST_MESSAGE_PATH_FRACTION = 0.38;

/** Why a message never arrived. */
export type MessageLossReason = 'cut' | 'loss' | 'dropped' | 'crashed';

/** One copy of a message in transit. Never changed in place. */
export interface Flight<P extends ProtocolTypes = RaftTypes> {
  readonly key: number;
  readonly packet: Packet<P>;
  readonly sentAt: Microseconds;
  /** When the message arrives, or when it would have arrived if it's lost. */
  readonly arrivesAt: Microseconds;
  /** When the message's next event is due, which is its arrival or its loss. */
  readonly due: Microseconds;
  /** Why the message will be lost in transit, or null. It's known in advance so that it can be drawn. */
  readonly dropReason: 'cut' | 'loss' | null;
  /** The transition that sent the message. */
  readonly cause: TransitionNumber;
  /** Set if a `deliver` action forced the message through, so held links don't stop it. */
  readonly forced?: true;
}

export interface NetworkState {
  /** What links are like in general. For a particular link, ask `qualityOfLink`. */
  quality: LinkQuality;
  /** The sites with the servers that they have now, or absent without sites. Like `roundTrips`, it's replaced as a whole. */
  sites?: readonly Site[];
  roundTrips?: readonly RoundTrip[];
  /** Links with their own quality, keyed by `directedLinkIndex`. Replaced as a whole. */
  links: Readonly<Record<number, LinkQuality>>;
  /** Each server's partition group. They're all equal if there's no partition. Index 0 is S1. */
  groups: readonly number[];
  isolated: readonly boolean[];
  /** One-way cuts, indexed by `directedLinkIndex`. */
  cuts: readonly boolean[];
  /** Held links, indexed by `directedLinkIndex`. */
  holds: readonly boolean[];
  /**
   * The number of messages sent on each link, by `directedLinkIndex`. It's also the counter for the link's random
   * draws.
   */
  sent: number[];
}

export interface SimulatedClient<P extends ProtocolTypes = RaftTypes> {
  readonly id: number;
  crashed: boolean;
  /** The server that the client believes is the leader, or null. */
  leader: ServerId | null;
  /** Serial of the last operation. */
  serial: number;
  interval: Microseconds;
  /**
   * Set if automatic operations don't wait for requests that were sent `once`. It's absent unless set, so that older
   * runs keep their hashes.
   */
  steady?: true;
  /**
   * When the client's next automatic operation is due, or Infinity if there's none. The client skips it if it's still
   * waiting for an earlier operation.
   */
  nextAt: Microseconds;
  /**
   * When the client acts next, which is the earliest of `nextAt` and each pending operation's `retryAt`. It's Infinity
   * while the client is crashed.
   */
  wakeAt: Microseconds;
  /** Operations without an answer, oldest first. */
  pending: PendingOperation<P>[];
  /** The latest finished operations, oldest first; at most MAX_FINISHED_OPERATIONS. */
  recent: FinishedOperation<P>[];
  draws: number;
}

export const MAX_FINISHED_OPERATIONS = 8;

/** An operation in progress. Never changed in place. */
export interface PendingOperation<P extends ProtocolTypes = RaftTypes> {
  readonly serial: number;
  readonly operation: P['operation'];
  readonly invokedAt: Microseconds;
  /** The server that the client asked most recently. */
  readonly target: ServerId;
  /** Whether the user chose the server, in which case the client keeps using it unless it's redirected. */
  readonly pinned: boolean;
  /** Set if the client must not retry after a timeout or follow a redirect. It just waits, and then gives up. */
  readonly once?: true;
  /** When the client retries or gives up if it gets no response. */
  readonly retryAt: Microseconds;
  readonly attempts: number;
  /** The transition that sent the latest request. */
  readonly cause: TransitionNumber;
}

export interface FinishedOperation<P extends ProtocolTypes = RaftTypes> {
  readonly serial: number;
  readonly operation: P['operation'];
  readonly invokedAt: Microseconds;
  readonly finishedAt: Microseconds;
  /** The server that answered, or the last one asked. */
  readonly target: ServerId;
  readonly attempts: number;
  /**
   * `fail` means that the operation changed nothing. `unknown` means that the client gave up, so it may still take
   * effect.
   */
  readonly status: 'ok' | 'fail' | 'unknown';
  readonly index: number;
  readonly value: string | null;
}

/** Must be greater than any ServerId. */
export const DIRECTED_LINK_INDEX_STRIDE = 10;

/** The index of a directed link in the arrays of `NetworkState`, and in the network's random streams. */
export function directedLinkIndex(from: ServerId, to: ServerId): number {
  return from * DIRECTED_LINK_INDEX_STRIDE + to;
}

/** Whether a partition, an isolated server, or a one-way cut blocks messages from `from` to `to`. */
export function isLinkCut(
  network: Pick<NetworkState, 'groups' | 'isolated' | 'cuts'>,
  from: ServerId,
  to: ServerId,
): boolean {
  return (
    network.groups[from - 1] !== network.groups[to - 1] ||
    network.isolated[from - 1] ||
    network.isolated[to - 1] ||
    network.cuts[directedLinkIndex(from, to)] === true
  );
}

/** Whether a packet travels between two servers. Partitions do not affect clients. */
export function isServerToServerPacket<P extends ProtocolTypes>(packet: Packet<P>): packet is P['message'] {
  return packet.type !== 'ClientRequest' && packet.type !== 'ClientResponse';
}

/**
 * The time on the host's clock, without the offset, which is only for display. It never runs backward, even when its
 * rate changes.
 */
export function hostClockTime(
  { clockRate, clockSetAt, clockThen }: Pick<ServerHost, 'clockRate' | 'clockSetAt' | 'clockThen'>,
  now: Microseconds,
): Microseconds {
  if (clockRate === 1_000_000) return clockThen + now - clockSetAt;
  return clockThen + Math.floor(((now - clockSetAt) * clockRate) / 1_000_000);
}
