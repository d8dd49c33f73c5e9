/** A server as the trace shows it: its state, its disk, its current input and the messages delivered to it. */
import type { JsonLine } from './trace-line-fields';
import type { TracedLog } from './traced-log-tree';
import { durableStateOf, emptyTracedState, type TracedDurableState, type TracedState } from './traced-state';

/** An input. Everything the server does until the next input belongs to it. */
export interface TracedInput {
  readonly kind: 'timeout' | 'tick' | 'clientRequest' | 'recv' | 'restart';
  /** The message of a `recv` line. */
  readonly message: JsonLine | null;
  /** The command of a `clientRequest` line. */
  readonly cmd: string | null;
  /** When it arrived, in milliseconds. */
  readonly time: number;
  /** The state at that time. */
  readonly before: TracedState;
  /** Whether the message has been answered. */
  answered: boolean;
}

export interface TracedServer {
  readonly id: string;
  alive: boolean;
  state: TracedState;
  durable: TracedDurableState;
  input: TracedInput | null;
  /** Last index applied to the state machine, by an `apply` line or by a snapshot. */
  applied: number;
  /** The candidate that the server voted for in each term, once that vote is on disk or another server may know it. */
  readonly promised: Map<number, string>;
  memory: ServerMemory;
}

/** What a server knows from messages and its own past. Lost in a crash. */
interface ServerMemory {
  /** Servers whose vote for the current term was delivered. */
  granted: Set<string>;
  /** Servers whose pre-vote in the current term was delivered. */
  readonly preGranted: Set<string>;
  /** The highest index that each server has acknowledged to this leader in the current term. */
  acknowledged: Map<string, number>;
  /** When each server last responded to this leader in the current term, and the latest round that it answered. */
  answered: Map<string, LastResponse>;
  /** When this leader's latest round of heartbeats started. */
  round: number;
  /** When the server last heard from a leader, and in which term. */
  heard: { readonly time: number; readonly term: number } | null;
  /**
   * When the process started, or -Infinity if that was before the trace. The server may have heard from a leader just
   * before then, so it's allowed to ignore vote requests for a while.
   */
  readonly since: number;
  /** When the server was last elected. */
  elected: number;
  /**
   * The latest term in which the server became a candidate because its leader sent TimeoutNow, or -1 if there's none.
   */
  timeoutNowTerm: number;
}

interface LastResponse {
  /** When the last response arrived. */
  readonly heard: number;
  /** The start of the latest round of heartbeats that the server answered. */
  readonly round: number;
}

export function freshVolatileState(since: number): ServerMemory {
  return {
    granted: new Set(),
    preGranted: new Set(),
    acknowledged: new Map(),
    answered: new Map(),
    round: Number.NEGATIVE_INFINITY,
    heard: null,
    since,
    elected: Number.NEGATIVE_INFINITY,
    timeoutNowTerm: -1,
  };
}

/**
 * Forgets the current term's votes, acknowledgments, and responses. Pre-votes are kept, because they justify the
 * election in the next term.
 */
export function resetPerTermMemory(memory: ServerMemory): void {
  memory.granted = new Set();
  memory.acknowledged = new Map();
  memory.answered = new Map();
}

export function newTracedServer(id: string, log: TracedLog): TracedServer {
  const state = emptyTracedState(log);
  return {
    id,
    alive: true,
    state,
    durable: durableStateOf(state),
    input: null,
    applied: 0,
    promised: new Map(),
    memory: freshVolatileState(Number.NEGATIVE_INFINITY),
  };
}
