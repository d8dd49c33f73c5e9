/** The measures of a ballot strip: a pip for each voter, and a notch at the majority. */
import type { VoteTallyRow } from '../../engine/trace/decision-evidence';
import {
  type Box,
  boxesOverlap,
  boxTouchesCircle,
  distance,
  isBoxInside,
  type Point,
  polarPoint,
  type Size,
  TAU,
} from './geometry';
import { boxAround, centerOf } from './label-placer';
import { ringHeight, type StageLayout } from './stage-layout';
import { ISOLATION_RING_RADIUS_RATIO, roleBadgePosition } from './svg-paths';
import { timerOuterRadius } from './timer-rings';

export interface VoteTallyShape extends Size {
  /** The radius of a pip, and the distance between two. */
  readonly pip: number;
  readonly step: number;
  /** The height of a row. */
  readonly line: number;
  /** What a pip has room for, and in which size. */
  readonly label: 'name' | 'digit' | 'none';
  readonly font: number;
}

/** The least radii of pips that hold a name such as S3, and its digit alone, in letters of 12 pixels. */
export const MIN_VOTE_DOT_RADIUS_FOR_NAME = 9.5;
export const MIN_VOTE_DOT_RADIUS_FOR_DIGIT = 6.5;

/** The least radius of a pip without a label. */
export const MIN_VOTE_DOT_RADIUS = 3.6;

const longest = (rows: readonly VoteTallyRow[]): number => Math.max(1, ...rows.map(({ votes }) => votes.length));

/** @param least the smallest font size, in pixels */
export function voteTallyShape(rows: readonly VoteTallyRow[], pip: number, least = 12): VoteTallyShape {
  const room = (pip * 12) / least;
  const label =
    room >= MIN_VOTE_DOT_RADIUS_FOR_NAME ? 'name' : room >= MIN_VOTE_DOT_RADIUS_FOR_DIGIT ? 'digit' : 'none';
  const step = pip * 2 + 3;
  const line = Math.max(10, pip * 2 + 5);
  return {
    pip,
    step,
    line,
    label,
    font: Math.max(least, pip * 1.15),
    width: step * longest(rows) + 4,
    height: line * rows.length,
  };
}

export interface PlacedVoteTally {
  readonly rows: readonly VoteTallyRow[];
  readonly shape: VoteTallyShape;
  readonly box: Box;
}

/** The strip of a server of radius `r` at `center`: below its timer. */
export function serverVoteTallyLayout(
  rows: readonly VoteTallyRow[],
  center: Point,
  r: number,
  least = 12,
): PlacedVoteTally {
  const wanted =
    r >= 40 && rows.length === 1
      ? Math.max(MIN_VOTE_DOT_RADIUS_FOR_NAME, r * 0.21)
      : MIN_VOTE_DOT_RADIUS_FOR_DIGIT * Math.min(least / 12, 1.5);
  const fitting = Math.min(wanted, (r * 1.4) / longest(rows), (r * 0.5) / rows.length);
  const shape = voteTallyShape(rows, Math.max(MIN_VOTE_DOT_RADIUS, fitting), least);
  const { width, height } = shape;
  return {
    rows,
    shape,
    box: { x: center.x - width / 2, y: center.y + timerOuterRadius(r) + TIMER_GAP_PX, width, height },
  };
}

/** The height below which a ring is low, in radii. */
const LOW_RING = 5.5;

/** Between a timer and a strip. */
const TIMER_GAP_PX = 2;

/**
 * The strip of each server, clear of timers, badges, labels and the other strips. Only on a stage that has no such
 * place does it lie on the rim of its server.
 *
 * @param ballots what each server counts, or null; index 0 is S1
 * @param written other texts on the stage
 */
export function placeVoteTallies(
  layout: StageLayout,
  ballots: readonly (readonly VoteTallyRow[] | null)[],
  written: readonly Box[],
): (PlacedVoteTally | null)[] {
  const { places, r, size, lines, font, center } = layout;
  const isLow = ringHeight(layout) < LOW_RING * r;
  const badge = roleBadgePosition(r, true);
  const taken = [...written, ...(lines === 0 ? [] : places.map(({ label }) => label.box))];
  const isFree = (box: Box) =>
    isBoxInside(box, size) &&
    !taken.some((other) => boxesOverlap(other, box)) &&
    !places.some(
      ({ x, y }) =>
        boxTouchesCircle(box, { x, y }, timerOuterRadius(r)) ||
        boxTouchesCircle(box, { x: x + badge.x, y: y + badge.y }, badge.r),
    );
  return ballots.map((rows, i) => {
    const place = places[i];
    if (rows === null || place === undefined) return null;
    const full = serverVoteTallyLayout(rows, place, r, font.least);
    const small = voteTallyShape(rows, MIN_VOTE_DOT_RADIUS, font.least);
    // A low ring needs its inside for the messages.
    const isInTheWay = (box: Box) => Number(isLow && distance(centerOf(box), center) < distance(place, center));
    const choices = [full.shape, small].flatMap((shape) =>
      placesAround(place, timerOuterRadius(r) + TIMER_GAP_PX, shape)
        .sort((a, b) => isInTheWay(a) - isInTheWay(b))
        .map((box) => ({ rows, shape, box })),
    );
    const onRim = { ...full, box: { ...full.box, y: place.y + r * ISOLATION_RING_RADIUS_RATIO - full.shape.line } };
    const furtherOut = () => {
      const box = placesOnOrbits(place, timerOuterRadius(r) + TIMER_GAP_PX, small).find(isFree);
      return box && { rows, shape: small, box };
    };
    const ballot = choices.find(({ box }) => isFree(box)) ?? furtherOut() ?? onRim;
    taken.push(ballot.box);
    return ballot;
  });
}

/** Below or above a disc, in the middle if possible; else at its sides. */
function placesAround({ x, y }: Point, reach: number, { width, height }: Size): Box[] {
  const stacked = [0, 0.15, -0.15, 0.3, -0.3, 0.45, -0.45].flatMap((aside) =>
    [y + reach, y - reach - height].map((top) => ({ x: x + (aside - 0.5) * width, y: top })),
  );
  const beside = [y - height / 2, y].flatMap((top) =>
    [x - reach - width, x + reach].map((left) => ({ x: left, y: top })),
  );
  return [...stacked, ...beside].map((corner) => ({ ...corner, width, height }));
}

/** All around a disc, nearest first. */
function placesOnOrbits(center: Point, reach: number, { width, height }: Size): Box[] {
  return [0, 6, 12, 20, 30].flatMap((gap) =>
    Array.from({ length: 32 }, (_, i) => {
      const { x, y } = polarPoint({ x: 0, y: 0 }, 1, (i / 32) * TAU);
      const at = { x: center.x + x * (reach + gap + width / 2), y: center.y + y * (reach + gap + height / 2) };
      return boxAround(at, width, height);
    }),
  );
}
