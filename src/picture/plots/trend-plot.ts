/** How a measurement depends on a parameter: a line for each variant, with the spread of its trials. */

import { mix } from '../primitives/geometry';
import { polylinePath } from '../primitives/polyline';
import {
  linearAxis,
  logarithmicAxis,
  logarithmicDomain,
  needsLogarithmicAxis,
  type PlotAxis,
  type PlotBox,
  type PlotTick,
} from './plot-axis';

interface TrendPoint {
  readonly x: number;
  /** NaN if nothing was measured. */
  readonly y: number;
  /** `low` and `high` bound either most of the trials or the confidence interval. */
  readonly low: number;
  readonly high: number;
}

interface TrendLine {
  readonly id: string;
  readonly points: readonly TrendPoint[];
}

/** A point's position in pixels. */
interface TrendMark extends TrendPoint {
  /** The index among the points of the line. */
  readonly index: number;
}

export interface TrendPlotLayout {
  readonly box: PlotBox;
  readonly x: PlotAxis;
  readonly y: PlotAxis;
  readonly lines: readonly { readonly id: string; readonly path: string; readonly marks: readonly TrendMark[] }[];
}

/**
 * @param xs all the values of the parameter
 * @param places whether the values are categories, so that the distances between them mean nothing
 * @param top the largest possible value, or null if there's no limit
 */
export function trendPlotLayout(
  lines: readonly TrendLine[],
  xs: readonly number[],
  box: PlotBox,
  places: boolean,
  top: number | null,
): TrendPlotLayout {
  const x = xAxis(xs, box, places);
  const y = yAxis(lines, box, top);
  // Offset each line slightly, so that marks at the same value sit side by side.
  const shift = (i: number): number => (lines.length === 1 ? 0 : (i - (lines.length - 1) / 2) * 4);
  const drawn = lines.map(({ id, points }, i) => {
    const marks = points.flatMap((point, index): TrendMark[] =>
      Number.isFinite(point.y)
        ? [{ x: x.of(point.x) + shift(i), y: y.of(point.y), low: y.of(point.low), high: y.of(point.high), index }]
        : [],
    );
    return { id, marks, path: polylinePath(marks.map((mark) => [mark.x, mark.y])) };
  });
  return { box, x, y, lines: drawn };
}

/** The x axis, which spaces categories evenly and other values by their size. */
function xAxis(xs: readonly number[], box: PlotBox, places: boolean): PlotAxis {
  const range = [box.left + 34, box.right - 34] as const;
  if (!places && needsLogarithmicAxis(xs))
    return onValues(logarithmicAxis(Math.min(...xs), Math.max(...xs), range), xs);
  const [low, high] = [Math.min(...xs), Math.max(...xs)];
  const shareOf = (value: number) =>
    places ? xs.indexOf(value) / Math.max(1, xs.length - 1) : (value - low) / (high - low || 1);
  return onValues({ log: false, ticks: [], of: (value) => mix(...range, shareOf(value)) }, xs);
}

/** Puts ticks at the given values, leaving out labels that would touch. */
function onValues(axis: PlotAxis, xs: readonly number[]): PlotAxis {
  let last = Number.NEGATIVE_INFINITY;
  const ticks = xs.map((value): PlotTick => {
    const at = axis.of(value);
    const labeled = at - last > 40;
    if (labeled) last = at;
    return { value, at, labeled };
  });
  return { ...axis, ticks };
}

function yAxis(lines: readonly TrendLine[], box: PlotBox, top: number | null): PlotAxis {
  const values = lines
    .flatMap(({ points }) => points.flatMap(({ y, low, high }) => [y, low, high]))
    .filter(Number.isFinite);
  const range = [box.bottom, box.top] as const;
  if (values.length > 0 && needsLogarithmicAxis(values)) return logarithmicAxis(...logarithmicDomain(values), range);
  const high = Math.max(0, ...values);
  const low = Math.min(high, ...values);
  // Starting at zero would hide differences near the top.
  const from = top !== null && low > top * 0.5 ? Math.floor(low / 10) * 10 : 0;
  return linearAxis(from, top ?? (high > 0 ? high : 1), range, 5);
}
