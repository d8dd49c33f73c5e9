/**
 * The recorded behaviour of a user protocol, as plain data. Its code runs elsewhere (user-code/protocols), so that a
 * page can replay and rewind the run without it.
 */
import type { ServerId } from '../../cluster-model';
import type { ClientResponse, HostStatus, Microseconds, ServerHost, UserProtocolEvent, WorldContext } from '../../sim';
import type { NonRaftTypes, WriteRequest } from '../protocol-definition';

/** What servers can remember and send. */
export type JsonLikeValue = null | boolean | number | string | readonly JsonLikeValue[] | JsonLikeFields;
export interface JsonLikeFields {
  readonly [name: string]: JsonLikeValue;
}

/** What the picture says of a server. */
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

/** A server's memory, with what it knows of its disk. Parts that did not change are the same objects as before. */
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
  /** When the server wants to be called again; null: as before. */
  readonly wait: Microseconds | null;
  /** What the code printed. */
  readonly consoleOutput: string;
}

export interface UserProtocolReply {
  readonly client: number;
  readonly serial: number;
  /** What was answered, as the server knows it. */
  readonly write: JsonLikeFields;
  /** Whom to ask instead, or null if it is anybody; `done`: it is stored. */
  readonly answer: 'done' | ServerId | null;
}

/** A violated property. */
export type UserProtocolViolation = UserProtocolEvent['broken'][number];

/** Supplies the behaviour of all servers of a run. */
export interface UserProtocolBehavior {
  /** Null if the call has not been recorded yet. */
  carryOut(
    host: ServerHost<UserProtocolTypes>,
    occasion: UserProtocolInput,
    now: Microseconds,
  ): UserProtocolStepResult | null;
  /** The properties that are violated now, given these answers to clients. */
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
  readonly message: {
    readonly type: string;
    id: number;
    readonly from: ServerId;
    readonly to: ServerId;
    readonly content: JsonLikeFields;
  };
  readonly action: never;
  readonly event: UserProtocolEvent;
  readonly rule: 'ownSays' | 'ownRequest' | 'ownTimeout' | 'ownStart' | 'persistFirst';
  readonly summary: { readonly status: HostStatus; readonly me: JsonLikeFields };
}
