/** Keeps arrows off the rest of the picture. A line passes behind whatever is in its way, as it would on a whiteboard. */
import { pairs, range } from 'd3';
import { boxOfMark } from '../../marks/mark-box';
import type { Mark } from '../../marks/mark-types';
import { type Box, distance, interpolatePoint, type Point } from '../../primitives/geometry';
import { formatSvgPoint } from '../../primitives/svg-paths';
import { type ArrowRoute, BEFORE_CROSS, CROSS } from './arrow-route';

/** The distance between the dots that stand for a line. */
const STEP = 2;

export const dotsOn = (points: readonly Point[]): Point[] => [
  ...pairs(points).flatMap(([a, b]) =>
    range(0, 1, STEP / Math.max(STEP, distance(a, b))).map((t) => interpolatePoint(a, b, t)),
  ),
  ...points.slice(-1),
];

export const holds = ({ x, y, width, height }: Box, point: Point, margin = 0): boolean =>
  point.x > x - margin && point.x < x + width + margin && point.y > y - margin && point.y < y + height + margin;

/** Whether a mark has a shape that an arrow or its word would hide. */
export const isSolid = ({ opacity, type }: Mark): boolean => opacity > 0.1 && type !== 'box' && type !== 'rim';

/** Returns a test for whether a point is on one of these marks, or within a margin of it. */
export function touchTest(marks: readonly Mark[]): (point: Point, margin?: number) => boolean {
  const standing = marks.filter((mark) => isSolid(mark) && mark.flight === undefined);
  const discs = standing.filter((mark) => mark.type === 'server' || mark.type === 'client');
  const boxes = standing.flatMap((mark) => (discs.some((disc) => disc === mark) ? [] : (boxOfMark(mark) ?? [])));
  return (point, margin = 0) =>
    boxes.some((box) => holds(box, point, margin)) || discs.some((disc) => distance(disc, point) < disc.r + margin);
}

export interface OpenArrowRoute extends ArrowRoute {
  /** The parts of the line that are drawn. */
  readonly pieces: readonly (readonly Point[])[];
}

/** Leaves gaps in a route where it touches something, and moves its cross back until that's clear. Null if it never is. */
export function withGaps(route: ArrowRoute, touches: ReturnType<typeof touchTest>): OpenArrowRoute | null {
  const whole = dotsOn(route.points);
  const isCrossClear = route.cross === undefined || !touches(route.cross, CROSS);
  if (isCrossClear && !whole.some((dot) => touches(dot))) return { ...route, pieces: [route.points] };
  const cross = isCrossClear ? route.cross : whole.findLast((dot) => !touches(dot, CROSS + 1));
  if (route.cross && !cross) return null;
  const last = isCrossClear || !cross ? whole.length : whole.indexOf(cross) - BEFORE_CROSS / STEP;
  const dots = whole.slice(0, Math.max(2, last));
  const pieces: Point[][] = [[]];
  for (const dot of dots) {
    if (touches(dot, 1.5)) pieces.push([]);
    else pieces[pieces.length - 1].push(dot);
  }
  const drawn = pieces.filter(({ length }) => length > 1);
  const d = drawn.map((piece) => `M${piece.map(formatSvgPoint).join('L')}`).join('');
  return { ...route, d, cross, points: drawn.length > 0 ? drawn.flat() : dots, pieces: drawn };
}
