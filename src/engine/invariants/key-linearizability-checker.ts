/**
 * Checks the history of one key as it grows. The history is split into stretches at the moments when no operation is in
 * progress. From earlier stretches, only the key's possible values and the writes with unknown outcomes are carried
 * over. If a stretch has too many possible orders, the key's past is forgotten, which may miss a violation but never
 * reports a false one.
 */
import type { Operation } from '../cluster-model';
import type { Microseconds, TransitionNumber } from '../sim';
import {
  type AnsweredOperation,
  findLinearizations,
  type LinearizationEnd,
  type LinearizationResult,
  type LinearizationStart,
  type UnansweredOperations,
} from './linearization-search';
import {
  ANY_REGISTER_VALUE,
  isWriteOperation,
  operationEffectKey,
  type RegisterValue,
  type RegisterValueOrAny,
  valueConstraintOf,
} from './register-value-constraints';

/** A valid order of the current stretch's operations. */
interface Path {
  readonly start: number;
  readonly value: RegisterValueOrAny;
  readonly placed: readonly string[];
  /** The effects (`operationEffectKey`) of the unanswered writes that take effect in this order. */
  readonly doubted: ReadonlySet<string>;
}

/** The orders of earlier stretches that led to one possible start of the current stretch, newest first. */
interface EarlierOrders {
  readonly placed: readonly LinearizedOperation[];
  readonly before: EarlierOrders | null;
}

/** Receives operations whose place in the order is final. */
export type LinearizedOperationsListener = (placed: LinearizedOperation) => void;

/** How a stretch started and what happened in it. Kept for a while to explain a later contradiction. */
interface StretchRecord {
  readonly starts: readonly LinearizationStart[];
  readonly carried: readonly IndeterminateWrites[];
  readonly stretch: readonly TrackedOperation[];
}

/** A stretch with more operations than this is forgotten, and any current value of the key is accepted. */
const STRETCH_MAX = 2000;
const STARTS_MAX = 200;
const LINKS_MAX = 20;
const PAST_MAX = 12;

export class KeyLinearizabilityChecker {
  private starts: readonly LinearizationStart[] = [{ value: null, used: [] }];
  private links: readonly (EarlierOrders | null)[] = [null];
  private carried: readonly IndeterminateWrites[] = [];
  private stretch: readonly TrackedOperation[] = [];
  private past: readonly StretchRecord[] = [];
  private live = 0;
  private path: Path | null = null;
  /** Operations that were in progress when a stretch was dropped. Their answers are not checked. */
  private uncheckedOperations: ReadonlySet<string> = new Set();
  /** The end of the previous stretch. */
  private since: Microseconds = 0;
  contradiction: NonLinearizableHistory | null = null;
  /** Whether part of the history was forgotten, so that finding no contradiction proves nothing. */
  hasGivenUp = false;

  clone(): KeyLinearizabilityChecker {
    return Object.assign(new KeyLinearizabilityChecker(), this);
  }

  invoke(operation: ClientOperation, tick: number): void {
    if (this.contradiction !== null) return;
    this.stretch = [...this.stretch, { operation, invoked: tick, returned: Number.POSITIVE_INFINITY }];
    this.live++;
  }

  /** Records that an operation ended. Returns false if that causes the key's first contradiction. */
  return(ended: ClientOperation, tick: number, finished: LinearizedOperationsListener | null): boolean {
    if (this.contradiction !== null) return true;
    const i = this.stretch.findLastIndex(({ operation }) => operationKey(operation) === operationKey(ended));
    if (i < 0) return true;
    const isProof = ended.status === 'ok' && !this.uncheckedOperations.has(operationKey(ended));
    const operation: ClientOperation = isProof ? ended : { ...ended, status: 'unknown' };
    const returned = isProof ? tick : Number.POSITIVE_INFINITY;
    this.stretch = this.stretch.with(i, { operation, invoked: this.stretch[i].invoked, returned });
    this.live--;
    if (isProof && !this.follows(operation) && !this.findPath(operation)) return false;
    if (!isProof && ended.failed !== undefined && !this.isLinearizableWithout(ended.failed)) return false;
    if (this.live === 0) this.cut(ended.returned?.at ?? 0, finished);
    else if (this.stretch.length > STRETCH_MAX) this.forget(finished);
    return true;
  }

  /** The operations of the current stretch, and earlier ones whose order is not final, with their points. */
  open(): LinearizedOperation[] {
    const earlier = ordersIn(this.links[this.path?.start ?? 0] ?? null);
    return [...earlier.flat(), ...this.place(this.path?.placed ?? [], this.doubts())];
  }

  /** Tries to append the operation to the order found so far, and returns whether it fits. */
  private follows({ operation, answer, ...name }: ClientOperation): boolean {
    const path = this.path ?? { start: 0, value: this.starts[0].value, placed: [], doubted: new Set<string>() };
    const { found, left } = valueConstraintOf(operation, answer);
    const fits =
      path.value === ANY_REGISTER_VALUE
        ? found.length > 0
        : found.includes(path.value) || found.includes(ANY_REGISTER_VALUE);
    if (!fits || path.doubted.has(operationEffectKey(operation))) return false;
    this.path = { ...path, value: left, placed: [...path.placed, operationKey(name)] };
    return true;
  }

  /**
   * Whether a valid order remains once a write is known to have had no effect. If not, the operation that saw it is
   * blamed.
   */
  private isLinearizableWithout(refused: Operation): boolean {
    if (!this.path?.doubted.has(operationEffectKey(refused))) return true;
    const answered = settledOf(this.stretch).map(({ operation }) => operation);
    const saw = answered.findLast(({ answer }) => refused.type === 'put' && answer === refused.value);
    return this.findPath(saw ?? answered[answered.length - 1]);
  }

  /** Searches for an order for the whole stretch, including the answer that `newest` just received. */
  private findPath(newest: ClientOperation): boolean {
    const doubts = this.doubts();
    const search = this.search(doubts, false);
    if (search.type === 'tooMany') {
      this.forget(null);
      return true;
    }
    const [end] = search.ends;
    if (end === undefined) this.contradiction = this.explain(newest);
    else this.path = this.pathOf(end, doubts);
    return end !== undefined;
  }

  private search(doubts: readonly IndeterminateWrites[], all: boolean): LinearizationResult {
    return findLinearizations(answeredOf(settledOf(this.stretch), doubts), doubts, startsFor(this.starts, doubts), all);
  }

  /**
   * The unanswered writes, here called doubts. Those of earlier stretches come first and keep their positions, because
   * `starts` refers to them by position.
   */
  private doubts(): IndeterminateWrites[] {
    return doubtsOf(this.carried, this.stretch);
  }

  private pathOf(end: LinearizationEnd, doubts: readonly IndeterminateWrites[]): Path {
    const settled = settledOf(this.stretch);
    const used = [...startsFor(this.starts, doubts)[end.start].used];
    const doubted = new Set<string>();
    const placed = end.steps.flatMap(({ type, i }) => {
      if (type === 'answered') return [operationKey(settled[i].operation)];
      doubted.add(doubts[i].name);
      const member = doubts[i].members[used[i]++];
      return member === undefined ? [] : [operationKey(member.operation)];
    });
    return { start: end.start, value: end.value, placed, doubted };
  }

  /** The stretch's operations and unanswered writes, with their linearization points in the order `placed`. */
  private place(placed: readonly string[], doubts: readonly IndeterminateWrites[]): LinearizedOperation[] {
    const all = [...doubts.flatMap(({ members }) => members), ...this.stretch].map(({ operation }) => operation);
    const byName = new Map(all.map((operation) => [operationKey(operation), operation]));
    const order = placed.flatMap((name) => byName.get(name) ?? []);
    const points = pointsOf(order, this.since);
    const pointOf = new Map(order.map((operation, i) => [operationKey(operation), points[i]]));
    const shown = new Set([...this.stretch.map(({ operation }) => operationKey(operation)), ...placed]);
    return [...shown].flatMap((name) => {
      const operation = byName.get(name);
      return operation === undefined ? [] : [{ ...operation, point: pointOf.get(name) ?? null }];
    });
  }

  /** Ends the stretch: no operation is in progress, so only the possible values matter from now on. */
  private cut(at: Microseconds, finished: LinearizedOperationsListener | null): void {
    if (this.isAlone() && finished === null) {
      this.past = [...this.past.slice(1 - PAST_MAX), this.present()];
      this.starts = [{ value: this.path?.value ?? null, used: this.starts[0].used }];
      this.begin(at, []);
      return;
    }
    const doubts = this.doubts();
    const search = this.search(doubts, true);
    if (search.type === 'tooMany' || search.ends.length > STARTS_MAX) {
      this.forget(finished);
      return;
    }
    const { ends } = search;
    if (finished !== null) this.settle(ends, doubts, finished);
    this.past = [...this.past.slice(1 - PAST_MAX), this.present()];
    const spent = doubts.map((_, d) => Math.min(...ends.map(({ used }) => used[d])));
    const isKept = doubts.map(({ members, endless }, d) => endless || members.length > spent[d]);
    this.carried = doubts
      .map((doubt, d) => carryOver({ ...doubt, members: doubt.members.slice(spent[d]) }))
      .filter((_, d) => isKept[d]);
    this.starts = ends.map(({ value, used }) => ({
      value,
      used: used.map((count, d) => count - spent[d]).filter((_, d) => isKept[d]),
    }));
    this.begin(at, []);
  }

  /**
   * Whether the stretch is a single answered operation with only one possible starting state, which is the usual case.
   */
  private isAlone(): boolean {
    const { stretch, starts, path } = this;
    return stretch.length === 1 && starts.length === 1 && path !== null && path.doubted.size === 0;
  }

  /**
   * Keeps one order for each possible end of the stretch. Reports the operations of the first order as final once it is
   * the only one, or too many stretches are undecided.
   */
  private settle(
    ends: readonly LinearizationEnd[],
    doubts: readonly IndeterminateWrites[],
    finished: LinearizedOperationsListener,
  ): void {
    const links = ends.map((end): EarlierOrders => {
      const { placed } = this.pathOf(end, doubts);
      return { placed: this.place(placed, doubts), before: this.links[end.start] ?? null };
    });
    this.links = links;
    const orders = ordersIn(links[0]);
    if (links.length > 1 && orders.length <= LINKS_MAX) return;
    for (const placed of orders.flat()) finished(placed);
    this.links = ends.map(() => null);
  }

  /**
   * Forgets the key's possible values and its past stretches, but keeps its unanswered writes. This may miss a
   * violation, but never reports a false one.
   */
  private forget(finished: LinearizedOperationsListener | null): void {
    const isPending = ({ operation }: TrackedOperation) => operation.status === 'pending';
    if (finished !== null) for (const placed of this.open()) if (placed.status !== 'pending') finished(placed);
    this.carried = doubtsOf(
      this.carried,
      this.stretch.filter((one) => !isPending(one)),
    ).map(carryOver);
    this.starts = [{ value: ANY_REGISTER_VALUE, used: [] }];
    this.hasGivenUp = true;
    this.links = [null];
    this.past = [];
    const pending = this.stretch.filter(isPending);
    this.uncheckedOperations = new Set(pending.map(({ operation }) => operationKey(operation)));
    this.begin(this.since, pending);
  }

  private begin(since: Microseconds, stretch: readonly TrackedOperation[]): void {
    this.since = since;
    this.stretch = stretch;
    this.path = null;
    if (stretch.length === 0) this.uncheckedOperations = new Set();
  }

  private present(): StretchRecord {
    const { starts, carried, stretch } = this;
    return { starts, carried, stretch };
  }

  /** Goes back only as far as necessary to find operations that contradict the newest one. */
  private explain(newest: ClientOperation): NonLinearizableHistory {
    let here = this.present();
    for (let back = this.past.length; ; back--) {
      const against = contradicted(here, newest);
      if (against.length > 0 || back === 0) {
        return { operation: newest, against, from: here.stretch[0].operation.invoked };
      }
      const earlier = this.past[back - 1];
      here = { ...earlier, stretch: [...earlier.stretch, ...here.stretch] };
    }
  }
}

/** A minimal set of operations that, together with the newest one, can't be put in a valid order. */
function contradicted({ starts, carried, stretch }: StretchRecord, newest: ClientOperation): ClientOperation[] {
  const settled = settledOf(stretch);
  const writes = settled.filter(({ operation }) => isWriteOperation(operation.operation));
  // A write that is left out counts as unanswered, so the list needs an entry for its effect.
  const none = doubtsOf(carried, stretch);
  const doubts = writes.reduce((all, { operation }) => withDoubt(all, operation.operation, []), none);
  const culprit = settled.findIndex(({ operation }) => operation === newest);
  const against = smallestContradiction(answeredOf(settled, doubts), doubts, startsFor(starts, doubts), culprit);
  return against.map((i) => settled[i].operation);
}

function settledOf(stretch: readonly TrackedOperation[]): TrackedOperation[] {
  return stretch.filter(({ operation }) => operation.status === 'ok');
}

function answeredOf(settled: readonly TrackedOperation[], doubts: readonly IndeterminateWrites[]): Removable[] {
  const index = new Map(doubts.map(({ name }, d) => [name, d]));
  return settled.map(({ operation: { operation, answer }, invoked, returned }) => {
    const doubt = isWriteOperation(operation) ? (index.get(operationEffectKey(operation)) ?? null) : null;
    return { proof: valueConstraintOf(operation, answer), invoked, returned, doubt };
  });
}

function startsFor(
  starts: readonly LinearizationStart[],
  doubts: readonly IndeterminateWrites[],
): LinearizationStart[] {
  return starts.map(({ value, used }) => ({ value, used: doubts.map((_, d) => used[d] ?? 0) }));
}

/** The order of each earlier stretch, oldest first. */
function ordersIn(last: EarlierOrders | null): (readonly LinearizedOperation[])[] {
  const orders: (readonly LinearizedOperation[])[] = [];
  for (let link = last; link !== null; link = link.before) orders.push(link.placed);
  return orders.reverse();
}

/**
 * Assigns each operation of an order a linearization point between its invocation and its return, and not before
 * `since`. Operations that share an interval are spread evenly over it.
 */
function pointsOf(order: readonly ClientOperation[], since: Microseconds): Microseconds[] {
  const ends = latest(order);
  let before = since;
  return order.map(({ invoked }, i) => {
    const start = Math.max(before, invoked.at);
    const end = Number.isFinite(ends[i]) ? ends[i] : start;
    let sharing = 1;
    while (i + sharing < order.length && order[i + sharing].invoked.at <= start) sharing++;
    before = Math.max(start, Math.round(start + (end - start) / (sharing + 1)));
    return before;
  });
}

/** The latest possible point for each operation, which is when it or any later operation in the order first returns. */
function latest(order: readonly ClientOperation[]): number[] {
  const ends = new Array<number>(order.length);
  let end = Number.POSITIVE_INFINITY;
  for (let i = order.length - 1; i >= 0; i--) {
    const { returned, status } = order[i];
    if (status === 'ok' && returned !== null) end = Math.min(end, returned.at);
    ends[i] = end;
  }
  return ends;
}

/** An operation with its positions in the order of all invocations and returns. */
interface TrackedOperation {
  readonly operation: ClientOperation;
  readonly invoked: number;
  /** Infinity if the operation has no answer. */
  readonly returned: number;
}

/**
 * Unanswered writes with the same effect. Each may take effect at any time after its invocation, or never, and it
 * doesn't matter which of them did.
 */
interface IndeterminateWrites extends UnansweredOperations {
  readonly name: string;
  readonly members: readonly TrackedOperation[];
}

/**
 * How many identical unanswered writes to track, which keeps the search short. A larger group is marked `endless`, and
 * the search may use any number of its writes.
 */
const MEMBERS_MAX = 8;

/** Adds a stretch's unanswered writes after the earlier ones, which keep their positions. */
function doubtsOf(before: readonly IndeterminateWrites[], stretch: readonly TrackedOperation[]): IndeterminateWrites[] {
  let doubts = before.slice();
  for (const one of stretch) {
    const { operation, status } = one.operation;
    if (status !== 'ok' && isWriteOperation(operation)) doubts = withDoubt(doubts, operation, [one]);
  }
  return doubts;
}

function withDoubt(
  doubts: readonly IndeterminateWrites[],
  operation: Operation,
  more: readonly TrackedOperation[],
): IndeterminateWrites[] {
  const name = operationEffectKey(operation);
  const i = doubts.findIndex((doubt) => doubt.name === name);
  const known = i < 0 ? { name, operation, members: [], endless: false } : doubts[i];
  const joined = counted({ ...known, members: [...known.members, ...more] });
  return i < 0 ? [...doubts, joined] : doubts.with(i, joined);
}

/** Carries unanswered writes over to the next stretch, where they may take effect from the very start. */
function carryOver({ members, ...doubt }: Omit<IndeterminateWrites, 'invoked'>): IndeterminateWrites {
  return counted({ ...doubt, members: members.map((one) => ({ ...one, invoked: -1 })) });
}

function counted({ members, endless, ...doubt }: Omit<IndeterminateWrites, 'invoked'>): IndeterminateWrites {
  const kept = members.slice(0, MEMBERS_MAX);
  return {
    ...doubt,
    members: kept,
    invoked: kept.map(({ invoked }) => invoked),
    endless: endless || members.length > MEMBERS_MAX,
  };
}

/**
 * An answered operation. `doubt` is the index of the unanswered writes that it joins if its answer is removed, or null
 * for a read.
 */
interface Removable extends AnsweredOperation {
  readonly doubt: number | null;
}

/**
 * Finds a minimal set of answered operations that has no valid order, by leaving out as many as it can. Returns their
 * indexes in ascending order, without `culprit`. A read without its answer is ignored, and a write without its answer
 * may take effect at any time or never, so the remaining operations alone prove the contradiction.
 */
function smallestContradiction(
  answered: readonly Removable[],
  doubts: readonly UnansweredOperations[],
  starts: readonly LinearizationStart[],
  culprit: number,
): number[] {
  if (isContradiction(answered, [culprit], doubts, starts)) return [];
  let kept = answered.map((_, i) => i);
  for (let size = Math.ceil(kept.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < kept.length;) {
      const fewer = kept.filter((i, k) => i === culprit || k < from || k >= from + size);
      if (fewer.length < kept.length && isContradiction(answered, fewer, doubts, starts)) kept = fewer;
      else from += size;
    }
  }
  return kept.filter((i) => i !== culprit);
}

function isContradiction(
  answered: readonly Removable[],
  kept: readonly number[],
  doubts: readonly UnansweredOperations[],
  starts: readonly LinearizationStart[],
): boolean {
  const more = doubts.map(() => 0);
  answered.forEach(({ doubt }, i) => {
    if (doubt !== null && !kept.includes(i)) more[doubt]++;
  });
  const loosened = doubts.map(
    (doubt, d): UnansweredOperations => ({
      ...doubt,
      invoked: [...new Array<number>(more[d]).fill(-1), ...doubt.invoked],
    }),
  );
  const search = findLinearizations(
    kept.map((i) => answered[i]),
    loosened,
    starts,
    false,
  );
  return search.type === 'done' && search.ends.length === 0;
}

/** The time and sequence number of a transition. */
export interface TransitionTime {
  readonly at: Microseconds;
  readonly seq: TransitionNumber;
}

export interface ClientOperation {
  readonly client: number;
  /** The serial number that the client gave this operation. */
  readonly serial: number;
  /**
   * The operation as the checker treats it. A failed one returned the current value, so it counts as a read. A failed
   * put counts as a read without an answer.
   */
  readonly operation: Operation;
  /** The requested operation, if it failed. */
  readonly failed?: Operation;
  readonly invoked: TransitionTime;
  /** When the client got its answer or gave up, or null if it's still waiting. */
  readonly returned: TransitionTime | null;
  /** A `pending` or `unknown` operation may take effect at any later time, or never. */
  readonly status: 'pending' | 'ok' | 'unknown';
  /** The answer, if the status is `ok`. */
  readonly answer: RegisterValue;
}

/**
 * An operation with its linearization point, the time at which it takes effect. The point is null if it hasn't taken
 * effect.
 */
export interface LinearizedOperation extends ClientOperation {
  readonly point: Microseconds | null;
}

/** A history without a valid order. */
export interface NonLinearizableHistory {
  /** The operation whose answer no order explains. */
  readonly operation: ClientOperation;
  /** The operations that it contradicts, in order of time. Without any one of them there would be an order. */
  readonly against: readonly ClientOperation[];
  /** The history before this moment is taken as given, so none of its operations is listed. */
  readonly from: TransitionTime;
}

/** A name for an operation, unique within the run. */
export function operationKey({ client, serial }: Pick<ClientOperation, 'client' | 'serial'>): string {
  return `${client} ${serial}`;
}
