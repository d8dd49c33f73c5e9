/**
 * This module schedules when a rule is practiced again. Times are milliseconds since 1970, and days are local calendar
 * days.
 */

export const RESULTS = ['right', 'wrong', 'skipped'] as const;
export type AttemptResult = (typeof RESULTS)[number];

/** A summary of the reader's attempts at one rule or exercise. */
export interface Attempts {
  readonly count: number;
  /** The time of the latest attempt. */
  readonly at: number;
  readonly result: AttemptResult;
  /** How many correct answers have advanced the schedule since the last miss (see `withAttempt`). */
  readonly rights: number;
  /** When it's next due; null once the reader has mastered it. */
  readonly due: number | null;
  /** The time of the last miss, if another attempt followed it. */
  readonly missedAt?: number;
  /** Set if an earlier attempt was right. Ask `hasBeenRight`, because older records don't have this. */
  readonly wasRight?: true;
}

/** Whether any attempt was right. A later mistake or skip changes what's due, but not what's done. */
export const hasBeenRight = (attempts: Attempts | undefined): boolean =>
  attempts !== undefined && (attempts.result === 'right' || attempts.rights > 0 || attempts.wasRight === true);

/** The number of days until the next review, after each successive correct answer. */
const INTERVALS = [1, 3, 7, 14];

/** The start of the day that's `days` days after `time`. */
export function daysAfter(time: number, days: number): number {
  const date = new Date(time);
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + days).getTime();
}

/** The number of calendar days from `now` to `time`, so 0 means today and 1 means tomorrow. */
export const daysUntil = (time: number, now: number): number =>
  Math.round((daysAfter(time, 0) - daysAfter(now, 0)) / 86_400_000);

const lastMissOf = (attempts: Attempts | undefined) =>
  attempts?.result === 'wrong' ? attempts.at : attempts?.missedAt;

/** Whether the reader got it wrong and hasn't yet answered correctly on two later days. */
export const isMissed = (attempts: Attempts | undefined): boolean =>
  lastMissOf(attempts) !== undefined && (attempts?.rights ?? 0) < 2;

/**
 * Records an attempt and schedules the next one. After a wrong answer, the exercise is due immediately. Once `rights`
 * is above 0, any other early attempt leaves the schedule alone. Otherwise, after a skip or a correct answer on the
 * same day as a wrong one, it's due tomorrow.
 */
export function withAttempt(before: Attempts | undefined, result: AttemptResult, now: number): Attempts {
  const { count = 0, rights = 0, due = now } = before ?? {};
  const attempt = { count: count + 1, at: now, result, ...(hasBeenRight(before) && { wasRight: true as const }) };
  if (result === 'wrong') return { ...attempt, rights: 0, due: now };
  const missedAt = lastMissOf(before);
  const latest = { ...attempt, ...(missedAt !== undefined && { missedAt }) };
  if (rights > 0 && (due === null || due > now)) return { ...latest, rights, due };
  if (result === 'skipped' || (missedAt !== undefined && daysUntil(now, missedAt) === 0))
    return { ...latest, rights, due: daysAfter(now, 1) };
  const days = INTERVALS.at(rights);
  return { ...latest, rights: rights + 1, due: days === undefined ? null : daysAfter(now, days) };
}
