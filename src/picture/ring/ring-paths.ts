/** The lines inside a ring: the ways of messages, and cuts. */
import type { ServerId } from '../../engine/cluster-model';
import { crownHeight } from '../marks/sizes';
import { distance, interpolatePoint, type Point, type QuadraticCurve, TAU, towards } from '../primitives/geometry';
import { bordersIn } from '../stage/sides';
import type { ClientPlace, StageLayout } from '../stage/stage-layout';

export interface Ring {
  readonly seating: readonly ServerId[];
  readonly hub: Point;
  readonly rx: number;
  readonly ry: number;
  /** The radius of a server. */
  readonly r: number;
}

/** From the hub to a place, which may lie between two seats. One server is alone in the middle, and faces right. */
export function directionOf(place: number, count: number): Point {
  const angle = TAU * (place / count - (count === 1 ? 0 : count === 2 ? 0.5 : 0.25));
  // Rounded, so that the top seat is exactly above the hub.
  return { x: Math.round(Math.cos(angle) * 1e6) / 1e6, y: Math.round(Math.sin(angle) * 1e6) / 1e6 };
}

/** @param beyond how far outside the ring */
export function pointOnRing({ seating, hub, rx, ry }: Ring, place: number, beyond = 0): Point {
  const { x, y } = directionOf(place, seating.length);
  return seating.length === 1 ? hub : { x: hub.x + (rx + beyond) * x, y: hub.y + (ry + beyond) * y };
}

/** How far a cut reaches out of the ring, in radii of a server. */
const OVERHANG = 0.35;

export function ringPaths(ring: Ring): Pick<StageLayout, 'wayBetween' | 'wayOfClient' | 'cutsBetween'> {
  const { seating, hub, r } = ring;
  const count = seating.length;
  const seatOf = (id: ServerId) => pointOnRing(ring, seating.indexOf(id));
  /** The path bends to its right, so that a message and its answer pass each other. */
  const bent = (from: Point, to: Point, pull: number): QuadraticCurve => {
    const { x, y } = interpolatePoint(interpolatePoint(from, to), hub, pull);
    const right = Math.min(40, r * 0.7) / distance(from, to);
    const control = { x: x - (to.y - from.y) * right, y: y + (to.x - from.x) * right };
    return { a: towards(from, control, r + 3), control, b: towards(to, control, r + 4) };
  };
  const bottom = Math.max(...seating.map((id) => seatOf(id).y)) + r;
  /** The end of a cut, in the middle of the gap before a seat. It avoids crowns, and the words below the ring. */
  const endOfCut = (place: number): Point => {
    const { x, y } = pointOnRing(ring, place - 0.5, r * OVERHANG);
    return {
      x,
      y: Math.min(count > 2 ? bottom : y, y - (crownHeight(r) / 2) * Math.abs(directionOf(place - 0.5, count).x)),
    };
  };
  return {
    wayBetween(from, to) {
      // The nearer a straight way would be to the ring, the more it bends towards the hub.
      const nearness = Math.cos((Math.PI * (seating.indexOf(from) - seating.indexOf(to))) / count) ** 2;
      return bent(seatOf(from), seatOf(to), 0.6 * nearness);
    },
    wayOfClient({ x, y, label }: ClientPlace, server, isRequest) {
      // The path starts on a side of the client that its label leaves free.
      const client = label.y > y + 10 ? { x: x + 20 * Math.sign(hub.x - x), y } : { x, y: y + 24 };
      const seat = seatOf(server);
      const pull = count > 2 && distance(client, seat) > distance(client, hub) ? 0.8 : 0;
      // The path bends upward, clear of the ends of cuts. A request bends more than its answer.
      const { x: across, y: down } = interpolatePoint(interpolatePoint(client, seat), hub, pull);
      const control = { x: across, y: down - r * (isRequest ? 0.7 : 0.1) };
      const [a, b] = [client, towards(seat, control, r + 4)];
      return isRequest ? { a, control, b } : { a: b, control, b: a };
    },
    cutsBetween(sides) {
      const borders = bordersIn(seating, sides, 'ring');
      const arcs = borders.map((from, i) => ({ from, size: (borders[i + 1] ?? borders[0] + count) - from }));
      // Every side but the largest is cut off by one curve, from gap to gap.
      return arcs
        .sort((one, other) => one.size - other.size)
        .slice(0, -1)
        .map(({ from, size }) => {
          const [a, b] = [from, from + size].map(endOfCut);
          const around = interpolatePoint(interpolatePoint(a, b), towards(pointOnRing(ring, from), hub, 2 * r), 2);
          const isShallow = size === 1 && distance(a, around) < distance(a, hub) && count > 5;
          return { a, control: isShallow ? around : hub, b };
        });
    },
  };
}
