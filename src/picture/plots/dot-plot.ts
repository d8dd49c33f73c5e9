/** One dot per trial, in a column for each group of trials, on a common axis. */
import {
  linearAxis,
  logarithmicAxis,
  logarithmicDomain,
  needsLogarithmicAxis,
  type PlotAxis,
  type PlotBox,
} from './plot-axis';

interface DotGroup {
  readonly id: string;
  /** The measured values by trial number, with null for a trial that never ended. */
  readonly values: readonly (number | null | undefined)[];
  readonly median: number;
}

interface DotColumn {
  readonly id: string;
  readonly x: number;
  readonly width: number;
  /** All dots as one path, to be stroked with round caps. */
  readonly path: string;
  /** The y coordinate of the median, or null if there's none. */
  readonly median: number | null;
}

export interface DotPlotLayout {
  readonly y: PlotAxis;
  readonly columns: readonly DotColumn[];
}

/** The axis that all small multiples share. */
export function sharedValueAxis(values: readonly number[], box: PlotBox): PlotAxis {
  const range = [box.bottom, box.top] as const;
  if (values.length > 0 && needsLogarithmicAxis(values)) return logarithmicAxis(...logarithmicDomain(values), range);
  return linearAxis(0, Math.max(1e-9, ...values), range, 5);
}

export function dotPlotLayout(groups: readonly DotGroup[], box: PlotBox, y: PlotAxis): DotPlotLayout {
  const step = (box.right - box.left) / Math.max(1, groups.length);
  const width = Math.min(56, step * 0.72);
  const columns = groups.map(({ id, values, median }, i): DotColumn => {
    const x = box.left + (i + 0.5) * step;
    let path = '';
    for (const [trial, value] of values.entries()) {
      if (value === null || value === undefined) continue;
      const at = x + (dotJitter(trial) - 0.5) * width;
      path += `M${Math.round(at * 10) / 10} ${Math.round(y.of(value) * 10) / 10}h0`;
    }
    return { id, x, width, path, median: Number.isFinite(median) ? y.of(median) : null };
  });
  return { y, columns };
}

/**
 * The horizontal position of a trial's dot in its column, from 0 to 1. It's deterministic, and keeps consecutive trials
 * far apart.
 */
export function dotJitter(trial: number): number {
  return (trial * 0.618_033_988_75 + 0.5) % 1;
}
