/** Labels along a time axis. */

import { range, ticks } from 'd3';
import { MILLISECOND, SECOND } from '../../engine/sim';
import { type TimeAxis, type TimeWindow, timeToX } from './time-axis';

interface Tick {
  readonly time: number;
  readonly x: number;
  /** Digits without a unit, such as "1,200", "12.4" or "2:05". */
  readonly text: string;
}

export interface TimeTickLayout {
  /** The unit of the digits. `clock` is for times like "2:05", which need no unit. */
  readonly unit: 'ms' | 's' | 'clock';
  readonly ticks: readonly Tick[];
}

const MINUTE = 60 * SECOND;

/** The approximate distance between two labels, in pixels. */
const TICK_GAP = 84;

/** The larger steps between ticks, in seconds, which line up with minutes and hours. d3 provides the finer ones. */
const CLOCK_STEPS = [5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 43_200, 86_400];

/** Ticks at round times, in a unit that suits the times and their spacing. */
export function timeAxisTicks(axis: TimeAxis): TimeTickLayout {
  const count = Math.max(2, Math.floor((axis.right - axis.left) / TICK_GAP));
  const times = roundTimes(axis, count);
  const step = times.length > 1 ? times[1] - times[0] : axis.to - axis.from;
  const unit = unitOf(axis.to, step);
  return { unit, ticks: times.map((time) => ({ time, x: timeToX(axis, time), text: digits(time, unit, step) })) };
}

function roundTimes({ from, to }: TimeWindow, count: number): number[] {
  const seconds = (to - from) / SECOND / count;
  if (seconds <= 2) return ticks(from, to, count).filter(Number.isInteger);
  const step = (CLOCK_STEPS.find((one) => one >= seconds) ?? 86_400 * Math.ceil(seconds / 86_400)) * SECOND;
  return range(Math.ceil(from / step) * step, Math.floor(to) + 1, step);
}

function unitOf(last: number, step: number): TimeTickLayout['unit'] {
  if (last > 10 * MINUTE) return 'clock';
  return step >= SECOND || last > 100 * SECOND ? 's' : 'ms';
}

function digits(time: number, unit: TimeTickLayout['unit'], step: number): string {
  if (unit === 'ms')
    return (time / MILLISECOND).toFixed(decimals(step, MILLISECOND)).replace(/^(\d+)(\d{3})\b/, '$1,$2');
  if (unit === 's') return (time / SECOND).toFixed(decimals(step, SECOND));
  const hours = Math.floor(time / (60 * MINUTE));
  const minutes = Math.floor(time / MINUTE) % 60;
  const places = decimals(step, SECOND);
  const seconds = ((time % MINUTE) / SECOND).toFixed(places).padStart(places > 0 ? 3 + places : 2, '0');
  return hours > 0 ? `${hours}:${String(minutes).padStart(2, '0')}:${seconds}` : `${minutes}:${seconds}`;
}

/** The number of decimal places needed to tell two ticks apart. */
function decimals(step: number, unit: number): number {
  let places = 0;
  for (let size = unit; size > step && places < 6; size /= 10) places++;
  return places;
}
