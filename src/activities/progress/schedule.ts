/** When an exercise comes back. Times are milliseconds since 1970, and days are those of the reader's calendar. */

export const RESULTS = ['right', 'wrong', 'skipped'] as const;
export type AttemptResult = (typeof RESULTS)[number];

/** How a reader has fared with one exercise. */
export interface Attempts {
  readonly count: number;
  /** Of the latest one. */
  readonly at: number;
  readonly result: AttemptResult;
  /** Right answers since her last miss. One that came before the exercise was due does not count. */
  readonly rights: number;
  /** Null: she knows it, and it does not come back. */
  readonly due: number | null;
}

/** The days until an exercise returns, after the first, the second and the third right answer. */
const INTERVALS = [1, 3, 7];

/** The midnight that begins a later day. */
export function daysAfter(time: number, days: number): number {
  const date = new Date(time);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + days).getTime();
}

/** 0 for today, and 1 for tomorrow. */
export const daysUntil = (time: number, now: number): number =>
  Math.round((daysAfter(time, 0) - daysAfter(now, 0)) / 86_400_000);

/** A missed exercise is due at once, and a skipped one tomorrow. */
export function withAttempt(before: Attempts | undefined, result: AttemptResult, now: number): Attempts {
  const { count = 0, rights = 0, due = now } = before ?? {};
  const latest = { count: count + 1, at: now, result };
  if (result === 'wrong') return { ...latest, rights: 0, due: now };
  if (rights > 0 && (due === null || due > now)) return { ...latest, rights, due };
  if (result === 'skipped') return { ...latest, rights, due: daysAfter(now, 1) };
  const days = INTERVALS.at(rights);
  return { ...latest, rights: rights + 1, due: days === undefined ? null : daysAfter(now, days) };
}
