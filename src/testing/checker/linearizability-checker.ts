/**
 * Linearizability of a key-value store, checked for each key with Wing and Gong's search: it looks for an order that
 * respects real time and explains every answer, and never tries the same state twice.
 */
import { intField, type JsonLine, stringField, type TraceViolation } from './trace-line-fields';

interface TracedOperation {
  readonly line: number;
  readonly f: string;
  /**
   * The value written, the amount of an inc, or the value that a cas expects. For a cas, null stands for a missing key.
   */
  readonly value: string | null;
  /** The new value of a cas. */
  readonly other: string;
  readonly invoked: number;
  /**
   * When the operation returned, or Infinity if its outcome is unknown, so that it may take effect at any time or
   * never.
   */
  returned: number;
  /** The value returned to the client, or undefined if there's nothing to check. */
  answer: string | null | undefined;
  /** Whether the client was told that the operation failed. */
  failed: boolean;
}

/** Return time of an operation without an answer. */
const UNKNOWN = Number.POSITIVE_INFINITY;

export class TraceLinearizabilityChecker {
  private readonly operations = new Map<string, TracedOperation & { key: string }>();
  private clock = 0;
  private readonly maxStepsPerKey: number;

  constructor(maxStepsPerKey = 2_000_000) {
    this.maxStepsPerKey = maxStepsPerKey;
  }

  invoke(number: number, line: JsonLine): TraceViolation | null {
    const name = `${stringField(line, 'client')} ${intField(line, 'op')}`;
    if (this.operations.has(name)) return { line: number, rule: 'format', text: `operation ${name} is invoked twice` };
    this.operations.set(name, {
      line: number,
      key: stringField(line, 'key'),
      f: stringField(line, 'f'),
      value: textOf(line.value),
      other: String(line.value2 ?? ''),
      invoked: this.clock++,
      returned: UNKNOWN,
      answer: undefined,
      failed: false,
    });
    return null;
  }

  return(number: number, line: JsonLine): TraceViolation | null {
    const name = `${stringField(line, 'client')} ${intField(line, 'op')}`;
    const operation = this.operations.get(name);
    if (operation === undefined || operation.returned < UNKNOWN) {
      return { line: number, rule: 'format', text: `operation ${name} returns and is not under way` };
    }
    operation.failed = line.status === 'fail';
    if (line.status !== 'ok' && line.status !== 'fail') return null;
    operation.returned = this.clock++;
    if (line.value !== undefined) operation.answer = textOf(line.value);
    return null;
  }

  check(): TraceViolation[] {
    const byKey = new Map<string, TracedOperation[]>();
    for (const operation of this.operations.values()) {
      if (isRelevant(operation)) byKey.set(operation.key, [...(byKey.get(operation.key) ?? []), operation]);
    }
    return [...byKey].flatMap(([key, operations]) => {
      const stuck = findOrder(relevant(operations), this.maxStepsPerKey);
      if (stuck === null) return [];
      const text = `no order of the operations on ${key} explains the answers up to this one`;
      return [{ line: stuck.line, rule: 'linearizability', text } as const];
    });
  }
}

const textOf = (value: unknown): string | null => (value === null || value === undefined ? null : String(value));

/**
 * Whether an operation constrains the order. A failed one changed nothing, but a failed cas or inc still read the
 * value.
 */
function isRelevant({ failed, f, answer }: TracedOperation): boolean {
  return !failed || (answer !== undefined && (f === 'cas' || f === 'inc'));
}

/** Drops operations with unknown outcome that cannot explain any answer. */
function relevant(operations: readonly TracedOperation[]): TracedOperation[] {
  const counts = operations.some(({ f }) => f === 'inc');
  const seen = operations
    .flatMap(({ answer, f, value, returned }) => [answer, f === 'cas' && returned < UNKNOWN ? value : null])
    .filter((text) => typeof text === 'string');
  return operations
    .filter(({ returned, f, value, other }) => {
      if (returned < UNKNOWN || counts) return true;
      const written = (f === 'cas' ? other : value) ?? '';
      return f !== 'get' && seen.some((text) => text.includes(written));
    })
    .sort((a, b) => a.invoked - b.invoked);
}

interface SearchStep {
  /** All operations below this index are placed. */
  readonly low: number;
  /** Operations from `low` on that are placed too. */
  readonly ahead: readonly number[];
  readonly value: string | null;
}

/**
 * Searches for a valid order. Returns the furthest operation at which the attempts got stuck, or null if there's a
 * valid order. Throws after `maxSteps` steps, so that an unchecked history can't pass as a valid one.
 */
function findOrder(operations: readonly TracedOperation[], maxSteps: number): TracedOperation | null {
  const tried = new Set<string>();
  const open: SearchStep[] = [{ low: 0, ahead: [], value: null }];
  let furthest = 0;
  for (let steps = 0; steps < maxSteps; steps++) {
    const step = open.pop();
    if (step === undefined) return operations[furthest] ?? null;
    const { low, ahead } = step;
    furthest = Math.max(furthest, low);
    if (isDone(operations, step)) return null;
    const next = candidates(operations, step);
    // The last one pushed is tried first, so operations that return early come first and unknown outcomes come last.
    next.sort((a, b) => operations[b].returned - operations[a].returned);
    for (const i of next) {
      const value = outcome(operations[i], step.value);
      if (value === undefined) continue;
      const following = advance(low, [...ahead, i], value, operations.length);
      const name = `${following.low} ${following.ahead.join()} ${value}`;
      if (tried.has(name)) continue;
      tried.add(name);
      open.push(following);
    }
  }
  throw new Error(`The search for a linearizable order gave up after ${maxSteps} steps.`);
}

const isDone = (operations: readonly TracedOperation[], { low, ahead }: SearchStep): boolean =>
  operations.every(({ returned }, i) => i < low || ahead.includes(i) || returned === UNKNOWN);

/** Operations that may come next: none of the remaining ones returned before they were invoked. */
function candidates(operations: readonly TracedOperation[], { low, ahead }: SearchStep): number[] {
  let earliest = UNKNOWN;
  const found: number[] = [];
  for (let i = low; i < operations.length && operations[i].invoked < earliest; i++) {
    if (ahead.includes(i)) continue;
    found.push(i);
    earliest = Math.min(earliest, operations[i].returned);
  }
  return found.filter((i) => operations[i].invoked < earliest);
}

/** The value after the operation, or undefined if the answer contradicts it. */
function outcome(operation: TracedOperation, present: string | null): string | null | undefined {
  const { f, answer, failed } = operation;
  const next = failed ? present : afterwards(operation, present);
  if (f === 'cas' && failed === (present === operation.value) && operation.returned < UNKNOWN) return undefined;
  const told = f === 'get' || f === 'inc' || f === 'cas';
  return told && answer !== undefined && answer !== next ? undefined : next;
}

function afterwards({ f, value, other }: TracedOperation, present: string | null): string | null | undefined {
  switch (f) {
    case 'get':
      return present;
    case 'put':
      return value;
    case 'append':
      return (present ?? '') + (value ?? '');
    case 'inc':
      return String(Number(present ?? 0) + Number(value || 1));
    case 'cas':
      return present === value ? other : present;
    default:
      return undefined;
  }
}

function advance(low: number, ahead: readonly number[], value: string | null, count: number): SearchStep {
  let next = low;
  while (next < count && ahead.includes(next)) next++;
  const rest = ahead.filter((i) => i >= next).sort((a, b) => a - b);
  return { low: next, ahead: rest, value };
}
