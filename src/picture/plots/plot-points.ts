/** Finds the point of a plot that the reader selects, and places its tooltip. */
import { minIndex } from 'd3';
import { distance } from '../primitives/geometry';
import type { PlotBox } from './plot-axis';

export type PlotPoint = readonly [x: number, y: number];

/** A point that the pointer can select. */
export interface SelectablePlotPoint {
  readonly x: number;
  readonly y: number;
}

const LINE_HEIGHT_PX = 19;

/** Places a point's tooltip. Returns the baseline of its first line and which side it's on. */
export function placePlotTooltip({ x, y }: SelectablePlotPoint, lines: readonly string[], frame: PlotBox) {
  const isRight = x < frame.right * 0.64;
  const height = lines.length * LINE_HEIGHT_PX;
  const top = y < frame.bottom - height - 20 ? y + 26 : y - height - 2;
  return { x: isRight ? x + 16 : x - 16, y: top, isRight };
}

/** The index of the nearest point, or -1 if none is within `reach`. */
export function nearestPlotPointIndex(
  spots: readonly SelectablePlotPoint[],
  x: number,
  y: number,
  reach: number,
): number {
  const index = minIndex(spots, (spot) => distance(spot, { x, y }));
  return index >= 0 && distance(spots[index], { x, y }) <= reach ? index : -1;
}
