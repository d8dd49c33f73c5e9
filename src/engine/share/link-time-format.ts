/** Times as links write them: milliseconds with up to three decimals. */
import type { Microseconds } from '../sim';
import { RUN_LIMITS } from './run-limits';

/** A virtual time as milliseconds with up to three decimals, as short as possible. */
export function formatLinkTime(time: Microseconds): string {
  return String(Math.round(time) / 1000);
}

/**
 * The inverse of `formatLinkTime`. Returns 0 for null, and null for an invalid time or one beyond `RUN_LIMITS.time`.
 */
export function parseLinkTime(text: string | null): Microseconds | null {
  if (text === null) return 0;
  const match = /^(\d{1,10})(?:\.(\d{1,3}))?$/.exec(text);
  if (match === null) return null;
  const time = Number(match[1]) * 1000 + Number((match[2] ?? '').padEnd(3, '0'));
  return time <= RUN_LIMITS.time ? time : null;
}

/** The play head's time when a file was saved, which is part of its name. Null if the name doesn't have one. */
export function timeInName(name: string | null): Microseconds | null {
  const text = /\.(\d+(?:\.\d+)?)ms\b/.exec(name ?? '')?.[1];
  return text === undefined ? null : parseLinkTime(text);
}

/** 1, 2 and 5 times the powers of ten up to ten seconds, in microseconds. */
const UNITS: readonly number[] = [1, 10, 100, 1e3, 1e4, 1e5, 1e6, 1e7].flatMap((ten) => [ten, 2 * ten, 5 * ten]);

/**
 * The roundest time in [low, high], which is short in links and easy to read. It's the first multiple of the largest
 * unit that has one in that range.
 */
export function roundestTimeBetween(low: number, high: number): number {
  return UNITS.reduce((best, unit) => {
    const at = Math.ceil(low / unit) * unit;
    return at <= high ? at : best;
  }, low);
}
