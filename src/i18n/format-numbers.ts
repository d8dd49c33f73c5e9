/** Formats numbers and times. A non-breaking space precedes units of time. */

import type { LogReport } from '../diagnose/logs';

const SPACE = '\u00a0';

/** 1044 → "1,044". */
export function formatNumber(value: number): string {
  const [whole, fraction] = String(Math.abs(value)).split('.');
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, ',');
  return `${value < 0 ? '−' : ''}${grouped}${fraction === undefined ? '' : `.${fraction}`}`;
}

/** Formats a virtual time in whole milliseconds: 1_044_300 µs → "1,044 ms". */
export function formatInstant(microseconds: number): string {
  return `${formatNumber(Math.floor(microseconds / 1000))}${SPACE}ms`;
}

/** A duration of virtual time, sensibly rounded: "1.5 ms", "46 ms", "1.04 s", "12.3 s", "2:05 min". */
export function formatDuration(microseconds: number): string {
  const ms = microseconds / 1000;
  if (ms < 9.95) return `${formatNumber(Math.round(ms * 10) / 10)}${SPACE}ms`;
  if (ms < 999.5) return `${Math.round(ms)}${SPACE}ms`;
  const s = ms / 1000;
  if (s < 9.995) return `${s.toFixed(2)}${SPACE}s`;
  if (s < 99.95) return `${s.toFixed(1)}${SPACE}s`;
  const seconds = Math.round(s);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}${SPACE}min`;
}

/** Virtual time per real time: "1/20", "1×", "2×". */
export function formatPlaybackRate(rate: number): string {
  return rate < 1 ? `1/${Math.round(1 / rate)}` : `${formatNumber(rate)}×`;
}

/** Millionths as a percentage with up to two decimals: 25_000 → "2.5%". */
export function formatPercent(millionths: number): string {
  return `${formatNumber(Math.round(millionths / 100) / 100)}%`;
}

/** Rounds a measurement sensibly: 1234.5 → 1235, 12.34 → 12.3, 1.234 → 1.23. */
export function roundForDisplay(value: number, round = Math.round): number {
  const size = Math.abs(value);
  const scale = size >= 100 ? 1 : size >= 10 ? 10 : 100;
  return round(value * scale) / scale;
}

/** A measured duration in milliseconds, or seconds from 1000 on: 287.3 → "287 ms", 1198.6 → "1.2 s". */
export function formatMeasuredDuration(value: number, unit: string, thousand: string, round = Math.round): string {
  if (value < 1000) return `${roundForDisplay(value, round)}${SPACE}${unit}`;
  return `${formatNumber(roundForDisplay(value / 1000, round))}${SPACE}${thousand}`;
}

/** Formats a time in the log files' time zone, without the year or date if they have none. */
export function formatLogTimestamp({ lacks, zone }: Pick<LogReport, 'lacks' | 'zone'>, at: number | null): string {
  if (at === null) return '';
  const text = new Date(at + zone).toISOString().replace('T', ' ').replace('Z', '');
  return lacks === 'nothing' ? text : lacks === 'year' ? text.slice(5) : text.slice(11);
}

/** A bound stays true only if it's rounded outward. The margin absorbs floating-point error. */
export const ROUNDING_FUNCTION_BY_BOUND_KIND = {
  exact: Math.round,
  atMost: (value: number) => Math.ceil(value - 1e-9),
  atLeast: (value: number) => Math.floor(value + 1e-9),
} as const;

/** Takes microseconds and returns, for example, "150–300 ms". */
export const formatMillisecondRange = (min: number, max: number): string =>
  `${min === max ? '' : `${formatNumber(min / 1000)}–`}${formatNumber(max / 1000)}\u00a0ms`;

/** Keeps a number on the same line as the word before it, and as a millisecond unit after it. */
export const withUnbrokenNumbers = (text: string): string => text.replace(/ (?=\d)|(?<=\d) (?=ms|毫秒)/g, '\u00a0');
