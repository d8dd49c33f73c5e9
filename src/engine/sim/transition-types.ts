/** What happened in one transition, as data. The trace, the picture, and the explanations are all based on it. */
import type { ServerId } from '../cluster-model';
import type { Flight, MessageLossReason, TransitionNumber } from './cluster-state';
import type { ProtocolActionOf, ProtocolTypes } from './protocol-types';
import type { RaftTypes } from './raft-types';
import type { Microseconds } from './run';

export type TransitionKind =
  /** A recorded action was applied. */
  | 'action'
  /** A message was received and handled. */
  | 'deliver'
  /** A message was lost in transit or at a crashed server. */
  | 'lose'
  /**
   * A message arrived and now waits, because its link is held, its server is paused or writing, or the protocol isn't
   * ready for it.
   */
  | 'wait'
  | 'electionTimeout'
  | 'heartbeatTimeout'
  /** A disk write finished; the messages waiting for it were sent. */
  | 'diskWrite'
  /** A client's timer expired, so it may start an operation, retry one, or give up on one. */
  | 'client';

export interface Transition<P extends ProtocolTypes = RaftTypes> {
  readonly seq: TransitionNumber;
  readonly at: Microseconds;
  readonly kind: TransitionKind;
  /**
   * The transition that caused this one by sending the message, setting the timer, or starting the disk write, or 0 if
   * there's none.
   */
  readonly cause: TransitionNumber;
  /**
   * The server that handles the event or that the action names. Null if there's none, as when a message is lost or has
   * to wait.
   */
  readonly server: ServerId | null;
  /**
   * The client that handles the event, such as a response or its own timer, or null. It's null for an action, even one
   * that names a client.
   */
  readonly client: number | null;
  /** The message involved, or null. */
  readonly flight: Flight<P> | null;
  readonly action: ProtocolActionOf<P> | null;
  readonly rules: readonly P['rule'][];
  /** What happened, in order. */
  readonly events: readonly TransitionEvent<P>[];
  /** A summary of `server` before this transition, or null if `server` is null. `after` is the summary afterward. */
  readonly before: P['summary'] | null;
  readonly after: P['summary'] | null;
  /** Set if this comes from a recording of another Raft implementation, which doesn't say which rules fired. */
  readonly recorded?: true;
}

export type TransitionEvent<P extends ProtocolTypes = RaftTypes> = WorldEvent<P> | P['event'];

/** The events that every protocol has. */
type WorldEvent<P extends ProtocolTypes> =
  | { readonly type: 'send'; readonly flight: Flight<P> }
  | { readonly type: 'lose'; readonly flight: Flight<P>; readonly reason: MessageLossReason }
  | { readonly type: 'duplicate'; readonly flight: Flight<P> }
  /** A disk write started. It ends with `persist` unless the server crashes. */
  | { readonly type: 'write'; readonly doneAt: Microseconds }
  /** The server's durable state is on disk. */
  | { readonly type: 'persist' }
  | { readonly type: 'timer'; readonly timer: 'election' | 'heartbeat'; readonly at: Microseconds }
  | { readonly type: 'invoke'; readonly client: number; readonly serial: number; readonly operation: P['operation'] }
  | {
      readonly type: 'return';
      readonly client: number;
      readonly serial: number;
      readonly operation: P['operation'];
      readonly status: 'ok' | 'fail' | 'unknown';
      readonly value: string | null;
    };
