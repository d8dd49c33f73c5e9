/** The paths inside a ring, for messages and for partition lines. */
import type { ServerId } from '../../engine/cluster-model';
import { clamp } from '../../engine/utils';
import { crownHeight } from '../marks/sizes';
import {
  distance,
  interpolatePoint,
  type Point,
  pointOnCurve,
  type QuadraticCurve,
  type Size,
  TAU,
  toward,
} from '../primitives/geometry';
import { bordersIn } from '../stage/layout/sides';
import type { ClientPlace, StageLayout } from '../stage/layout/stage-layout';

export interface Ring {
  readonly seating: readonly ServerId[];
  readonly hub: Point;
  readonly rx: number;
  readonly ry: number;
  /** The radius of a server. */
  readonly r: number;
}

/**
 * The direction from the hub to a position on the ring, which may be between two seats. A single server faces right.
 */
export function directionOf(place: number, count: number): Point {
  const angle = TAU * (place / count - (count === 1 ? 0 : count === 2 ? 0.5 : 0.25));
  // Rounded, so that the top seat is exactly above the hub.
  return { x: Math.round(Math.cos(angle) * 1e6) / 1e6, y: Math.round(Math.sin(angle) * 1e6) / 1e6 };
}

/** @param beyond how far outside the ring the point is */
export function pointOnRing({ seating, hub, rx, ry }: Ring, place: number, beyond = 0): Point {
  const { x, y } = directionOf(place, seating.length);
  return seating.length === 1 ? hub : { x: hub.x + (rx + beyond) * x, y: hub.y + (ry + beyond) * y };
}

/** How far a partition line extends outside the ring, in server radii. */
const OVERHANG = 0.35;
/**
 * At the left and right of the ring, a partition line's end moves up by at least this many pixels, so that it clears
 * the crown below it in the tightest ring. Toward the top and bottom, it moves less.
 */
const MIN_LIFT = 4.2;

/**
 * How far a message path's control point moves toward the hub, where 1 is the hub itself. Pulling more than `most`
 * would cross partition lines. With three servers, the paths of small messages bend outward instead.
 */
const PULL = { usual: 0.6, most: 1.3, ofThree: -0.35 };

/** The control point of the curve from `a` to `b` that passes through `via`. */
function controlThrough(a: Point, via: Point, b: Point): Point {
  const t = distance(a, via) / (distance(a, via) + distance(via, b));
  const { x, y } = pointOnCurve({ a, control: { x: 0, y: 0 }, b }, t);
  return { x: (via.x - x) / (2 * t * (1 - t)), y: (via.y - y) / (2 * t * (1 - t)) };
}

/**
 * @param underLog how far below the top server's center a partition line ends, or 0 if that server has no log on its
 * right
 */
export function ringPaths(
  ring: Ring,
  underLog: number,
): Pick<StageLayout, 'wayBetween' | 'wayOfClient' | 'cutsBetween'> {
  const { seating, hub, rx, ry, r } = ring;
  const count = seating.length;
  const seatOf = (id: ServerId) => pointOnRing(ring, seating.indexOf(id));
  /** Where a path meets a server. One that comes from above stops short, or a crown would hide its arrowhead. */
  const edgeOf = (seat: Point, control: Point, gap = 4): Point =>
    toward(
      seat,
      control,
      r + gap + crownHeight(r) * clamp(((seat.y - control.y) / distance(seat, control) - 0.88) * 20),
    );
  /** A path that bends to its right, so that a request and its response pass each other. */
  const bent = (from: Point, to: Point, pull: number): QuadraticCurve => {
    const { x, y } = interpolatePoint(interpolatePoint(from, to), hub, pull);
    const right = Math.min(40, r * 0.7) / distance(from, to);
    const control = { x: x - (to.y - from.y) * right, y: y + (to.x - from.x) * right };
    return { a: edgeOf(from, control, 3), control, b: edgeOf(to, control) };
  };
  const bottom = Math.max(...seating.map((id) => seatOf(id).y)) + r;
  /**
   * The end of a partition line, in the middle of the gap before a seat. It avoids crowns and the labels below the
   * ring.
   */
  const endOfCut = (place: number): Point => {
    const outside = pointOnRing(ring, place - 0.5, r * OVERHANG);
    const isAtLog = underLog > 0 && outside.x > hub.x && outside.y < hub.y;
    const highest = ry - underLog - crownHeight(r) / 2;
    const { x, y } = isAtLog ? interpolatePoint(hub, outside, Math.min(1, highest / (hub.y - outside.y))) : outside;
    const lift = Math.max(MIN_LIFT, crownHeight(r) / 2);
    return {
      x,
      y: Math.min(count > 2 ? bottom : y, y - lift * Math.abs(directionOf(place - 0.5, count).x)),
    };
  };
  /** How far a path must bend toward the hub, so that a message halfway between two seats stays clear of the discs. */
  const pullFor = ({ x, y }: Point, { width, height }: Size): number => {
    const [across, down] = [rx - r - width / 2, ry - r - height / 2].map((room) => Math.max(1, room));
    return 2 * (1 - 1 / Math.hypot((x - hub.x) / across, (y - hub.y) / down));
  };
  /** The nearest gap between two seats, through which a client's messages enter the ring. */
  const gapOf = ({ x, y }: Point): number => {
    const place = (count * Math.atan2((x - hub.x) / rx, (hub.y - y) / ry)) / TAU;
    return Math.floor(place) + 0.5;
  };
  return {
    wayBetween(from, to, message = { width: 0, height: 0 }) {
      const [a, b] = [seatOf(from), seatOf(to)];
      // With three servers, small messages can travel along the ring's sides, which leaves the hub free for a tally.
      if (count === 3 && message.width < distance(a, b) - 3.5 * r) return bent(a, b, PULL.ofThree);
      // The closer a straight path would be to the ring, and the larger its message, the more it bends toward the hub.
      const nearness = Math.cos((Math.PI * (seating.indexOf(from) - seating.indexOf(to))) / count) ** 2;
      const needed = message.width === 0 ? 0 : pullFor(interpolatePoint(a, b), message);
      return bent(a, b, clamp(needed, PULL.usual * nearness, PULL.most));
    },
    wayOfClient({ x, y, label }: ClientPlace, server, isRequest) {
      // The path starts on a side of the client that its label leaves free.
      const client = label.y > y + 10 ? { x: x + 20 * Math.sign(hub.x - x), y } : { x, y: y + 24 };
      const seat = seatOf(server);
      const gap = gapOf(client);
      const isBehindOthers =
        count > 3 && Math.abs(((seating.indexOf(server) - gap + 1.5 * count) % count) - count / 2) > 1;
      const { x: across, y: down } = isBehindOthers
        ? controlThrough(client, pointOnRing(ring, gap, -r / 2), seat)
        : interpolatePoint(client, seat);
      // A request bends upward more than its response, so that they pass each other.
      const control = { x: across, y: down - r * (isRequest ? 0.7 : 0.1) };
      const [a, b] = [client, edgeOf(seat, control)];
      return isRequest ? { a, control, b } : { a: b, control, b: a };
    },
    cutsBetween(sides) {
      const borders = bordersIn(seating, sides, 'ring');
      const arcs = borders.map((from, i) => ({ from, size: (borders[i + 1] ?? borders[0] + count) - from }));
      // Each side except the largest is cut off by one curve, which runs from gap to gap.
      return arcs
        .sort((one, other) => one.size - other.size)
        .slice(0, -1)
        .map(({ from, size }) => {
          const [a, b] = [from, from + size].map(endOfCut);
          const around = interpolatePoint(interpolatePoint(a, b), toward(pointOnRing(ring, from), hub, 2 * r), 2);
          // Cutting off one of many servers only takes a shallow curve, but in the lower half that curve would cross
          // its crown.
          const isAlone = size === 1 && count > 5 && directionOf(from, count).y < 0.3;
          const isShallow = isAlone && distance(a, around) < distance(a, hub);
          return { a, control: isShallow ? around : hub, b };
        });
    },
  };
}
