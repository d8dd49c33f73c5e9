/** SVG paths for messages, and for the arcs around servers. */
import {
  angleOnCurve,
  distance,
  type Point,
  pointOnCurve,
  polarPoint,
  type QuadraticCurve,
  roundToTenth,
  subCurve,
  TAU,
} from './geometry';

/** How far links curve to the sender's right, as a fraction of their length. So a response never covers its request. */
const LINK_CURVATURE = 0.09;

/**
 * The radii of the timer ring, of the wall around an isolated server, and of the selection, relative to the server's.
 */
export const TIMER_RING_RADIUS_RATIO = 1.22;
export const ISOLATION_RING_RADIUS_RATIO = 1.51;
export const SELECTION_ARC_RADIUS_RATIO = 1.43;

/**
 * Where a server of radius `r` wears its badge, and how large.
 *
 * @param hasTimer then the badge stands outside of the ring, whose last part it would hide
 */
export function roleBadgePosition(r: number, hasTimer: boolean): Point & { readonly r: number } {
  const size = Math.max(8.4, r * 0.27);
  const out = hasTimer ? r * 1.3 + size * 1.2 : r * 1.16;
  return hasTimer ? { x: -out * 0.74, y: -out * 0.67, r: size } : { x: -out * 0.866, y: -out * 0.5, r: size };
}

/**
 * The path of a message between two servers with rings of `radius` pixels. It starts and ends a little outside of them,
 * or closer if the servers are near each other.
 */
export function messageCurve(from: Point, to: Point, radius: number): QuadraticCurve {
  const length = distance(from, to);
  const gap = Math.max(0, Math.min(radius * 0.27, (length - 2 * radius) * 0.16));
  const ux = (to.x - from.x) / Math.max(1e-9, length);
  const uy = (to.y - from.y) / Math.max(1e-9, length);
  // The right-hand side in direction (ux, uy), with y growing downwards.
  const bow = 2 * LINK_CURVATURE * length;
  const whole: QuadraticCurve = {
    a: from,
    control: { x: (from.x + to.x) / 2 - uy * bow, y: (from.y + to.y) / 2 + ux * bow },
    b: to,
  };
  const edge = Math.min(0.45, curveExitAt(whole, radius + gap));
  return subCurve(whole, edge, 1 - edge);
}

/** The `t` at which a curve is `radius` away from its start. By symmetry, it is that far from its end at 1 - t. */
function curveExitAt(curve: QuadraticCurve, radius: number): number {
  let low = 0;
  let high = 0.5;
  for (let i = 0; i < 20; i++) {
    const middle = (low + high) / 2;
    if (distance(pointOnCurve(curve, middle), curve.a) < radius) low = middle;
    else high = middle;
  }
  return high;
}

/** Formats a number for a path, in tenths. */
export function formatSvgNumber(value: number): string {
  return String(roundToTenth(value));
}

/** A point in a path. */
export const formatSvgPoint = ({ x, y }: Point): string => `${formatSvgNumber(x)} ${formatSvgNumber(y)}`;

export function curvePath({ a, control, b }: QuadraticCurve): string {
  return `M${formatSvgPoint(a)}Q${formatSvgPoint(control)} ${formatSvgPoint(b)}`;
}

/** Three decimals: SVG derives an arc's centre from its ends, and coarser rounding would move it by many pixels. */
const roundToThousandth = (value: number): number => Number(value.toFixed(3));

/** A clockwise arc around the origin, with angles from 3 o'clock. */
function arcPath(radius: number, from: number, to: number): string {
  const start = polarPoint({ x: 0, y: 0 }, radius, from);
  const end = polarPoint({ x: 0, y: 0 }, radius, to);
  const large = to - from > Math.PI ? 1 : 0;
  const [x, y, r] = [start.x, start.y, radius].map(roundToThousandth);
  return `M${x} ${y}A${r} ${r} 0 ${large} 1 ${roundToThousandth(end.x)} ${roundToThousandth(end.y)}`;
}

/** Four short arcs on the diagonals, around the selected or focused server. */
export function selectionArcsPath(radius: number): string {
  return [0.125, 0.375, 0.625, 0.875]
    .map((turn) => arcPath(radius, (turn - 0.048) * TAU, (turn + 0.048) * TAU))
    .join('');
}

/** Two strokes that cross at the origin. */
export function crossPath(size: number): string {
  return `M${formatSvgNumber(-size)} ${formatSvgNumber(-size)}L${formatSvgNumber(size)} ${formatSvgNumber(size)}M${formatSvgNumber(size)} ${formatSvgNumber(-size)}L${formatSvgNumber(-size)} ${formatSvgNumber(size)}`;
}

/** A check mark at the origin, `size` pixels to each side. */
export function checkPath(size: number): string {
  return `M${formatSvgNumber(-size)} ${formatSvgNumber(size * 0.08)}L${formatSvgNumber(-size * 0.28)} ${formatSvgNumber(size * 0.76)}L${formatSvgNumber(size)} ${formatSvgNumber(-size * 0.72)}`;
}

/** Open arrow heads that show the direction of a message while nothing moves. */
export function directionArrowsPath(curve: QuadraticCurve, at: readonly number[], size: number): string {
  return at
    .map((t) => {
      const tip = pointOnCurve(curve, t);
      const angle = angleOnCurve(curve, t);
      const left = polarPoint(tip, size, angle + 2.5);
      const right = polarPoint(tip, size, angle - 2.5);
      return `M${formatSvgPoint(left)}L${formatSvgPoint(tip)}L${formatSvgPoint(right)}`;
    })
    .join('');
}

/** The outline of a disk without its top, `w` pixels to each side. */
export function diskPath(w: number): string {
  return `M${-w} ${-w * 0.7}V${w * 0.7}A${w} ${w * 0.42} 0 0 0 ${w} ${w * 0.7}V${-w * 0.7}A${w} ${w * 0.42} 0 0 0 ${-w} ${-w * 0.7}Z`;
}

export function diskTopPath(w: number): string {
  return `M${-w} ${-w * 0.7}A${w} ${w * 0.42} 0 1 0 ${w} ${-w * 0.7}A${w} ${w * 0.42} 0 1 0 ${-w} ${-w * 0.7}Z`;
}

/** The filled part of a disk during a write; `fraction` is 0 to 1. */
export function diskFillPath(size: number, fraction: number): string {
  const top = (size * (0.7 - 1.4 * fraction)).toFixed(1);
  const [x, y, ry] = [size, size * 0.7, size * 0.42].map((value) => value.toFixed(1));
  return `M-${x} ${top}V${y}A${x} ${ry} 0 0 0 ${x} ${y}V${top}A${x} ${ry} 0 0 1 -${x} ${top}Z`;
}
