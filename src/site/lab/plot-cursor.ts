/** Moves the cursor of a plot with pointer and keys. */
import type { PointerEvent } from 'react';
import type { SeriesResult, TrialOutcome } from '../../lab';
import { nearestPlotPointIndex, type SelectablePlotPoint } from '../../picture/plots/plot-points';

/** A point of a plot that represents a trial. */
export interface TrialPlotPoint extends SelectablePlotPoint {
  readonly result: SeriesResult;
  readonly outcome: TrialOutcome;
}

/** The indexes of the line and of its point. */
export interface PlotCursor {
  readonly line: number;
  readonly index: number;
}

const REACH = 40;

/** The point nearest to the pointer; null if none is close. */
export function plotCursorAt(
  spots: readonly (readonly SelectablePlotPoint[])[],
  svg: SVGSVGElement | null,
  event: PointerEvent,
  width: number,
): PlotCursor | null {
  if (svg === null) return null;
  const bounds = svg.getBoundingClientRect();
  const scale = width / bounds.width;
  const [x, y] = [(event.clientX - bounds.left) * scale, (event.clientY - bounds.top) * scale];
  const flat = spots.flat();
  const found = nearestPlotPointIndex(flat, x, y, REACH);
  if (found < 0) return null;
  let index = found;
  for (let line = 0; line < spots.length; line++) {
    if (index < spots[line].length) return { line, index };
    index -= spots[line].length;
  }
  return null;
}

/** The cursor after a key press; null if the key does not move it. */
export function movePlotCursor(
  spots: readonly (readonly SelectablePlotPoint[])[],
  cursor: PlotCursor | null,
  key: string,
): PlotCursor | null {
  const lines = spots.flatMap((line, i) => (line.length > 0 ? [i] : []));
  if (lines.length === 0) return null;
  const begin = { line: lines[0], index: spots[lines[0]].length >> 1 };
  const isKey = ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'PageUp', 'PageDown', 'Home', 'End'].includes(key);
  if (!isKey) return null;
  if (cursor === null || spots[cursor.line] === undefined) return begin;
  const { length } = spots[cursor.line];
  const page = Math.max(1, Math.floor(length / 10));
  const steps: Record<string, number> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    PageUp: -page,
    PageDown: page,
    Home: -length,
    End: length,
  };
  if (key in steps) return { line: cursor.line, index: Math.min(length - 1, Math.max(0, cursor.index + steps[key])) };
  const place = lines.indexOf(cursor.line) + (key === 'ArrowUp' ? -1 : 1);
  const line = lines[Math.min(lines.length - 1, Math.max(0, place))];
  // Keep the same relative position on the other line.
  const part = length > 1 ? cursor.index / (length - 1) : 0;
  return { line, index: Math.round(part * (spots[line].length - 1)) };
}
