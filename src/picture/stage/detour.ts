/** Ways that pass between the servers. */
import { cross, least, range, sum } from 'd3';
import { distance, interpolatePoint, isBoxInside, pointOnCurve, type QuadraticCurve } from '../primitives/geometry';
import { boxAround } from '../primitives/label-placer';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { crosses, type PartitionWallSegment } from './partition-walls';
import { remember } from './remember';
import type { ServerPlaces } from './server-places';

const SAMPLES = range(0.05, 1, 0.05);
/** The control points that are tried: along the straight way and across it, in its lengths. */
const CONTROLS = cross([0.5, 0.1, 0.9], range(-0.9, 1, 0.1));
/** Half a small message. */
const CLEARANCE = 10;
/** A pixel inside a server is as bad as bending a way by so many. */
const INTRUSION = 12;

/** Bends a way as little as it takes. Its ends must stand still, or it would jump from one side to the other. */
export function detour(
  layout: ServerPlaces,
  way: QuadraticCurve,
  walls: readonly PartitionWallSegment[] = [],
): QuadraticCurve {
  const { places, r, size } = layout;
  const { a, b } = way;
  const faults = (curve: QuadraticCurve) =>
    sum(SAMPLES, (t) => {
      const [last, point] = [pointOnCurve(curve, t - 0.05), pointOnCurve(curve, t)];
      if (walls.some(({ from, to }) => crosses(from, to, last, point))) return 20 * r;
      if (!isBoxInside(boxAround(point, CLEARANCE), size)) return r;
      return sum(places, (place) => {
        const clear = Math.min(r * TIMER_RING_RADIUS_RATIO + CLEARANCE, distance(place, a), distance(place, b));
        return Math.max(0, clear - distance(place, point));
      });
    });
  return remember(places, `${a.x} ${a.y} ${b.x} ${b.y} ${way.control.y} ${JSON.stringify(walls)}`, () => {
    if (faults(way) === 0) return way;
    const others = CONTROLS.map(([along, across]) => {
      const { x, y } = interpolatePoint(a, b, along);
      return { a, b, control: { x: x + (a.y - b.y) * across, y: y + (b.x - a.x) * across } };
    });
    return least([way, ...others], (one) => faults(one) * INTRUSION + distance(one.control, way.control)) ?? way;
  });
}
