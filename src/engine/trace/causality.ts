/**
 * The causal order of a run's transitions (Lamport's "happened before"). An event follows the previous one at the same
 * process, a message's receipt follows its sending, and a timeout follows the setting of its timer. Transitions are
 * rows in order of time; a row's direct predecessors are earlier rows.
 */
export interface CausalOrder {
  /** Number of rows. */
  readonly count: number;
  /** For each row, the previous row at the same server or client, or -1. */
  readonly prior: ArrayLike<number>;
  /** For each row, the row that caused it by sending the message, setting the timer, or starting the write, or -1. */
  readonly cause: ArrayLike<number>;
  /**
   * For each row, another direct cause or -1, such as the cut that lost a message or the user's action that delivered
   * it.
   */
  readonly also: ArrayLike<number>;
}

export interface EventIndexSet {
  /** 1 for each row in the set. */
  readonly has: Uint8Array;
  readonly size: number;
}

/** All rows that could have influenced a row, except itself. */
export function causalPast(order: CausalOrder, row: number): EventIndexSet {
  const { prior, cause, also, count } = order;
  const has = new Uint8Array(count);
  if (row < 0 || row >= count) return { has, size: 0 };
  has[row] = 1;
  let size = 0;
  for (let i = row; i >= 0; i--) {
    if (has[i] === 0) continue;
    size++;
    if (prior[i] >= 0) has[prior[i]] = 1;
    if (cause[i] >= 0) has[cause[i]] = 1;
    if (also[i] >= 0) has[also[i]] = 1;
  }
  has[row] = 0;
  return { has, size: size - 1 };
}

/** All rows that a row could have influenced, except itself. */
export function causalFuture(order: CausalOrder, row: number): EventIndexSet {
  const { prior, cause, also, count } = order;
  const has = new Uint8Array(count);
  if (row < 0 || row >= count) return { has, size: 0 };
  const follows = (i: number) => i >= 0 && has[i] === 1;
  has[row] = 1;
  let size = 0;
  for (let i = row + 1; i < count; i++) {
    if (!follows(prior[i]) && !follows(cause[i]) && !follows(also[i])) continue;
    has[i] = 1;
    size++;
  }
  has[row] = 0;
  return { has, size };
}

/** Whether one row could have influenced the other. No row influences itself. */
export function happenedBefore(order: CausalOrder, one: number, other: number): boolean {
  return one < other && causalPast(order, other).has[one] === 1;
}
