/** Checks linearizability by trying every order of the operations. Slow, but too simple to be wrong. */

import type { Operation } from '../../engine/cluster-model';
import type { ClientHistoryEvent } from '../../engine/invariants/client-history-checker';

export interface BruteForceOperation {
  readonly operation: Operation;
  readonly invoked: number;
  /** Infinity if the operation may take effect at any time after it's invoked, or never. */
  readonly returned: number;
  /** The expected answer, or undefined to accept any. */
  readonly answer: string | null | undefined;
}

export function operationsOfHistory(events: readonly ClientHistoryEvent[]): BruteForceOperation[] {
  const tried: BruteForceOperation[] = [];
  events.forEach((event, i) => {
    if (event.type === 'return') return;
    const end = events.findIndex(
      (other) => other.type === 'return' && other.client === event.client && other.serial === event.serial,
    );
    const last = events[end];
    const isAnswered = last?.type === 'return' && last.status === 'ok';
    tried.push({
      operation: event.operation,
      invoked: i,
      returned: isAnswered ? end : Number.POSITIVE_INFINITY,
      answer: isAnswered && last.type === 'return' ? last.value : undefined,
    });
  });
  return tried;
}

export function hasLinearization(
  operations: readonly BruteForceOperation[],
  values: Readonly<Record<string, string>> = {},
): boolean {
  if (operations.every(({ returned }) => returned === Number.POSITIVE_INFINITY)) return true;
  return operations.some((one, i) => {
    const others = operations.filter((_, k) => k !== i);
    if (others.some(({ returned }) => returned < one.invoked)) return false;
    const [answer, after] = executeOperation(one.operation, values);
    return (one.answer === undefined || one.answer === answer) && hasLinearization(others, after);
  });
}

/** Executes an operation. Returns its answer and the values afterward. */
export function executeOperation(
  operation: Operation,
  values: Readonly<Record<string, string>>,
): [string | null, Readonly<Record<string, string>>] {
  const { key } = operation;
  const present = values[key] ?? null;
  const write = (value: string): [string, Readonly<Record<string, string>>] => [value, { ...values, [key]: value }];
  switch (operation.type) {
    case 'get':
    case 'read':
    case 'text':
      return [present, values];
    case 'put':
      return write(operation.value);
    case 'append':
      return write((present ?? '') + operation.value);
    case 'inc':
      return /^(0|[1-9]\d*)$/.test(present ?? '0') ? write(String(Number(present ?? '0') + 1)) : [present, values];
    case 'cas':
      return present === operation.expected ? write(operation.value) : [present, values];
  }
}
