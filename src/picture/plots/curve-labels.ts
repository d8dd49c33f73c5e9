/** Places labels next to curves, avoiding other labels and curves where possible. */
import { type Box, estimateTextWidth } from '../primitives/geometry';
import type { PlotBox } from './plot-axis';

export type PlotPoint = readonly [x: number, y: number];

export interface CurveLabel {
  readonly id: string;
  /** The start of the text, on its baseline. */
  readonly x: number;
  readonly y: number;
  /** The point on the curve that's labeled. A connector joins it to `from`, at the label. */
  readonly to: PlotPoint;
  readonly from: PlotPoint;
}

interface NamedCurve {
  readonly id: string;
  readonly name: string;
  readonly points: readonly PlotPoint[];
}

const FONT_SIZE_PX = 14;
/** How far the text is from its curve, best first. */
const LABEL_DISTANCES_PX = [26, 14];
const SAMPLE_SPACING_PX = 7;
/** Where a label may go, as a fraction of the way along its curve, best first. */
const PLACES = [0.62, 0.8, 0.42, 0.25, 0.9, 0.52, 0.72, 0.33, 0.12];
/** The cost of a label's connector crossing another curve. */
const CROSSING_COST = 4;
/** How far a label may reach over the axis. */
const AXIS_OVERHANG_PX = 6;
/** How many times each label looks for a better position, given where the others are. */
const REFINEMENT_ROUNDS = 3;

interface Candidate {
  readonly label: CurveLabel;
  readonly box: Box;
  /** The cost of this position, ignoring the other labels. */
  readonly cost: number;
}

/** Places the labels, avoiding the `taken` boxes if possible. A curve without points gets no label. */
export function placeCurveLabels(
  curves: readonly NamedCurve[],
  frame: PlotBox,
  taken: readonly Box[] = [],
): CurveLabel[] {
  const paths = curves.map(({ points }) => sample(points));
  const choices = curves
    .map((curve, i) => candidatesOf(curve, paths, i, frame, taken))
    .filter(({ length }) => length > 0);
  const chosen: Candidate[] = [];
  for (let round = 0; round < REFINEMENT_ROUNDS; round++) {
    for (const [i, candidates] of choices.entries()) {
      const others = chosen.filter((_, k) => k !== i);
      const costs = candidates.map((one) => one.cost + others.filter((other) => isMixedUp(one, other)).length * 50);
      chosen[i] = candidates[costs.indexOf(Math.min(...costs))];
    }
  }
  return chosen.map(({ label }) => label);
}

/** Every possible position for the label of the curve at `index`. */
function candidatesOf(
  { id, name, points }: NamedCurve,
  paths: readonly (readonly PlotPoint[])[],
  index: number,
  frame: PlotBox,
  taken: readonly Box[],
): Candidate[] {
  if (points.length === 0) return [];
  const width = estimateTextWidth(name, FONT_SIZE_PX) * 1.06;
  const others = paths.filter((_, i) => i !== index);
  return PLACES.flatMap((place, rank) => {
    const to = at(points, place);
    return LABEL_DISTANCES_PX.flatMap((reach, near) =>
      [1, -1].flatMap((side) =>
        [14, -16, 0].map((drop): Candidate => {
          const x = side > 0 ? to[0] + reach : to[0] - reach - width;
          const box = { x, y: to[1] + drop - FONT_SIZE_PX / 2, width, height: FONT_SIZE_PX + 4 };
          const from: PlotPoint = [side > 0 ? x - 4 : x + width + 4, to[1] + drop + 2];
          const past = others.filter((path) => isCrossed(path, from, to)).length * CROSSING_COST;
          const cost = costOf(box, taken, paths, frame) + past + rank * 0.3 + near * 0.5 + (drop === 0 ? 0.2 : 0);
          return { label: { id, x, y: to[1] + drop + 7, to, from }, box, cost };
        }),
      ),
    );
  });
}

/** Whether two labels, or the lines to their curves, are in each other's way. */
const isMixedUp = (a: Candidate, b: Candidate): boolean =>
  overlap(a.box, b.box) || isCrossed([a.label.from, a.label.to], b.label.from, b.label.to);

function costOf(box: Box, taken: readonly Box[], paths: readonly (readonly PlotPoint[])[], frame: PlotBox): number {
  const outside =
    box.x < frame.left - AXIS_OVERHANG_PX ||
    box.x + box.width > frame.right ||
    box.y < frame.top ||
    box.y + box.height > frame.bottom;
  const covered = taken.filter((other) => overlap(box, other)).length;
  let crossed = 0;
  for (const path of paths) {
    for (const [x, y] of path) {
      if (x > box.x - 5 && x < box.x + box.width + 5 && y > box.y && y < box.y + box.height) crossed++;
    }
  }
  return (outside ? 100 : 0) + covered * 50 + crossed;
}

/** Whether a path crosses the line from `a` to `b`. */
function isCrossed(path: readonly PlotPoint[], a: PlotPoint, b: PlotPoint): boolean {
  for (let i = 1; i < path.length; i++) {
    const [c, d] = [path[i - 1], path[i]];
    if (sideOf(a, b, c) !== sideOf(a, b, d) && sideOf(c, d, a) !== sideOf(c, d, b)) return true;
  }
  return false;
}

/** Which side of the line from `a` to `b` a point is on. */
const sideOf = (a: PlotPoint, b: PlotPoint, [x, y]: PlotPoint): boolean =>
  (b[0] - a[0]) * (y - a[1]) > (b[1] - a[1]) * (x - a[0]);

function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width + 6 && b.x < a.x + a.width + 6 && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** The point that's a fraction of the way through a curve's points. */
function at(points: readonly PlotPoint[], part: number): PlotPoint {
  return points[Math.min(points.length - 1, Math.floor(part * points.length))];
}

/** Samples a curve at intervals of about one letter's width, to find out what a label would cover. */
function sample(points: readonly PlotPoint[]): PlotPoint[] {
  const dots: PlotPoint[] = [];
  let last: PlotPoint = [Number.NEGATIVE_INFINITY, 0];
  for (const [i, to] of points.entries()) {
    const from = i === 0 ? to : points[i - 1];
    const steps = Math.max(1, Math.ceil((Math.abs(to[0] - from[0]) + Math.abs(to[1] - from[1])) / SAMPLE_SPACING_PX));
    for (let k = 1; k <= steps; k++) {
      const dot: PlotPoint = [from[0] + ((to[0] - from[0]) * k) / steps, from[1] + ((to[1] - from[1]) * k) / steps];
      if (Math.abs(dot[0] - last[0]) + Math.abs(dot[1] - last[1]) < SAMPLE_SPACING_PX) continue;
      dots.push(dot);
      last = dot;
    }
  }
  return dots;
}

/** A point that the pointer can select. */
export interface SelectablePlotPoint {
  readonly x: number;
  readonly y: number;
}

const LINE_HEIGHT_PX = 19;

/** Places a point's tooltip. Returns the baseline of its first line, which side it's on, and the box that it covers. */
export function placePlotTooltip({ x, y }: SelectablePlotPoint, lines: readonly string[], frame: PlotBox) {
  const isRight = x < frame.right * 0.64;
  const height = lines.length * LINE_HEIGHT_PX;
  const top = y < frame.bottom - height - 20 ? y + 26 : y - height - 2;
  const start = isRight ? x + 16 : x - 16;
  const width = Math.max(...lines.map((line) => estimateTextWidth(line, FONT_SIZE_PX)));
  const covers: Box = { x: isRight ? start : start - width, y: top - FONT_SIZE_PX, width, height };
  return { x: start, y: top, isRight, covers };
}

/** The index of the nearest point, or -1 if none is within `reach`. */
export function nearestPlotPointIndex(
  spots: readonly SelectablePlotPoint[],
  x: number,
  y: number,
  reach: number,
): number {
  let best = -1;
  let least = reach * reach;
  for (const [i, spot] of spots.entries()) {
    const distance = (spot.x - x) ** 2 + (spot.y - y) ** 2;
    if (distance > least) continue;
    least = distance;
    best = i;
  }
  return best;
}
