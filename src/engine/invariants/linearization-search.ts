/**
 * Searches for orders of the operations on one key that respect real time and explain every answer, using Wing and
 * Gong's algorithm with Lowe's memoization. Operations without an answer are used only if an answer requires them: they
 * may take effect late or never.
 */
import type { Operation } from '../cluster-model';
import {
  ANY_REGISTER_VALUE,
  possibleValuesBeforeOperation,
  type RegisterValueOrAny,
  type ValueConstraint,
} from './register-value-constraints';

/** An operation that received an answer. */
export interface AnsweredOperation {
  readonly proof: ValueConstraint;
  /** Positions in the order of all invocations and returns. */
  readonly invoked: number;
  readonly returned: number;
}

/** Operations without an answer that have the same effect, so it does not matter which of them took effect. */
export interface UnansweredOperations {
  readonly operation: Operation;
  /** When each was invoked, as a position in the order of all invocations and returns. The list is ascending. */
  readonly invoked: readonly number[];
  /** Whether there are too many to count, in which case the search may use any number of them. */
  readonly endless: boolean;
}

export interface LinearizationStart {
  readonly value: RegisterValueOrAny;
  /** For each group of unanswered operations, how many have taken effect. */
  readonly used: readonly number[];
}

/** A step of an order: the `i`-th answered operation, or one more of the `i`-th group of unanswered ones. */
type OrderStep = { readonly type: 'answered' | 'doubt'; readonly i: number };

export interface LinearizationEnd extends LinearizationStart {
  /** The index in `starts` of the state that this order begins from. */
  readonly start: number;
  readonly steps: readonly OrderStep[];
}

export type LinearizationResult =
  /** The orders with distinct results, or just the first unless `all` was set. Empty if there's no valid order. */
  | { readonly type: 'done'; readonly ends: readonly LinearizationEnd[] }
  /** There were too many orders to try. */
  | { readonly type: 'tooMany' };

interface SearchNode extends LinearizationStart {
  /** The answered operations placed so far are those below index `low`, plus those in the sorted list `ahead`. */
  readonly low: number;
  readonly ahead: readonly number[];
  readonly start: number;
  readonly steps: readonly OrderStep[];
  readonly before: SearchNode | null;
}

/** The search's limits on how many orders it tries, and on how many chains of unanswered operations it looks for. */
const NODES_MAX = 4000;
const CHAINS_MAX = 8000;

/** The input of a search and its remaining budget. */
interface SearchInput {
  readonly answered: readonly AnsweredOperation[];
  readonly doubts: readonly UnansweredOperations[];
  chainsLeft: number;
}

/**
 * Tries the orders that use the fewest unanswered operations (`doubts`) first, so that a result is never reached again
 * with more of them.
 *
 * @param answered the answered operations, in order of invocation
 */
export function findLinearizations(
  answered: readonly AnsweredOperation[],
  doubts: readonly UnansweredOperations[],
  starts: readonly LinearizationStart[],
  all: boolean,
): LinearizationResult {
  const problem: SearchInput = { answered, doubts, chainsLeft: CHAINS_MAX };
  const tried = new Map<string, (readonly number[])[]>();
  const ends: LinearizationEnd[] = [];
  const open = new OpenNodes();
  for (let i = starts.length - 1; i >= 0; i--) {
    open.add({ ...starts[i], low: 0, ahead: [], start: i, steps: [], before: null });
  }
  for (let count = 0; count < NODES_MAX; count++) {
    const node = open.next();
    if (node === null) return { type: 'done', ends };
    if (!isNew(tried, node)) continue;
    if (node.low < answered.length) {
      follow(problem, node, open);
      if (problem.chainsLeft < 0) return { type: 'tooMany' };
    } else {
      ends.push({ value: node.value, used: node.used, start: node.start, steps: stepsTo(node) });
      if (!all) return { type: 'done', ends };
    }
  }
  return { type: 'tooMany' };
}

/**
 * The nodes left to expand. Those that use the fewest unanswered operations come first, and among those, the newest.
 */
class OpenNodes {
  private readonly byDoubts: SearchNode[][] = [];
  private lowest = 0;

  add(node: SearchNode): void {
    let sum = 0;
    for (const count of node.used) sum += count;
    while (this.byDoubts.length <= sum) this.byDoubts.push([]);
    this.byDoubts[sum].push(node);
    this.lowest = Math.min(this.lowest, sum);
  }

  next(): SearchNode | null {
    while (this.lowest < this.byDoubts.length && this.byDoubts[this.lowest].length === 0) this.lowest++;
    return this.byDoubts[this.lowest]?.pop() ?? null;
  }
}

/**
 * Whether no earlier node was at least as good, with the same operations placed, the same value, and no more unanswered
 * operations used from any group.
 */
function isNew(tried: Map<string, (readonly number[])[]>, node: SearchNode): boolean {
  const name = nameOf(node);
  const before = tried.get(name);
  if (before === undefined) {
    tried.set(name, [node.used]);
    return true;
  }
  if (before.some((used) => isWithin(used, node.used))) return false;
  before.push(node.used);
  return true;
}

function isWithin(one: readonly number[], other: readonly number[]): boolean {
  for (let d = 0; d < one.length; d++) if (one[d] > other[d]) return false;
  return true;
}

/** Adds the possible next operations to the open nodes. The one that returned first is tried next. */
function follow(problem: SearchInput, node: SearchNode, open: OpenNodes): void {
  const { answered } = problem;
  const next: number[] = [];
  let earliest = Number.POSITIVE_INFINITY;
  for (let i = node.low; i < answered.length && answered[i].invoked < earliest; i++) {
    if (node.ahead.includes(i)) continue;
    next.push(i);
    earliest = Math.min(earliest, answered[i].returned);
  }
  next.sort((a, b) => answered[b].returned - answered[a].returned);
  for (const i of next) {
    if (answered[i].invoked > earliest) continue;
    for (const found of answered[i].proof.found) {
      for (const chain of chainsTo(problem, found, node.value, node.used, earliest))
        open.add(place(node, i, answered, chain));
    }
  }
}

interface DoubtChain {
  /** The indexes of the unanswered operations' groups, in the order in which they take effect. */
  readonly doubts: readonly number[];
  readonly used: readonly number[];
}

/**
 * Finds the sequences of unanswered operations, invoked earlier than `before`, that change `value` into `target`. If
 * the values already match, the only sequence is the empty one.
 */
function chainsTo(
  problem: SearchInput,
  target: RegisterValueOrAny,
  value: RegisterValueOrAny,
  used: readonly number[],
  before: number,
): readonly DoubtChain[] {
  if (target === ANY_REGISTER_VALUE || value === ANY_REGISTER_VALUE || target === value) return [{ doubts: [], used }];
  if (--problem.chainsLeft < 0) return [];
  const chains: DoubtChain[] = [];
  for (let d = 0; d < problem.doubts.length; d++) {
    const { operation, invoked, endless } = problem.doubts[d];
    if (!endless && !(invoked[used[d]] < before)) continue;
    for (const earlier of possibleValuesBeforeOperation(operation, target)) {
      if (earlier === target) continue;
      const rest = endless ? used : used.with(d, used[d] + 1);
      for (const chain of chainsTo(problem, earlier, value, rest, before)) {
        chains.push({ doubts: [...chain.doubts, d], used: chain.used });
      }
    }
  }
  return chains;
}

function place(node: SearchNode, i: number, answered: readonly AnsweredOperation[], chain: DoubtChain): SearchNode {
  let { low } = node;
  let ahead = node.ahead;
  if (i !== low) {
    ahead = [...ahead, i].sort((a, b) => a - b);
  } else {
    low++;
    while (low < answered.length && ahead[0] === low) {
      ahead = ahead.slice(1);
      low++;
    }
  }
  const steps: OrderStep[] = [
    ...chain.doubts.map((d): OrderStep => ({ type: 'doubt', i: d })),
    { type: 'answered', i },
  ];
  return { low, ahead, value: answered[i].proof.left, used: chain.used, start: node.start, steps, before: node };
}

function nameOf({ low, ahead, value }: SearchNode): string {
  const kind = value === ANY_REGISTER_VALUE ? '*' : value === null ? '-' : `=${value}`;
  return `${low} ${ahead.join()} ${kind}`;
}

function stepsTo(end: SearchNode): OrderStep[] {
  const parts: (readonly OrderStep[])[] = [];
  for (let node: SearchNode | null = end; node !== null; node = node.before) parts.push(node.steps);
  return parts.reverse().flat();
}
