/** Moves a message's marks along its path. */
import { easeSinOut } from 'd3';
import { type AnyProtocolTypes, isServerToServerPacket, MILLISECOND, type Microseconds } from '../../../engine/sim';
import { isLinkCut } from '../../../engine/sim/cluster-state';
import { clamp } from '../../../engine/utils';
import { boxOfMark } from '../../marks/mark-box';
import { LAYER, type Mark, pathMark } from '../../marks/mark-types';
import { mix, pointOnCurve, type QuadraticCurve, type Size, subCurve } from '../../primitives/geometry';
import { arrowPath, crossPath, curvePath } from '../../primitives/svg-paths';
import { LINGER } from '../scene/effects';
import type { Journey } from '../scene/recent-history';
import { remember } from '../scene/remember';
import type { StageScene } from '../scene/stage-scene';
import { BLOCKED_AT, shareAtCut } from './network-marks';

/** The path that a message travels. Positions on it are shares of the curve, from 0 to 1. */
export interface Way {
  readonly curve: QuadraticCurve;
  /** The arrow to draw, if that isn't the curve itself. */
  readonly line?: string;
  /** Where a message is when it leaves, and when it arrives. */
  readonly start: number;
  readonly end: number;
  /** Where a message at this share of its path is drawn at the end of a step. Never behind its true position. */
  restAt(share: number): number;
  /** Where to draw a message while the sandbox is paused, if it would hide something at its true position. */
  pauseAt?(share: number): number;
  /** Whether a message fades out at the end of the path, instead of moving into its receiver. */
  readonly staysOnArrival?: boolean;
}

/**
 * A path along a curve, getting as close to each end as the message's size allows. At the end of a step, a message
 * rests past the middle, where a broadcast has fanned out and opposing messages have passed each other.
 */
export function wayAlong(curve: QuadraticCurve, { width, height }: Size, rest = 0.6): Way {
  const [dx, dy] = [Math.abs(curve.b.x - curve.a.x), Math.abs(curve.b.y - curve.a.y)];
  const margin = Math.min(0.5, (0.75 * width) / (dx + 1), (0.75 * height) / (dy + 1));
  const end = Math.min(0.86, 1 - margin);
  return { curve, start: Math.max(0.08, margin * 0.6), end, restAt: (share) => Math.max(Math.min(rest, end), share) };
}

/** The current look of a message. Its parts are positioned relative to the point that moves along the path. */
export interface Parcel {
  readonly way: Way;
  readonly parts: readonly Mark[];
  /** Whether to leave out the line that shows the message's path. */
  readonly isFaint?: boolean;
}

/** The share of its flight during which a message fades in. */
const EMERGES = 0.1;

/** How long a lost or rejected message stays visible. */
const STAYS = LINGER * 0.7;
/** With no caption, the crosses of randomly lost messages stay longer, which is what makes a network look lossy. */
const LOSS_STAYS = LINGER * 5;

/** How long to keep drawing a lost or rejected message. */
export const staysOf = ({ look, frame }: StageScene, { flight }: Journey): Microseconds =>
  !look.explainsMessages && flight.dropReason === 'loss' ? Math.min(frame.timing.heartbeat, LOSS_STAYS) : STAYS;

/** The recent history forgets a message soon after it arrives, so it can't stay to the end of a longer step. */
const LATE_STAYS = 300 * MILLISECOND;

/** Whether a late message arrives in this step, and stays in the picture to say so. */
export const staysLate = ({ playedFrom = Infinity, progress }: StageScene, { isLate, end }: Journey): boolean =>
  isLate === true && end?.isLost === false && end.at > playedFrom && (progress.until ?? Infinity) < end.at + LATE_STAYS;

/** Whether a message is an append request, with or without entries, that its receiver rejected. */
export const wasRefused = ({ end }: Journey): boolean =>
  end?.decision?.answer === 'no' && end.decision.question.type === 'append';

/**
 * How far along its path a blocked message gets, or null to use its true position. The simulator drops it at a fixed
 * point in its flight, but on the stage it should get as far as the partition line or the break in its link.
 */
function reachOf(scene: StageScene, { flight }: Journey, { curve }: Way): number | null {
  if (flight.dropReason !== 'cut' || !isServerToServerPacket<AnyProtocolTypes>(flight.packet)) return null;
  // A message that was already in flight when the link was cut is lost where it is, not at the partition line.
  const change = scene.history.networkChange;
  const { from, to } = flight.packet;
  if (change !== undefined && flight.sentAt < change.at && !isLinkCut(change.before(), from, to)) return null;
  const at = remember(scene.cuts, JSON.stringify(curve), () => shareAtCut(curve, scene.cuts));
  return Math.max(0.04, (at ?? BLOCKED_AT.broken) - 0.04);
}

/** Whether the reader already saw a message in flight before this animation. */
const hadLeft = ({ progress }: StageScene, { flight }: Journey): boolean =>
  flight.sentAt <= progress.since && progress.wasDrawn?.(flight.key) !== false;

/** How far along its curve a message is drawn. */
function shareOf(scene: StageScene, journey: Journey, way: Way, reach: number | null): number {
  const { flight, waits, end } = journey;
  const { sentAt, arrivesAt, due } = flight;
  if (waits !== undefined)
    return waits === 'link' && !journey.isLate ? Math.min(way.end, BLOCKED_AT.held - 0.04) : way.end;
  const [last, goal] = reach === null ? [arrivesAt, way.end] : [due, reach];
  const at = (time: Microseconds) =>
    mix(Math.min(way.start, goal), goal, last > sentAt ? clamp((time - sentAt) / (last - sentAt)) : 1);
  const now = at(end?.at ?? scene.time);
  // Only steps move a message to a resting place. In the sandbox, it's drawn at its true position, unless `pauseAt` moves
  // it while the run is paused.
  const { since, until, settle } = scene.progress;
  if (!scene.look.comesToRest) return until === null ? now : Math.min(goal, way.pauseAt?.(now) ?? now);
  const restAt = (share: number) => Math.min(goal, way.restAt(share));
  const share = hadLeft(scene, journey) ? Math.max(now, restAt(at(Math.min(since, end?.at ?? scene.time)))) : now;
  return mix(share, restAt(share), easeSinOut(settle));
}

/**
 * Draws a message at its current position on its path.
 *
 * @param light the message's opacity
 */
export function travel(scene: StageScene, journey: Journey, { way, parts, isFaint }: Parcel, light: number): Mark[] {
  const { end, flight } = journey;
  const { curve } = way;
  const reach = reachOf(scene, journey, way);
  const stays = staysLate(scene, journey);
  const ended = end === undefined || stays ? 0 : scene.effect(end.at);
  const lingers = end !== undefined && !stays && (end.isLost || (way.staysOnArrival === true && wasRefused(journey)));
  const left = lingers ? mix(1, 0.6, ended) * (1 - scene.effect(end.at + STAYS)) : 1 - ended;
  const arrived = shareOf(scene, journey, way, reach);
  const share = lingers || way.staysOnArrival ? arrived : mix(arrived, 1, ended);
  const point = pointOnCurve(curve, share);
  // At higher speeds, arrows and fades would only flicker, and they're expensive to paint.
  const isFast = scene.detail !== 'all';
  // A message comes out of its sender gradually.
  const flown = (scene.time - flight.sentAt) / (flight.arrivesAt - flight.sentAt + 1);
  const emerged = isFast || hadLeft(scene, journey) ? 1 : clamp((flown + scene.progress.settle) / EMERGES);
  const opacity = light * left * emerged;
  const boxes = parts.flatMap((part) => boxOfMark(part) ?? []);
  const x = clamp(
    point.x,
    1 - Math.min(...boxes.map((box) => box.x)),
    scene.layout.size.width - 1 - Math.max(...boxes.map((box) => box.x + box.width)),
  );
  const marks = parts.map(
    (part): Mark => ({
      ...part,
      flight: flight.key,
      x: x + part.x,
      y: point.y + part.y,
      opacity: part.opacity * opacity,
    }),
  );
  if (!isFaint && !isFast) {
    const d = reach === null ? (way.line ?? arrowPath(curve)) : curvePath(subCurve(curve, 0, reach));
    const look = journey.isLate && !end ? 'late-way' : 'way';
    marks.push(pathMark(`way ${flight.key}`, look, d, { term: parts[0].term, opacity: light * emerged * (1 - ended) }));
  }
  if (end?.isLost) {
    // Put the cross on the message's corner, so that its text stays visible.
    const box = boxes[boxes.length - 1];
    const hasWords = box.height > 2.2 * scene.layout.sizes.sign;
    const corner = hasWords ? { x: x + box.x + box.width, y: point.y + box.y } : { x, y: point.y };
    const shown = Math.min(1, light * 1.5) * scene.during(end.at, end.at + staysOf(scene, journey));
    const key = `lost ${flight.key}${hasWords ? ' @corner' : ''}`;
    marks.push(
      pathMark(key, 'fault', crossPath(light < 1 ? 4 : 6), { ...corner, layer: LAYER.messages, opacity: shown }),
    );
  }
  return marks;
}
