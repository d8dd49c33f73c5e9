/** When a rule comes back. Times are milliseconds since 1970, and days are those of the reader's calendar. */

export const RESULTS = ['right', 'wrong', 'skipped'] as const;
export type AttemptResult = (typeof RESULTS)[number];

/** How a reader has fared with one rule, or one exercise. */
export interface Attempts {
  readonly count: number;
  /** Of the latest one. */
  readonly at: number;
  readonly result: AttemptResult;
  /** Right answers since her last miss. One that came before the exercise was due does not count. */
  readonly rights: number;
  /** Null: she knows it, and it does not come back. */
  readonly due: number | null;
  /** Of her last miss, if a later attempt followed it. */
  readonly missedAt?: number;
}

/** The days until it returns, after each right answer. */
const INTERVALS = [1, 3, 7, 14];

/** The midnight that begins a later day. */
export function daysAfter(time: number, days: number): number {
  const date = new Date(time);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + days).getTime();
}

/** 0 for today, and 1 for tomorrow. */
export const daysUntil = (time: number, now: number): number =>
  Math.round((daysAfter(time, 0) - daysAfter(now, 0)) / 86_400_000);

const lastMissOf = (attempts: Attempts | undefined) =>
  attempts?.result === 'wrong' ? attempts.at : attempts?.missedAt;

/** She has missed it, and has not been right on two later days. */
export const isMissed = (attempts: Attempts | undefined): boolean =>
  lastMissOf(attempts) !== undefined && (attempts?.rights ?? 0) < 2;

/** A miss is due at once. After a skip it is due tomorrow, and also after a right answer on the day of the miss. */
export function withAttempt(before: Attempts | undefined, result: AttemptResult, now: number): Attempts {
  const { count = 0, rights = 0, due = now } = before ?? {};
  if (result === 'wrong') return { count: count + 1, at: now, result, rights: 0, due: now };
  const missedAt = lastMissOf(before);
  const latest = { count: count + 1, at: now, result, ...(missedAt !== undefined && { missedAt }) };
  if (rights > 0 && (due === null || due > now)) return { ...latest, rights, due };
  if (result === 'skipped' || (missedAt !== undefined && daysUntil(now, missedAt) === 0))
    return { ...latest, rights, due: daysAfter(now, 1) };
  const days = INTERVALS.at(rights);
  return { ...latest, rights: rights + 1, due: days === undefined ? null : daysAfter(now, days) };
}
