/**
 * The state of the simulated world. It contains everything that will happen next (messages in flight, timers, disk
 * writes, recorded actions), so all of it can be drawn. There is no hidden event queue.
 */

import type { ServerId } from '../cluster-model';
import type { DecisionAnswer } from '../raft';
import type { KeyValueAnswer } from './key-value-store';
import type { ClientCommandOf, HostStatus, ProtocolTypes } from './protocol-types';
import type { RaftTypes } from './raft-types';
import type { DurationRange, InitialServerState, LinkQuality, Microseconds, ProbabilityPpm, Timing } from './run';

/** The number of a transition, from 1, in the total order. 0: the start of the run. */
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
  /** The election timeouts of servers that do not follow `timing`. Absent if there are none; replaced as a whole. */
  electionTimeouts?: Readonly<Record<ServerId, DurationRange>>;
  electionMins?: Readonly<Record<ServerId, Microseconds>>;
  /** The servers that have ever lost their disk. Absent if there are none; replaced as a whole. */
  wiped?: readonly ServerId[];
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
  /** When the disk write in progress ends; Infinity if there is none. The process handles nothing until then. */
  writeDoneAt: Microseconds;
  writeStartedAt: Microseconds;
  writeCause: TransitionNumber;
  /** Messages to send when the write is done, in order. */
  outbox: Packet<P>[];
  /** Messages that arrived while the process was paused or writing, or too early, in order of arrival. */
  inbox: Flight<P>[];
  /** When the election timer expires; Infinity if it is not set. */
  electionAt: Microseconds;
  electionSetAt: Microseconds;
  /** The transition that set the timer. */
  electionCause: TransitionNumber;
  heartbeatAt: Microseconds;
  heartbeatSetAt: Microseconds;
  heartbeatCause: TransitionNumber;
  /** Speed of the local clock in millionths of true time: 1_000_000 is exact. */
  clockRate: ProbabilityPpm;
  clockOffset: Microseconds;
  /** When the rate was last set, in true time, and the local clock at that moment. */
  clockSetAt: Microseconds;
  clockThen: Microseconds;
  store: P['machine'];
  /** Number of values drawn so far from this host's random streams. */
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
  /** Completed as the entry at `index`, with the state machine's answer. */
  | ({ readonly type: 'done'; readonly index: number } & KeyValueAnswer)
  /** Ask `leader` instead; null if this server knows no leader. */
  | { readonly type: 'redirect'; readonly leader: ServerId | null };

/** Where a lost message disappears, as a fraction of its way. */
export const LOST_MESSAGE_PATH_FRACTION = 0.38;

/** Why a message never arrived. */
export type MessageLossReason = 'cut' | 'loss' | 'dropped' | 'crashed';

/** One copy of a message in transit. Never changed in place. */
export interface Flight<P extends ProtocolTypes = RaftTypes> {
  readonly key: number;
  readonly packet: Packet<P>;
  readonly sentAt: Microseconds;
  /** When it reaches its destination, or would if it is lost. */
  readonly arrivesAt: Microseconds;
  /** When something happens to it next: it arrives or is lost. */
  readonly due: Microseconds;
  /** Why it will be lost in transit, or null. Known in advance, so that it can be drawn. */
  readonly dropReason: 'cut' | 'loss' | null;
  /** The transition that sent it. */
  readonly cause: TransitionNumber;
  /** Delivered by hand, so held links let it through. */
  readonly forced?: true;
}

export interface NetworkState {
  quality: LinkQuality;
  /** Links with their own quality, keyed by `directedLinkIndex`. Replaced as a whole. */
  links: Readonly<Record<number, LinkQuality>>;
  /** The partition group of each server; all equal without a partition. Index 0 is S1. */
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
  /** The server that the client believes leads, or null. */
  leader: ServerId | null;
  /** Serial of the last operation. */
  serial: number;
  interval: Microseconds;
  /** See the `setClients` action. Absent unless it's set, so that older runs keep their digests. */
  steady?: true;
  /** When the client starts its next own operation; Infinity: never. */
  nextAt: Microseconds;
  /** When the client acts next: the earliest of nextAt and all retryAt. */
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
  /** The server asked last. */
  readonly target: ServerId;
  /** The user chose the server, so the client keeps using it unless it's redirected. */
  readonly pinned: boolean;
  /** The client neither retries it nor follows a redirect. It waits, and then gives up. */
  readonly once?: true;
  /** When the client retries if it gets no response. */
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
  /** `fail`: it changed nothing. `unknown`: the client gave up; the operation may or may not take effect. */
  readonly status: 'ok' | 'fail' | 'unknown';
  readonly index: number;
  readonly value: string | null;
}

/** Greater than any ServerId. */
export const DIRECTED_LINK_INDEX_STRIDE = 10;

/** The index of a directed link in the arrays of `NetworkState`, and in the network's random streams. */
export function directedLinkIndex(from: ServerId, to: ServerId): number {
  return from * DIRECTED_LINK_INDEX_STRIDE + to;
}

/** Whether messages from one server cannot currently reach the other. */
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

/** The host's clock without its offset, which is only for display. It never goes back, even when its rate changes. */
export function hostClockTime(
  { clockRate, clockSetAt, clockThen }: Pick<ServerHost, 'clockRate' | 'clockSetAt' | 'clockThen'>,
  now: Microseconds,
): Microseconds {
  if (clockRate === 1_000_000) return clockThen + now - clockSetAt;
  return clockThen + Math.floor(((now - clockSetAt) * clockRate) / 1_000_000);
}
