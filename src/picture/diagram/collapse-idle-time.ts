/** Folds (collapses) the quiet parts of a run on the time axis. Times are in microseconds, and lengths in pixels. */
import { bisect } from 'd3';
import type { EventTable } from '../../engine/trace/event-table';
import { clamp } from '../../engine/utils';
import type { TimeAxis, TimeScale, TimeWindow } from '../timeline/time-axis';

/**
 * The visible part of the axis. `from` is the time at the left edge, and `span` is the duration that would fit without
 * folds.
 */
export interface TimeViewport {
  readonly from: number;
  readonly span: number;
}

/** The width of a fold, in pixels. */
export const AXIS_FOLD_WIDTH_PX = 40;
/** Quiet periods shorter than this aren't folded. */
const MIN_FOLD_US = 200_000;
/** Time left visible before and after each event. */
const EVENT_MARGIN_US = 25_000;
const SPAN_MIN = 1_000;
const SPAN_MAX = 11 * 24 * 3600 * 1_000_000;

/**
 * The long periods with only routine events, such as heartbeats and disk writes, in order.
 *
 * @param toEnd whether to include the last period, which may not be over yet
 */
export function heartbeatOnlyPeriods({ events, since, until }: EventTable, toEnd = true): TimeWindow[] {
  const { at, notable, count } = events;
  const found: TimeWindow[] = [];
  let last = since;
  const end = (time: number) => {
    const [from, to] = [last + EVENT_MARGIN_US, time - EVENT_MARGIN_US];
    if (to - from >= MIN_FOLD_US) found.push({ from, to });
    last = time;
  };
  for (let row = 0; row < count; row++) if (notable[row] === 1) end(at[row]);
  if (toEnd) end(until);
  return found;
}

/** The quiet periods worth folding at this scale, which are those that are clearly wider than a fold would be. */
export function axisFoldsAtScale(quiet: readonly TimeWindow[], perPixel: number): readonly TimeWindow[] {
  return quiet.filter(({ from, to }) => to - from > 1.5 * AXIS_FOLD_WIDTH_PX * perPixel);
}

/** Converts between virtual time and time on the folded axis, where every fold is `AXIS_FOLD_WIDTH_PX` wide. */
function shownTime(quiet: readonly TimeWindow[], perPixel: number): TimeScale {
  const folds = axisFoldsAtScale(quiet, perPixel);
  const times = [0];
  const shown = [0];
  for (const { from, to } of folds) {
    const before = (shown.at(-1) ?? 0) + from - (times.at(-1) ?? 0);
    times.push(from, to);
    shown.push(before, before + AXIS_FOLD_WIDTH_PX * perPixel);
  }
  times.push((times.at(-1) ?? 0) + SPAN_MAX);
  shown.push((shown.at(-1) ?? 0) + SPAN_MAX);
  return Object.assign(interpolatePiecewise(times, shown), { invert: interpolatePiecewise(shown, times) });
}

/** Piecewise linear interpolation from `from` to `to`. Both arrays must be in ascending order. */
function interpolatePiecewise(from: readonly number[], to: readonly number[]): (value: number) => number {
  return (value) => {
    const i = bisect(from, value, 1, from.length - 1);
    const part = (value - from[i - 1]) / (from[i] - from[i - 1]);
    return to[i - 1] * (1 - part) + to[i] * part;
  };
}

/** Maps the viewport to pixels. `quiet` lists the periods to fold, and if it's empty, the axis is linear. */
export function foldedTimeAxis(
  view: TimeViewport,
  quiet: readonly TimeWindow[],
  left: number,
  right: number,
): TimeAxis {
  const { from, span } = view;
  if (quiet.length === 0) return { from, to: from + span, left, right };
  const perPixel = span / (right - left);
  const shown = shownTime(quiet, perPixel);
  const first = shown(from);
  const at = (time: number) => left + (shown(time) - first) / perPixel;
  const warp = Object.assign(at, { invert: (x: number) => shown.invert(first + (x - left) * perPixel) });
  return { from, to: warp.invert(right), left, right, warp };
}

/** Pans the viewport right by `pixels`, keeping its left edge between the start of the run and `horizon`. */
export function panViewport(
  view: TimeViewport,
  quiet: readonly TimeWindow[],
  width: number,
  pixels: number,
  horizon: number,
): TimeViewport {
  const perPixel = view.span / width;
  const shown = shownTime(quiet, perPixel);
  const from = shown.invert(shown(view.from) + pixels * perPixel);
  return { ...view, from: clamp(from, 0, Math.max(0, shown.invert(shown(horizon) - view.span * 0.15))) };
}

/**
 * Changes the duration of the view by `factor`. The time at `x` pixels from the left edge stays in place if possible.
 */
export function zoomViewport(
  view: TimeViewport,
  quiet: readonly TimeWindow[],
  width: number,
  factor: number,
  x: number,
): TimeViewport {
  const before = foldedTimeAxis(view, quiet, 0, width);
  const time = before.warp === undefined ? view.from + (x / width) * view.span : before.warp.invert(x);
  const span = clamp(view.span * factor, SPAN_MIN, SPAN_MAX);
  const shown = shownTime(quiet, span / width);
  return { from: Math.max(0, shown.invert(shown(time) - (x / width) * span)), span };
}

/** A viewport that shows a time range with a small margin. */
export function viewportOfRange(stretch: TimeWindow, quiet: readonly TimeWindow[], width: number): TimeViewport {
  // The folds depend on the scale and the scale on the folds, so this takes a few iterations.
  let span = Math.max(SPAN_MIN, stretch.to - stretch.from);
  for (let i = 0; i < 4; i++) {
    const shown = shownTime(quiet, span / width);
    span = clamp((shown(stretch.to) - shown(stretch.from)) * 1.03, SPAN_MIN, SPAN_MAX);
  }
  return { from: Math.max(0, stretch.from), span };
}
