/** Axes of plots, with ticks. */
import { extent, scaleLinear, scaleLog } from 'd3';
import { estimateTextWidth } from '../primitives/geometry';

export interface PlotBox {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface PlotTick {
  readonly value: number;
  readonly at: number;
  /** Whether the tick is labeled with its value. */
  readonly labeled: boolean;
}

export interface PlotAxis {
  readonly log: boolean;
  readonly ticks: readonly PlotTick[];
  /** The position of a value in pixels. Axes from `linearAxis` and `logarithmicAxis` limit it to their ends. */
  readonly of: (value: number) => number;
}

/** A linear axis from `low` to `high`, with about `count` labeled ticks. */
export function linearAxis(low: number, high: number, range: readonly [number, number], count: number): PlotAxis {
  const scale = scaleLinear([low, high > low ? high : low + 1], [...range])
    .nice(count)
    .clamp(true);
  const ticks = scale.ticks(count).map((value) => ({ value, at: scale(value), labeled: true }));
  return { log: false, ticks, of: scale };
}

/** A logarithmic axis from `low` to `high`, both above 0. */
export function logarithmicAxis(low: number, high: number, range: readonly [number, number]): PlotAxis {
  const scale = scaleLog([low, high > low ? high : low * 10], [...range]).clamp(true);
  const decades = Math.log10(high / low);
  const named = decades > 2.2 ? [1] : decades > 1.1 ? [1, 3] : [1, 2, 3, 5, 7];
  // For short axes d3 adds ticks such as 150 and 160, which would not look logarithmic.
  const ticks = scale
    .ticks()
    .filter((value) => Number(value.toPrecision(1)) === value && value <= high)
    .map((value) => ({
      value,
      at: scale(value),
      labeled: named.includes(Number(value.toExponential()[0])),
    }));
  return { log: true, ticks, of: scale };
}

/** The ends of a log axis for positive numbers, with a small margin. */
export function logarithmicDomain(values: readonly number[]): [number, number] {
  const [low, high] = extent(values.filter((value) => value > 0 && Number.isFinite(value)));
  return low === undefined ? [1, 1000] : [low * 0.85, high * 1.15];
}

/** Whether the numbers are all positive, and differ so much that only a log axis can compare them. */
export function needsLogarithmicAxis(values: readonly number[]): boolean {
  const positive = values.filter((value) => value > 0);
  if (positive.length < values.length || positive.length === 0) return false;
  return Math.max(...positive) / Math.min(...positive) >= 30;
}

// The font size of the labels below an axis, and the minimum gap between them.

const SIZE = 14;
const GAP = 8;

/**
 * The row for each tick's label. It's 0 by default, 1 if the label would touch its neighbor, and null if the tick is
 * unlabeled or fits in neither row.
 */
export function tickLabelRows(ticks: readonly PlotTick[], text: (value: number) => string): (0 | 1 | null)[] {
  const ends = [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
  return ticks.map(({ value, at, labeled }) => {
    if (!labeled) return null;
    const half = estimateTextWidth(text(value), SIZE) / 2;
    const row = at - half >= ends[0] + GAP ? 0 : at - half >= ends[1] + GAP ? 1 : null;
    if (row !== null) ends[row] = at + half;
    return row;
  });
}
