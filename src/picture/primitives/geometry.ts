import type { ServerId } from '../../engine/cluster-model';
import type { ServerView } from '../../engine/trace/frame-types';

/** Points, curves, and circles. Lengths are in pixels, angles are in radians, and y grows downward. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Point, Size {}

/** A quadratic Bézier curve from `a` to `b`. */
export interface QuadraticCurve {
  readonly a: Point;
  readonly control: Point;
  readonly b: Point;
}

export const TAU = 2 * Math.PI;

/**
 * Rounds to a tenth of a pixel. Finer steps are invisible, and an attribute that hasn't changed doesn't need to be
 * rewritten.
 */
export function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}

export const mix = (from: number, to: number, t: number): number => from + (to - from) * t;

export const boxAround = ({ x, y }: Point, width: number, height = width): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

export function distance(a: Point, b: Point): number {
  return Math.hypot(b.x - a.x, b.y - a.y);
}

/** The point at `t` (0 to 1) on the line from `a` to `b`. */
export function interpolatePoint(a: Point, b: Point, t = 0.5): Point {
  return { x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t };
}

/** The point that's `length` away from `from`, in the direction of `to`. */
export const toward = (from: Point, to: Point, length: number): Point =>
  interpolatePoint(from, to, length / Math.max(1e-9, distance(from, to)));

/** The point at a distance and angle from `center`, clockwise from 3 o'clock. */
export function polarPoint(center: Point, radius: number, angle: number): Point {
  return { x: center.x + radius * Math.cos(angle), y: center.y + radius * Math.sin(angle) };
}

/** The point at `t` (0 to 1) on the curve. */
export function pointOnCurve({ a, control, b }: QuadraticCurve, t: number): Point {
  const s = 1 - t;
  return {
    x: s * s * a.x + 2 * s * t * control.x + t * t * b.x,
    y: s * s * a.y + 2 * s * t * control.y + t * t * b.y,
  };
}

/** The direction of the curve at `t`, clockwise from 3 o'clock. */
export function angleOnCurve({ a, control, b }: QuadraticCurve, t: number): number {
  const s = 1 - t;
  return Math.atan2(s * (control.y - a.y) + t * (b.y - control.y), s * (control.x - a.x) + t * (b.x - control.x));
}

/** The part of the curve between two positions. If `from` is larger than `to`, it is reversed. */
export function subCurve(curve: QuadraticCurve, from: number, to: number): QuadraticCurve {
  const { a, control, b } = curve;
  // The new control point is the curve's blossom (polar form) at (from, to).
  const middle = interpolatePoint(interpolatePoint(a, control, from), interpolatePoint(control, b, from), to);
  return { a: pointOnCurve(curve, from), control: middle, b: pointOnCurve(curve, to) };
}

/** The side of the line through `a` and `b` that the point is on: positive to the right when going from a to b. */
export function sideOfLine(a: Point, b: Point, point: Point): number {
  return (b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x);
}

/** Whether two boxes overlap when each is grown by `gap / 2`. */
export const boxesOverlap = (one: Box, other: Box, gap = 0): boolean => overlapDepth(one, other) > -gap;

/** How far two boxes reach into each other; negative if they are apart. */
export const overlapDepth = (a: Box, b: Box): number =>
  Math.min(a.x + a.width - b.x, b.x + b.width - a.x, a.y + a.height - b.y, b.y + b.height - a.y);

const NARROW = /[\s.,:;'’|!ijlrtfI()[\]]/;
const WIDE = /[mwMW@%←→]/;
const IDEOGRAPH = /[\u2e80-\u9fff\uff00-\uffef]/;
const CAPITAL = /[A-Z]/;
const ASCII_WIDTHS = Array.from({ length: 128 }, (_, code) => charWidth(String.fromCharCode(code)));

/**
 * Estimates the width of text in the interface font, because measuring it would force a layout. The estimate is within
 * 10%, and is usually too large.
 */
export function estimateTextWidth(text: string, fontSize: number): number {
  let ems = 0;
  for (const char of text) ems += ASCII_WIDTHS[char.charCodeAt(0)] ?? charWidth(char);
  return ems * fontSize;
}

function charWidth(char: string): number {
  if (/\p{Bidi_Control}/u.test(char)) return 0;
  if (IDEOGRAPH.test(char)) return 1;
  if (NARROW.test(char)) return 0.3;
  if (WIDE.test(char)) return 0.84;
  return CAPITAL.test(char) ? 0.6 : 0.52;
}

/**
 * The leader whose nextIndex and matchIndex are shown. That's the selected server if it's a leader, and otherwise the
 * leader with the highest term. Crashed servers don't count.
 */
export function leaderWhoseIndexesAreShown(servers: readonly ServerView[], chosen: ServerId | null): ServerView | null {
  const leaders = servers.filter((server) => server.role === 'leader' && server.status !== 'crashed');
  const own = leaders.find((server) => server.id === chosen);
  return own ?? leaders.reduce<ServerView | null>((best, one) => (best && best.term >= one.term ? best : one), null);
}
