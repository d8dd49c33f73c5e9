/** Routes arrows inside the ring, each near the path that its message took. */
import { greatest, range } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import { crownHeight } from '../marks/sizes';
import {
  distance,
  interpolatePoint,
  type Point,
  pointOnCurve,
  type QuadraticCurve,
  subCurve,
  toward,
} from '../primitives/geometry';
import { curvePath } from '../primitives/svg-paths';
import { type ArrowRoute, BEFORE_CROSS, CROSS } from '../stage/network/arrow-route';
import { BLOCKED_AT, shareAtCut } from '../stage/network/network-marks';
import { type Arrow, exchangeOf, fanOf, receiverOf, senderOf } from '../stage/scene/exchanges';
import type { StageScene } from '../stage/scene/stage-scene';

/** How far a lost reply gets: this share of its path, but no more than this many of a server's radii. */
const LOST = { share: 0.45, radii: 2 };
/** With more arrows than this, a reply stands for its request too, unless that changed something. */
const MAX_ARROWS = 7;
/** Where a word may stand, as shares of the path. Near the server that was asked, a fan's arrows are far apart. */
const SPOTS = [0.45, 0.28, 0.62];
/** If another arrow runs alongside, the word stands this many pixels to the right instead. */
const BESIDE = [14, 26];
/** How much further each arrow on a shared link bends, in a server's radii. */
const SWING = 1.2;
const PIECES = 16;
const GAP = 4;
/** With more servers than this, a straighter arrow would graze the discs between its ends. */
const MAX_STRAIGHTENED = 6;

/** Moves a point to the right of a curve's direction. */
function toRight({ x, y }: Point, { a, b }: QuadraticCurve, pixels: number): Point {
  const share = pixels / (distance(a, b) || 1);
  return { x: x - (b.y - a.y) * share, y: y + (b.x - a.x) * share };
}

/** A message keeps to its right. Its arrow takes the middle of the way, unless another one comes toward it. */
function curveOf({ layout, clients, frame, history }: StageScene, arrow: Arrow, all: readonly Arrow[]): QuadraticCurve {
  if (arrow.topic === 'client')
    return layout.wayOfClient(layout.clients[clients.indexOf(arrow.asker)], arrow.other, !arrow.isReply);
  const [from, to] = [senderOf(arrow), receiverOf(arrow)];
  const there = layout.wayBetween(from, to);
  // Each further arrow on the same link swings out wider than the one before it.
  const place = all
    .filter((one) => one.topic !== 'client' && senderOf(one) === from && receiverOf(one) === to)
    .indexOf(arrow);
  if (place > 0) return { ...there, control: toRight(there.control, there, place * SWING * layout.r) };
  const isOpposed =
    all.some((one) => one.topic !== 'client' && senderOf(one) === to && receiverOf(one) === from) ||
    history.journeys.some(({ end, flight: { packet } }) => !end && packet.from === to && packet.to === from);
  if (isOpposed) return there;
  const [a, b] = [from, to].map((id) => layout.seats[id - 1]);
  // An arrow needs less room than a message, so it bends less.
  const bend = interpolatePoint(there.control, layout.wayBetween(to, from).control);
  const control = interpolatePoint(interpolatePoint(a, b), bend, layout.seating.length > MAX_STRAIGHTENED ? 1 : 0.45);
  const edge = (id: ServerId, seat: Point) => {
    const isCrowned =
      frame.servers[id - 1].role !== 'follower' && seat.y - control.y > 1.6 * Math.abs(control.x - seat.x);
    return toward(seat, control, layout.r + GAP + (isCrowned ? crownHeight(layout.r) : 0));
  };
  return { a: edge(from, a), control, b: edge(to, b) };
}

/** In a crowded ring, a message that arrived bends away from a partition line that it would seem to cross. */
function besideCuts(
  { cuts, layout }: StageScene,
  { topic, fate, isBeforeCut }: Arrow,
  curve: QuadraticCurve,
): QuadraticCurve | undefined {
  if (topic === 'client' || fate !== 'arrived' || isBeforeCut) return curve;
  const middle = interpolatePoint(curve.a, curve.b);
  const bends = [1, 0, -1].map((bend) => interpolatePoint(middle, curve.control, bend));
  const swings = [1, -1, 2, -2, 3, -3].map((radii) => toRight(middle, curve, radii * layout.r));
  return [...bends, ...swings].map((control) => ({ ...curve, control })).find((one) => shareAtCut(one, cuts) === null);
}

/** The share of a curve that's this many pixels before the share `t`. */
const before = (curve: QuadraticCurve, t: number, pixels: number): number =>
  range(t, 0, -0.01).find((s) => distance(pointOnCurve(curve, s), pointOnCurve(curve, t)) >= pixels) ?? 0;

/** How far along its path a message got, or null if it arrived. */
function shareReached({ cuts, layout }: StageScene, { fate, isReply }: Arrow, curve: QuadraticCurve): number | null {
  if (fate === 'arrived') return null;
  // Even if the partition line passes close to the sender, the cross's corners stay off its disc.
  const least = (Math.SQRT2 * CROSS - GAP) / distance(curve.a, curve.b);
  if (fate === 'cut') return Math.max(least, before(curve, shareAtCut(curve, cuts) ?? BLOCKED_AT.broken, BEFORE_CROSS));
  // A lost request gets near its receiver, so that the reader can tell whom it was for.
  return isReply
    ? Math.min(LOST.share, (LOST.radii * layout.r) / distance(curve.a, curve.b))
    : before(curve, 1, BEFORE_CROSS);
}

export function ringRoutes(scene: StageScene, all: readonly Arrow[]): ArrowRoute[] {
  const isImplied = (arrow: Arrow) =>
    !arrow.isReply &&
    !arrow.isPointed &&
    (arrow.topic === 'client' || (all.length > MAX_ARROWS && !arrow.changes)) &&
    all.some((one) => one.isReply && one.round === arrow.round && exchangeOf(one) === exchangeOf(arrow));
  const arrows = all.filter((arrow) => !isImplied(arrow));
  const routes = arrows.flatMap((arrow): ArrowRoute | [] => {
    const whole = besideCuts(scene, arrow, curveOf(scene, arrow, arrows));
    if (whole === undefined) return [];
    const reached = shareReached(scene, arrow, whole);
    const curve = reached === null ? whole : subCurve(whole, 0, Math.max(0.02, before(whole, reached, BEFORE_CROSS)));
    const at = (t: number) => pointOnCurve(curve, t);
    return {
      arrow,
      d: curvePath(curve),
      points: range(PIECES + 1).map((i) => at(i / PIECES)),
      cross: reached === null ? undefined : pointOnCurve(whole, reached),
      spots: [
        ...SPOTS.map((t) => at(arrow.isReply ? t : 1 - t)),
        ...BESIDE.map((pixels) => toRight(at(0.5), curve, pixels)),
      ],
    };
  });
  const lengthOf = ({ points }: ArrowRoute) => distance(points[0], points[PIECES]);
  // Crosses that would run together at the partition line are drawn as one.
  return routes.filter((route) => {
    const { arrow, cross } = route;
    if (arrow.fate !== 'cut' || cross === undefined || arrow.isPointed) return true;
    const isNear = (one: ArrowRoute) =>
      one.arrow.fate === 'cut' &&
      fanOf(one.arrow) === fanOf(arrow) &&
      distance(one.cross ?? cross, cross) < 1.5 * BEFORE_CROSS;
    return route === greatest(routes.filter(isNear), lengthOf);
  });
}
