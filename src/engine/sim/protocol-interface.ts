/** The interface between the simulator and a protocol. */

import type { Configuration, Log, LogIndex, Operation, Role, ServerId, Term } from '../cluster-model';
import type { Snapshot } from '../raft';
import type { ClientAnswer, Packet, ServerHost, SimulatedClient, SimulatedCluster } from './cluster-state';
import type {
  ClientCommandOf,
  HostStatus,
  ProtocolActionOf,
  ProtocolRunOf,
  ProtocolTypes,
  WorldConfig,
} from './protocol-types';
import type { RaftTransitionEvent } from './raft-types';
import type { Action, Bookmark, ClientConfig, Microseconds, RecordedAction, WorldAction } from './run';
import type { Transition, TransitionEvent } from './transition-types';

/** The server state that history views need. The optional fields apply to protocols with a Raft-like log. */
export interface AnyServerSummary {
  readonly status: HostStatus;
  /** The closest equivalent Raft role. */
  readonly role: Role;
  /** The server's term or its equivalent, such as a ballot, view, or epoch. It's 0 if the protocol has none. */
  readonly currentTerm: Term;
  /** Whether the server is a fixed leader, which never has a transition to the leader role. */
  readonly isAppointed?: boolean;
  /** Whether the server has been elected but doesn't accept requests yet. */
  readonly isElect?: boolean;
  /** Whether the server is counting responses for one value, and will go idle once that's decided. */
  readonly isProposing?: boolean;
  readonly votedFor?: ServerId | null;
  readonly commitIndex?: LogIndex;
  readonly lastApplied?: LogIndex;
  readonly log?: Log;
  readonly snapshot?: Snapshot | null;
  readonly configuration?: Configuration;
}

/** The types that all protocols have in common. */
export interface AnyProtocolTypes extends ProtocolTypes {
  readonly operation: Operation;
  readonly action: Exclude<Action, WorldAction<Operation>> | ParticipantVoteAction;
  readonly options: { readonly off: readonly string[] };
  readonly config: AnyConfig;
  readonly run: AnyRun;
  readonly event: RaftTransitionEvent | DecideEvent | UserProtocolEvent;
  readonly summary: AnyServerSummary;
}

/** A server learned a decision. */
export interface DecideEvent {
  readonly type: 'decide';
  /** What was decided, such as a transaction, slot, or zxid. */
  readonly id: string;
  readonly value: string;
}

/** What a user protocol reports about a step. */
export interface UserProtocolEvent {
  readonly type: 'own';
  /** What the code printed or, if it printed nothing, which fields changed. */
  readonly text: string;
  /** Violated properties, with the message of each. */
  readonly broken: readonly { readonly promise: string; readonly text: string }[];
}

export type AnyCluster = SimulatedCluster<AnyProtocolTypes>;
export type AnyTransition = Transition<AnyProtocolTypes>;
export type AnyAction = ProtocolActionOf<AnyProtocolTypes>;

/** Sets whether a two-phase commit participant votes yes or no from now on. */
export interface ParticipantVoteAction {
  readonly type: 'refuse';
  readonly server: ServerId;
  readonly refuses: boolean;
}

export interface AnyConfig extends WorldConfig {
  readonly options: { readonly off: readonly string[] };
  // Only Raft has `groups` and `voters`.
  readonly groups?: number;
  readonly voters?: number;
  /** The compressed source code of a custom protocol. */
  readonly code?: string;
  readonly clients: Omit<ClientConfig, 'reads'>;
}

/** A run of any protocol. */
export interface AnyRun {
  readonly version: 1;
  readonly seed: number;
  /** Absent for Raft. */
  readonly protocol?: string;
  readonly config: AnyConfig;
  readonly actions: readonly RecordedAction<ProtocolActionOf<AnyProtocolTypes>>[];
  readonly bookmarks?: readonly Bookmark[];
  /** See `Run`. Only Raft runs have this. */
  readonly text?: string;
  readonly compiler?: number;
}

/** A protocol's event handlers. Each simulated world has its own instance. */
export interface Protocol<P extends ProtocolTypes> {
  /** The ID of the protocol's rule "write to disk before sending," which is reported with each disk write. */
  readonly writeRule: P['rule'];
  receive(host: ServerHost<P>, message: P['message']): void;
  /** Whether this message must wait in the inbox, because one that was sent before it is still missing. */
  isEarly?(host: ServerHost<P>, packet: Packet<P>): boolean;
  request(host: ServerHost<P>, command: ClientCommandOf<P>): void;
  /** Called when the randomized (`election`) timer expires. */
  timeout(host: ServerHost<P>): void;
  /** Called when the fixed-interval (`heartbeat`) timer expires. */
  interval(host: ServerHost<P>): void;
  /** Sets the server's first timers. After a restart it may also send and write. */
  begin(host: ServerHost<P>, isRestart: boolean): void;
  /** Rebuilds the server's memory from its disk. */
  restart(host: ServerHost<P>): void;
  /** What the server's disk will hold once the current write is done. */
  durable(host: ServerHost<P>): P['durable'];
  /** Called when a disk write finishes, just before the messages that waited for it are sent. */
  stored?(host: ServerHost<P>): void;
  summary(host: ServerHost<P>): P['summary'];
  /** Called when the timing changes, for servers that cache it. */
  retime?(): void;
  /** Carries out an action that only this protocol has. */
  act(action: P['action'], host: ServerHost<P> | null): void;
  /** Whether the server sends messages before its disk write is done, which happens only with a rule turned off. */
  sendsEarly(host: ServerHost<P>): boolean;
  /** Whether a server that sends early also keeps handling messages and timers while its disk writes. */
  writesInBackground?(host: ServerHost<P>): boolean;
  /** Whether a client that knows no leader may send its request to this server. */
  takesRequests(host: ServerHost<P>): boolean;
  /** Chooses an automatic operation for a client, using a random number. */
  operation(number: number, client: SimulatedClient<P>): P['operation'];
}

/**
 * `election` is a timeout whose length is random by default. `heartbeat` is a fixed interval for periodic work, such as
 * heartbeats and retransmissions.
 */
export type ServerTimerKind = 'election' | 'heartbeat';

/** The simulator's services for a protocol's servers, actions, and clients. */
export interface WorldContext<P extends ProtocolTypes> {
  readonly cluster: SimulatedCluster<P>;
  readonly run: ProtocolRunOf<P>;
  readonly now: Microseconds;
  readonly protocol: Protocol<P>;
  /** Whether an observer is listening for events and rules. */
  readonly isObserved: boolean;
  /** The server handling the current transition, or null. */
  host: ServerHost<P> | null;
  /**
   * Marks the server's durable state as changed, so that it's written to disk. Later messages wait for the write,
   * unless `Protocol.sendsEarly` is true.
   */
  persist(): void;
  send(message: P['message']): void;
  transmit(packet: Packet<P>): void;
  answer(host: ServerHost<P>, command: ClientCommandOf<P>, answer: ClientAnswer): void;
  /**
   * Starts the timer, or restarts it if it's running.
   *
   * @param length the duration on the server's own clock, which defaults to the run's timing
   */
  setTimer(timer: ServerTimerKind, length?: Microseconds): void;
  clearTimer(timer: ServerTimerKind): void;
  /** Reports an event of the current transition, such as a decision for the agreement check. */
  emit(event: TransitionEvent<P>): void;
  /** Reports that a rule fired, for captions and explanations. */
  rule(id: P['rule']): void;
}
