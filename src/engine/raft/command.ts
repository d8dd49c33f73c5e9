import type { Configuration } from './configuration';

/** A replicated command. Raft does not look inside client commands; the state machine does. */
export type Command =
  /** The no-op entry that starts a leader's term (§8). Changes nothing. */
  | { readonly type: 'noop' }
  /** The voters from this entry on (§6). */
  | { readonly type: 'configuration'; readonly configuration: Configuration }
  /** A command from a recording or a log table, kept as text (empty if unknown). Applying it does nothing. */
  | { readonly type: 'opaque'; readonly text: string }
  | ClientCommand;

/**
 * A client's command. The serial lets the state machine filter duplicates (§8). We skip client registration (D§6.3),
 * because it would also require session expiry.
 */
export interface ClientCommand {
  readonly type: 'client';
  /** Client number, from 1. */
  readonly client: number;
  /** Serial number of the operation, from 1. Retries keep it. */
  readonly serial: number;
  /** The client has received the answers to all its operations below this serial. */
  readonly oldest: number;
  readonly operation: Operation;
}

/** An operation on the key-value store. */
export type Operation =
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'append'; readonly key: string; readonly value: string }
  /** A read that goes through the log like a write. */
  | { readonly type: 'get'; readonly key: string }
  /** Adds one to a number. A missing or non-numeric value counts as 0. */
  | { readonly type: 'inc'; readonly key: string }
  /** Compare-and-swap: writes `value` if the key holds `expected`; null means the key is missing. */
  | { readonly type: 'cas'; readonly key: string; readonly expected: string | null; readonly value: string }
  /** Free text that's only displayed. It can be empty, and applying it does nothing. */
  | { readonly type: 'text'; readonly key: ''; readonly text: string }
  /** A read that bypasses the log; never part of an entry. */
  | { readonly type: 'read'; readonly key: string; readonly mode: ReadMode };

/**
 * How a read that bypasses the log is made safe, if at all.
 *
 * - readIndex: the leader confirms its leadership with a round of heartbeats (D§6.4). Consul: consistent.
 * - lease: no round needed while a majority has heard the leader recently; needs clocks (D§6.4.1). Like Consul: default.
 * - stale: any server answers from its applied state, however old. Consul: stale.
 */
export const READ_MODES = ['readIndex', 'lease', 'stale'] as const;

export type ReadMode = (typeof READ_MODES)[number];
