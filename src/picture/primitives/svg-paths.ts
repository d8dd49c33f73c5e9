/** SVG paths for lines and small symbols. */
import {
  angleOnCurve,
  distance,
  type Point,
  pointOnCurve,
  polarPoint,
  type QuadraticCurve,
  roundToTenth,
  TAU,
  toward,
} from './geometry';

export const formatSvgPoint = ({ x, y }: Point): string => `${roundToTenth(x)} ${roundToTenth(y)}`;

export function curvePath({ a, control, b }: QuadraticCurve): string {
  return `M${formatSvgPoint(a)}Q${formatSvgPoint(control)} ${formatSvgPoint(b)}`;
}

const ORIGIN: Point = { x: 0, y: 0 };

/** Two strokes that cross, `size` pixels to each side. */
export function crossPath(size: number, { x, y } = ORIGIN): string {
  const [across, back] = [2 * size, -2 * size].map(roundToTenth);
  return `M${formatSvgPoint({ x: x - size, y: y - size })}l${across} ${across}m0 ${back}l${back} ${across}`;
}

export function circlePath(r: number, { x, y } = ORIGIN): string {
  const half = `a${roundToTenth(r)} ${roundToTenth(r)} 0 1 0`;
  return `M${formatSvgPoint({ x: x - r, y })}${half} ${2 * roundToTenth(r)} 0${half} ${-2 * roundToTenth(r)} 0`;
}

/**
 * A band inside a circle, clockwise from 12 o'clock. Each edge is made of three arcs, because the center of a longer
 * arc moves visibly when its endpoints are rounded.
 */
export function rimPath(r: number, thickness: number, fraction: number): string {
  const edge = (radius: number, thirds: readonly number[], sweep: 0 | 1) =>
    thirds
      .map((third) => formatSvgPoint(polarPoint(ORIGIN, radius, ((third / 3) * fraction - 1 / 4) * TAU)))
      .join(`A${formatSvgPoint({ x: radius, y: radius })} 0 0 ${sweep} `);
  return `M${edge(r, [0, 1, 2, 3], 1)}L${edge(r - thickness, [3, 2, 1, 0], 0)}Z`;
}

/** A triangle that points up at a cell. */
export const POINTER_PATH = 'M0 -5l6 9h-12z';

const CROWN = [
  [-0.62, 0],
  [-0.78, -0.82],
  [-0.34, -0.46],
  [0, -1],
  [0.34, -0.46],
  [0.78, -0.82],
  [0.62, 0],
];

/** A crown with its base at the origin. */
export const crownPath = (height: number): string =>
  `M${CROWN.map(([x, y]) => formatSvgPoint({ x: x * height, y: y * height })).join('L')}Z`;

/** A check mark, `size` pixels to each side. */
export function checkPath(size: number, { x, y } = ORIGIN): string {
  const point = (across: number, down: number) => formatSvgPoint({ x: x + across * size, y: y + down * size });
  return `M${point(-1, 0.08)}L${point(-0.28, 0.76)}L${point(1, -0.72)}`;
}

/** A question mark as a path instead of text, because many of them may be drawn at once. */
export const questionPath = (r: number) => {
  const s = roundToTenth(r * 0.3);
  return `M${-s} ${roundToTenth(-s * 0.8)}a${s} ${s} 0 1 1 ${roundToTenth(s * 1.5)} ${roundToTenth(s * 0.85)}q${roundToTenth(-s * 0.5)} ${roundToTenth(s * 0.3)} ${roundToTenth(-s * 0.5)} ${roundToTenth(s * 0.6)}m0 ${roundToTenth(s * 1.2)}v.1`;
};

/** Two upright bars that extend `size` pixels above and below the origin. */
export const pausePath = (size: number): string =>
  [-0.55, 0.55].map((side) => `M${formatSvgPoint({ x: side * size, y: -size })}V${size}`).join('');

/** An open arrowhead at the end of a curve. */
export function arrowHeadPath(curve: QuadraticCurve, size = 7): string {
  const [left, right] = [2.65, -2.65].map((turn) => polarPoint(curve.b, size, angleOnCurve(curve, 1) + turn));
  return `M${formatSvgPoint(left)}L${formatSvgPoint(curve.b)}L${formatSvgPoint(right)}`;
}

export const arrowPath = (curve: QuadraticCurve): string => curvePath(curve) + arrowHeadPath(curve);

/** A line through these points, with corners of this radius wherever there's room. */
export const roundedPath = (points: readonly Point[], corner: number): string =>
  points
    .map((point, i) => {
      const [a, b] = [points[i - 1], points[i + 1]];
      if (!a || !b) return `${a ? 'L' : 'M'}${formatSvgPoint(point)}`;
      const r = Math.min(corner, distance(point, a) / 2, distance(point, b) / 2);
      return `L${formatSvgPoint(toward(point, a, r))}Q${formatSvgPoint(point)} ${formatSvgPoint(toward(point, b, r))}`;
    })
    .join('');

/** A closed arrowhead. It's small enough for its own stroke to fill it. */
export function solidHeadPath(tip: Point, behind: Point, size: number): string {
  const angle = Math.atan2(behind.y - tip.y, behind.x - tip.x);
  const [left, right] = [0.42, -0.42].map((turn) => polarPoint(tip, size, angle + turn));
  return `M${[tip, left, toward(tip, behind, size * 0.7), right].map(formatSvgPoint).join('L')}Z`;
}

/** An arrow that leaves `from` to the right, runs up or down at `x`, and turns left to reach `to`. */
export function bracketArrowPath(from: Point, x: number, to: Point): string {
  const r = Math.min(12, Math.abs(to.y - from.y) / 2, (x - Math.max(from.x, to.x)) / 2);
  const turn = r * Math.sign(to.y - from.y);
  const at = (dx: number, y: number) => formatSvgPoint({ x: x + dx, y });
  const corner = { x, y: to.y };
  return (
    `M${formatSvgPoint(from)}L${at(-r, from.y)}Q${at(0, from.y)} ${at(0, from.y + turn)}` +
    `L${at(0, to.y - turn)}Q${at(0, to.y)} ${at(-r, to.y)}L${formatSvgPoint(to)}` +
    arrowHeadPath({ a: corner, control: corner, b: to })
  );
}

/** A stroke across a curve at `t`, `size` pixels to each side. */
export function barPath(curve: QuadraticCurve, t: number, size: number): string {
  const ends = [1, -1].map((side) =>
    polarPoint(pointOnCurve(curve, t), size, angleOnCurve(curve, t) + (side * TAU) / 4),
  );
  return `M${ends.map(formatSvgPoint).join('L')}`;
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
