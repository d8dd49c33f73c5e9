/**
 * The recorded behavior of a user protocol, as plain data. The protocol's code runs elsewhere (user-code/protocols), so
 * that a page can replay and rewind the run without it.
 */

import type { ServerId } from '../../cluster-model';
import type { ClientResponse, HostStatus, Microseconds, ServerHost, UserProtocolEvent, WorldContext } from '../../sim';
import type { MessageEnvelope } from '../../sim/protocol-types';
import type { NonRaftTypes, WriteRequest } from '../protocol-definition';

/** What servers can remember and send. */
export type JsonLikeValue = null | boolean | number | string | readonly JsonLikeValue[] | JsonLikeFields;
export interface JsonLikeFields {
  readonly [name: string]: JsonLikeValue;
}

/** How the picture shows a server. */
export interface UserServerAppearance {
  readonly leads: boolean;
  readonly says: string;
  readonly term: number;
  readonly log: readonly string[];
}

/** What a disk holds, and how the server looks while it is down. */
export interface UserServerDisk {
  readonly fields: JsonLikeFields;
  readonly look: UserServerAppearance;
}

/** A server's in-memory state, with its latest disk contents. Unchanged parts keep their identity. */
export interface UserServerMemory {
  readonly me: JsonLikeFields;
  readonly disk: UserServerDisk;
  readonly look: UserServerAppearance;
}

/** The input that a function of the protocol handles. */
export type UserProtocolInput =
  | { readonly type: 'start' }
  | { readonly type: 'timeout' }
  | { readonly type: 'request'; readonly write: JsonLikeFields }
  | { readonly type: 'receive'; readonly message: JsonLikeFields };

/** The effects of one call. */
export interface UserProtocolStepResult {
  readonly memory: UserServerMemory;
  readonly sent: readonly { readonly to: ServerId; readonly content: JsonLikeFields }[];
  readonly answers: readonly UserProtocolReply[];
  /** The server's new timeout, or null to leave its timer as it is. */
  readonly wait: Microseconds | null;
  /** What the code printed. */
  readonly consoleOutput: string;
}

export interface UserProtocolReply {
  readonly client: number;
  readonly serial: number;
  /** The write that's being answered, as the server's code passed it. */
  readonly write: JsonLikeFields;
  /** `done` acknowledges the write. Otherwise it's the server to redirect the client to, or null for any server. */
  readonly answer: 'done' | ServerId | null;
}

/** A violated property. */
export type UserProtocolViolation = UserProtocolEvent['broken'][number];

/** Supplies the behavior of all the servers in a run. */
export interface UserProtocolBehavior {
  /** Returns the effects of one call to the protocol's code, or null if the call hasn't been recorded yet. */
  carryOut(
    host: ServerHost<UserProtocolTypes>,
    occasion: UserProtocolInput,
    now: Microseconds,
  ): UserProtocolStepResult | null;
  /**
   * The properties that are violated for the first time now. `told` holds the acknowledgments that the server is
   * sending to clients.
   */
  judge(
    host: ServerHost<UserProtocolTypes>,
    told: readonly ClientResponse[],
    now: Microseconds,
  ): readonly UserProtocolViolation[];
}

export type UserProtocolBehaviorFactory = (world: WorldContext<UserProtocolTypes>) => UserProtocolBehavior;

export interface UserProtocolTypes extends NonRaftTypes {
  readonly operation: WriteRequest;
  readonly server: { clock: number } & UserServerMemory;
  readonly durable: UserServerDisk;
  readonly message: MessageEnvelope & { readonly content: JsonLikeFields };
  readonly action: never;
  readonly event: UserProtocolEvent;
  readonly rule: 'ownSays' | 'ownRequest' | 'ownTimeout' | 'ownStart' | 'persistFirst';
  readonly summary: { readonly status: HostStatus; readonly me: JsonLikeFields };
}
