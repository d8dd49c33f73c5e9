/** Lays out clients' operations as bars on the timeline's axis. Times are in microseconds, and lengths in pixels. */

import { estimateTextWidth } from '../primitives/geometry';
import { type TimeAxis, timeToX } from './time-axis';

export interface ClientOperationInterval {
  /** A key that's unique among all intervals. */
  readonly key: string;
  readonly client: number;
  /** A short form of the operation, such as x←7. */
  readonly label: string;
  readonly from: number;
  /** When the client received the response or gave up, or null if the operation is pending. */
  readonly to: number | null;
  readonly status: 'pending' | 'ok' | 'fail' | 'unknown';
  /** The operation's linearization point, or null if it never took effect or that isn't known. */
  readonly point: number | null;
  /** Whether no valid order of the operations can include this one. */
  readonly isFault: boolean;
}

export interface ClientOperationBar<Interval extends ClientOperationInterval> {
  readonly interval: Interval;
  readonly look: ClientOperationInterval['status'] | 'fault';
  readonly x: number;
  readonly width: number;
  /** The vertical center of the bar. */
  readonly y: number;
  /** Whether the operation is pending or its outcome is unknown, in which case the bar is open at its right end. */
  readonly isOpen: boolean;
  /** Whether the operation began before the window. */
  readonly isClipped: boolean;
  /** The x coordinate of the linearization point's tick, or null if there's none in the window. */
  readonly tick: number | null;
  /** The label, or null if there's no room for it inside the bar. */
  readonly text: { readonly x: number; readonly label: string } | null;
}

interface HistoryLane {
  readonly client: number;
  /** The vertical center of the lane's first row. */
  readonly y: number;
  readonly top: number;
  readonly height: number;
}

/** The height of a row of bars, and the extra height of a lane, in pixels. */
export const OPERATION_ROW_HEIGHT_PX = 26;
const LANE_PAD = 6;
/** The minimum width of a bar, so that it can be clicked. */
const MIN_BAR_WIDTH_PX = 10;
/** The length of the open end of a bar whose operation is pending or has an unknown outcome. */
const OPEN_END_PX = 22;
/** The gap between two bars in a row. */
const GAP = 1;

/**
 * Lays out a lane for each client, with enough rows for its concurrent operations.
 *
 * @param now the play head's time. Pending operations extend to it, and those that begin later are left out.
 */
export function clientHistoryLayout<Interval extends ClientOperationInterval>(
  intervals: readonly Interval[],
  clients: readonly number[],
  axis: TimeAxis,
  now: number,
) {
  const lanes: HistoryLane[] = [];
  const bars: ClientOperationBar<Interval>[] = [];
  let top = 0;
  for (const client of clients) {
    const rows: ClientOperationBar<Interval>[][] = [];
    const mine = intervals.filter((one) => one.client === client).sort((a, b) => a.from - b.from);
    for (const interval of mine) {
      const bar = barOf(interval, axis, now);
      if (bar === null) continue;
      const free = rows.findIndex((row) => solidEnd(row[row.length - 1]) + GAP <= bar.x);
      const row = free < 0 ? rows.push([]) - 1 : free;
      const before = rows[row].pop();
      if (before !== undefined) rows[row].push(shortened(before, bar.x - GAP));
      rows[row].push({ ...bar, y: top + LANE_PAD / 2 + OPERATION_ROW_HEIGHT_PX * (row + 0.5) });
    }
    bars.push(...rows.flat());
    const height = OPERATION_ROW_HEIGHT_PX * Math.max(1, rows.length) + LANE_PAD;
    lanes.push({ client, top, height, y: top + LANE_PAD / 2 + OPERATION_ROW_HEIGHT_PX / 2 });
    top += height;
  }
  return { height: top, lanes, bars };
}

function barOf<Interval extends ClientOperationInterval>(
  interval: Interval,
  axis: TimeAxis,
  now: number,
): Omit<ClientOperationBar<Interval>, 'y'> | null {
  const { from, to, status, point, isFault, label } = interval;
  const isOpen = status === 'pending' || status === 'unknown';
  // If a write with an unknown outcome took effect later, extend its bar to that point.
  const end = Math.max(to ?? now, point ?? 0);
  const start = timeToX(axis, Math.max(from, axis.from));
  const right = Math.min(axis.right, timeToX(axis, end) + (isOpen ? OPEN_END_PX : 0));
  if (from > Math.min(now, axis.to) || timeToX(axis, end) + (isOpen ? OPEN_END_PX : 0) < axis.left) return null;
  const width = Math.max(MIN_BAR_WIDTH_PX, right - start);
  const x = Math.min(start, axis.right - MIN_BAR_WIDTH_PX);
  const tick = point !== null && point >= axis.from && point <= axis.to ? timeToX(axis, point) : null;
  const look = isFault ? 'fault' : status;
  const text = placeLabel(label, x, x + width, tick);
  return { interval, look, x, width, isOpen, isClipped: from < axis.from, tick, text };
}

/** Where a bar ends, not counting its open end. */
function solidEnd({ x, width, isOpen }: ClientOperationBar<ClientOperationInterval>): number {
  return x + Math.max(MIN_BAR_WIDTH_PX, width - (isOpen ? OPEN_END_PX : 0));
}

/** Shortens the open end to make room for the next bar. */
function shortened<Interval extends ClientOperationInterval>(
  bar: ClientOperationBar<Interval>,
  end: number,
): ClientOperationBar<Interval> {
  return bar.x + bar.width <= end ? bar : { ...bar, width: end - bar.x };
}

/** The position of the label inside the bar, before or after its tick; null if there is no room. */
function placeLabel(
  label: string,
  left: number,
  right: number,
  tick: number | null,
): ClientOperationBar<ClientOperationInterval>['text'] {
  const room = estimateTextWidth(label, 12) + 8;
  if (left + room <= (tick ?? right)) return { x: left + 4, label };
  return tick !== null && tick + room <= right ? { x: tick + 5, label } : null;
}
