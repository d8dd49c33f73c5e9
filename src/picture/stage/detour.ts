/** Ways that pass between the servers and their logs. */
import { cross, least, range, sum } from 'd3';
import {
  distance,
  interpolatePoint,
  isBoxInside,
  overlapArea,
  type Point,
  pointOnCurve,
  type QuadraticCurve,
  type Size,
} from '../primitives/geometry';
import { boxAround } from '../primitives/label-placer';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { crosses, type PartitionWallSegment } from './partition-walls';
import { remember } from './remember';
import type { StageLayout } from './stage-layout';

const SAMPLES = range(0.05, 1, 0.05);
/** The control points that are tried: along the straight way and across it, in its lengths. */
const CONTROLS = cross([0.5, 0.1, 0.9], range(-0.9, 1, 0.1));
/** Half a small message. */
const CLEARANCE = 10;
/** A pixel inside a server is as bad as bending a way by so many. */
const INTRUSION = 12;

/** How much of the logs a message hides, as a width of cells. */
function hidden({ logs, cell }: StageLayout, point: Point, { width, height }: Size): number {
  const box = boxAround(point, width, height);
  return sum(logs, ({ x, y, width }) => overlapArea(box, { x, y, width, height: cell.height }) / cell.height);
}

/**
 * Bends a way as little as it takes. Its ends must stand still, or it would jump from one side to the other.
 *
 * @param message its size, unless it passes under the logs
 */
export function detour(
  layout: StageLayout,
  way: QuadraticCurve,
  walls: readonly PartitionWallSegment[] = [],
  message?: Size,
): QuadraticCurve {
  const { places, r, size } = layout;
  const { a, b } = way;
  const faults = (curve: QuadraticCurve) =>
    sum(SAMPLES, (t) => {
      const [last, point] = [pointOnCurve(curve, t - 0.05), pointOnCurve(curve, t)];
      if (walls.some(({ from, to }) => crosses(from, to, last, point))) return 40 * r;
      if (!isBoxInside(boxAround(point, CLEARANCE), size)) return r;
      const covered = message ? hidden(layout, point, message) / 2 : 0;
      return (
        covered +
        sum(places, (place) => {
          const clear = Math.min(r * TIMER_RING_RADIUS_RATIO + CLEARANCE, distance(place, a), distance(place, b));
          return Math.max(0, clear - distance(place, point));
        })
      );
    });
  return remember(
    places,
    `${a.x} ${a.y} ${b.x} ${b.y} ${way.control.y} ${message?.width} ${message?.height} ${JSON.stringify(walls)}`,
    () => {
      if (faults(way) === 0) return way;
      const others = CONTROLS.map(([along, across]) => {
        const { x, y } = interpolatePoint(a, b, along);
        return { a, b, control: { x: x + (a.y - b.y) * across, y: y + (b.x - a.x) * across } };
      });
      return least([way, ...others], (one) => faults(one) * INTRUSION + distance(one.control, way.control)) ?? way;
    },
  );
}

/** Where an envelope may start or end: further along its link, and nearer to the centre, as parts of those ways. */
const ENDS = cross(range(0, 0.4, 0.05), range(0, 0.7, 0.1));

/** An envelope with words keeps to the free inside of the ring. Its trail still leads from server to server. */
export function wayOfEnvelope(
  layout: StageLayout,
  link: QuadraticCurve,
  walls: readonly PartitionWallSegment[],
  { width, height }: Size,
) {
  const { places, center, r, logs } = layout;
  const size = { width, height };
  return remember(logs, JSON.stringify([link, walls, size]), () => {
    const covered = (point: Point) =>
      hidden(layout, point, size) +
      sum(places, (place) => overlapArea(boxAround(point, width, height), boxAround(place, 2.4 * r)) / height);
    const [a, b] = [link.a, link.b].map((end, i) => {
      const points = ENDS.map(([along, inwards]) =>
        interpolatePoint(pointOnCurve(link, Math.abs(i - along)), center, inwards),
      ).filter((point) => !walls.some(({ from, to }) => crosses(from, to, end, point)));
      return least(points, (point) => 3 * covered(point) + distance(point, end)) ?? end;
    });
    const way = detour(layout, { a, control: pointOnCurve(link, 0.5), b }, walls, size);
    const control = interpolatePoint(interpolatePoint(link.a, link.b), pointOnCurve(way, 0.5), 2);
    return { way, trail: { ...link, control } };
  });
}
