/**
 * Linearizability of the key-value store: every operation takes effect at one instant between its invocation and its
 * return. Keys are independent, so each one is checked separately. An operation without an answer may take effect at
 * any time after its invocation, or never.
 */
import type { Operation } from '../cluster-model';
import {
  type ClientOperation,
  KeyLinearizabilityChecker,
  type LinearizedOperation,
  type LinearizedOperationsListener,
  type NonLinearizableHistory,
  operationKey,
  type TransitionTime,
} from './key-linearizability-checker';
import type { RegisterValue } from './register-value-constraints';

/** An event of a history. Events are given in order of time. */
export type ClientHistoryEvent = TransitionTime & { readonly client: number; readonly serial: number } & (
    | { readonly type: 'invoke'; readonly operation: Operation }
    | { readonly type: 'return'; readonly status: 'ok' | 'fail' | 'unknown'; readonly value: RegisterValue }
  );

/** Checks a whole history. Returns each operation with its linearization point, or the first contradiction. */
export function checkLinearizability(events: readonly ClientHistoryEvent[]): {
  readonly operations: readonly LinearizedOperation[];
  readonly contradiction: NonLinearizableHistory | null;
} {
  const placed = new Map<string, LinearizedOperation>();
  const keep: LinearizedOperationsListener = (operation) => placed.set(operationKey(operation), operation);
  const checker = new ClientHistoryChecker(keep);
  let contradiction: NonLinearizableHistory | null = null;
  for (const event of events) {
    contradiction = checker.note(event);
    if (contradiction !== null) break;
  }
  checker.open().forEach(keep);
  return { operations: [...placed.values()].sort((a, b) => a.invoked.seq - b.invoked.seq), contradiction };
}

export class ClientHistoryChecker {
  private keys = new Map<string, KeyLinearizabilityChecker>();
  /** The keys whose histories are not shared with a copy. */
  private unsharedKeys = new Set<string>();
  private pending = new Map<string, ClientOperation>();
  private tick = 0;
  private begun = 0;
  private answered = 0;
  private readonly finished: LinearizedOperationsListener | null;

  constructor(finished: LinearizedOperationsListener | null = null) {
    this.finished = finished;
  }

  /** Adds an event. Returns the contradiction that it causes, or null. */
  note(event: ClientHistoryEvent): NonLinearizableHistory | null {
    return event.type === 'invoke' ? this.invoke(event) : this.return(event);
  }

  private invoke(event: ClientHistoryEvent & { type: 'invoke' }): null {
    const { client, serial, operation, at, seq } = event;
    const begun: ClientOperation = {
      client,
      serial,
      operation,
      invoked: { at, seq },
      returned: null,
      status: 'pending',
      answer: null,
    };
    // The writes in the logs that a run starts with belong to client 0, and are not counted.
    if (client !== 0) this.begun++;
    this.pending.set(operationKey(event), begun);
    this.history(operation.key).invoke(begun, this.tick++);
    return null;
  }

  private return(event: ClientHistoryEvent & { type: 'return' }): NonLinearizableHistory | null {
    const begun = this.pending.get(operationKey(event));
    if (begun === undefined) return null;
    this.pending.delete(operationKey(event));
    const { value, at, seq } = event;
    // A put does not depend on the key's current value, so its failure says nothing about that value.
    const isRefused = event.status === 'fail' && begun.operation.type === 'put';
    const status = event.status === 'unknown' || isRefused ? 'unknown' : 'ok';
    if (event.status !== 'unknown' && event.client !== 0) this.answered++;
    const { key } = begun.operation;
    const history = this.history(key);
    const asked = event.status === 'fail' ? failedTo(begun.operation) : { operation: begun.operation };
    const ended: ClientOperation = { ...begun, ...asked, returned: { at, seq }, status, answer: value };
    return history.return(ended, this.tick++, this.finished) ? null : history.contradiction;
  }

  /** How many operations have started, and how many have been answered. */
  count(): { begun: number; answered: number } {
    return { begun: this.begun, answered: this.answered };
  }

  /** The keys whose operations had too many possible orders to check them all. */
  abandonedKeys(): string[] {
    return [...this.keys].flatMap(([key, { hasGivenUp }]) => (hasGivenUp ? key : []));
  }

  /** The operations whose order isn't final, with their current linearization points, in order of invocation. */
  open(): LinearizedOperation[] {
    const all = [...this.keys.values()].flatMap((history) => history.open());
    return all.sort((a, b) => a.invoked.seq - b.invoked.seq);
  }

  /** An independent copy. `finished` receives the operations that become final in the copy. */
  clone(finished?: LinearizedOperationsListener): ClientHistoryChecker {
    const copy = new ClientHistoryChecker(finished);
    copy.keys = new Map(this.keys);
    copy.pending = new Map(this.pending);
    copy.tick = this.tick;
    copy.begun = this.begun;
    copy.answered = this.answered;
    this.unsharedKeys = new Set();
    return copy;
  }

  /** Returns a key's history, copying it first if it's shared with a clone. */
  private history(key: string): KeyLinearizabilityChecker {
    let history = this.keys.get(key);
    if (history !== undefined && this.unsharedKeys.has(key)) return history;
    history = history?.clone() ?? new KeyLinearizabilityChecker();
    this.keys.set(key, history);
    this.unsharedKeys.add(key);
    return history;
  }
}

const failedTo = (failed: Operation) => ({ operation: { type: 'get', key: failed.key } as const, failed });
