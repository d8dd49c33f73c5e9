/** Cumulative curves: the share of trials that took at most a given time. */
import { polylinePath } from '../primitives/polyline';
import { linearAxis, logarithmicAxis, logarithmicDomain, type PlotAxis, type PlotBox } from './plot-axis';
import type { PlotPoint } from './plot-points';

interface CumulativeLine {
  readonly id: string;
  /** The measured values, ascending. */
  readonly sorted: readonly number[];
  /** The number of trials, including those that never ended. */
  readonly count: number;
}

/**
 * A published curve to compare against. Each point is a share of the trials, from 0 to 1, and the longest that they
 * took.
 */
interface ReferenceLine {
  readonly id: string;
  readonly curve: readonly (readonly [share: number, value: number])[];
}

export interface CumulativePlotLayout {
  readonly box: PlotBox;
  readonly x: PlotAxis;
  /** In percent, from 0 to 100. */
  readonly y: PlotAxis;
  /** `mark` is where a curve gets its symbol. Each has it at another height, because the curves run close together. */
  readonly lines: readonly { readonly id: string; readonly path: string; readonly mark?: PlotPoint }[];
  readonly references: readonly { readonly id: string; readonly path: string; readonly points: readonly PlotPoint[] }[];
  /** The series in which no trial finished. They lie flat on the axis. */
  readonly flat: readonly string[];
}

/** @param limit the time after which trials were stopped */
export function cumulativePlotLayout(
  lines: readonly CumulativeLine[],
  references: readonly ReferenceLine[],
  box: PlotBox,
  limit: number,
): CumulativePlotLayout {
  const ours = lines.flatMap(({ sorted }) => (sorted.length === 0 ? [] : [sorted[0], sorted[sorted.length - 1]]));
  const theirs = references.flatMap(({ curve }) => curve.map(([, value]) => Math.min(value, limit)));
  const [low, high] = logarithmicDomain([...ours, ...theirs]);
  const x = logarithmicAxis(low, Math.min(high, limit), [box.left, box.right]);
  const y = linearAxis(0, 100, [box.bottom, box.top], 4);
  return {
    box,
    x,
    y,
    lines: lines.map(({ id, sorted, count }, i) => {
      const points = stepsOf(sorted, count, x, y);
      const height = y.of((100 * (i + 0.5)) / lines.length);
      return { id, path: polylinePath(points), mark: points.find(([, at]) => at <= height) ?? points.at(-1) };
    }),
    references: references.map(({ id, curve }) => {
      const shown = curve.filter(([, value]) => value <= limit);
      const points = shown.map(([share, value]): PlotPoint => [x.of(value), y.of(share * 100)]);
      return { id, path: polylinePath(points), points };
    }),
    flat: lines.filter(({ sorted, count }) => count > 0 && sorted.length === 0).map(({ id }) => id),
  };
}

/** The curve's points, which form a staircase with one step for each trial. */
function stepsOf(sorted: readonly number[], count: number, x: PlotAxis, y: PlotAxis): PlotPoint[] {
  const points: PlotPoint[] = [];
  let height = y.of(0);
  let last = Number.NEGATIVE_INFINITY;
  for (const [i, value] of sorted.entries()) {
    const place = x.of(value);
    const next = y.of(((i + 1) * 100) / count);
    // Skips steps smaller than a pixel.
    if (place - last < 1 && i < sorted.length - 1 && Math.abs(height - next) < 1) continue;
    points.push([place, height], [place, next]);
    [height, last] = [next, place];
  }
  return points;
}
