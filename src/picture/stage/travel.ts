import { range } from 'd3';
import { type AnyProtocolTypes, isServerToServerPacket, type Microseconds } from '../../engine/sim';
import { clamp } from '../../engine/utils';
import {
  distance,
  estimateTextWidth,
  interpolatePoint,
  type Point,
  pointOnCurve,
  type QuadraticCurve,
  subCurve,
} from '../primitives/geometry';
import { crossPath, curvePath, directionArrowsPath } from '../primitives/svg-paths';
import { fitText, TWO_LINES } from './cell-texts';
import { LINGER } from './effects';
import { RECEDED } from './emphasis';
import { HOVER } from './log-marks';
import { type EntryMark, LAYER, type Mark, mix } from './marks';
import { bowed, doorMarks, fractionAtWall, linkOf } from './network-marks';
import { HELD_LINK_PATH_FRACTION } from './partition-walls';
import type { Journey } from './recent-history';
import type { StageScene } from './stage-scene';

/** How far a refused entry bounces back, in pixels. */
const BOUNCE = 46;
/** The part of its way in which a message fades in. */
const EMERGES = 0.05;
/** How long a message that was lost or refused stays. */
export const STAYS = LINGER * 0.7;
const MAX_LABEL_WIDTH = 150;
/** An entry on its way is no larger, so that it hides little and is not taken for one that is stored. */
export const CHIP = { width: 54, height: 32 };
/** Between the ways to neighbouring rows, if there is room: the width of one entry in its envelope. */
const LANE = 70;

/** A message as it looks for now. */
export interface Parcel {
  readonly way: QuadraticCurve;
  /** The second part of a way that leads around something. */
  readonly onward?: QuadraticCurve;
  /** The slot into which it drops when it has arrived. */
  readonly lands?: Point;
  /** Its position counts from the point that moves along the way. */
  readonly mark: Mark;
  /** The class of its trail. */
  readonly hue: string;
  /** It need not come out of anything. */
  readonly startsInSight?: boolean;
  /** Drawn in place of a way whose end still glides. */
  readonly trail?: QuadraticCurve;
}

/** Whether its receiver did not take the entries that it carried. */
export const wasRefused = ({ end }: Journey): boolean =>
  end?.decision?.answer === 'no' && end.decision.question.type === 'append';

export const carriesEntries = (mark: Mark): boolean => mark.type === 'envelope' && mark.entries.length > 0;

/** How far each message of a still stands from its true place, by the key of its flight. */
export interface Rest {
  readonly time: Microseconds;
  readonly shifts: ReadonlyMap<number, Point>;
}

/** `head` is how far it has come and `reach` how far it will, each 0 to 1. */
export function placeOf(scene: StageScene, journey: Journey, { way, mark, startsInSight }: Parcel) {
  const { flight, waits, end } = journey;
  const { sentAt, arrivesAt, due, dropReason, packet } = flight;
  const isRequest = packet.type === 'ClientRequest';
  const share = (time: number) => (arrivesAt > sentAt ? clamp((time - sentAt) / (arrivesAt - sentAt)) : 1);
  // The simulator loses messages at a fixed part of their way, but here they burst at the wall.
  const isCut = dropReason === 'cut' && share(due) > 0 && isServerToServerPacket<AnyProtocolTypes>(packet);
  const reach = isCut ? (fractionAtWall(scene, journey, way) ?? share(due)) : 1;
  const passed = waits === 'link' ? HELD_LINK_PATH_FRACTION : waits === 'server' ? 1 : share(end?.at ?? scene.time);
  const head = isCut ? (passed * reach) / share(due) : passed;
  if (end === undefined) {
    const { since, until } = scene.progress;
    // Who goes through a run event by event has to see each message that leaves.
    const isStepping = scene.view.subject === undefined && until === scene.time;
    // A step may rest where a request leaves.
    const isAsked = isRequest && !(since < sentAt && until !== null && sentAt < until);
    const isOut = isStepping || startsInSight || scene.selects(flight.key) || isAsked;
    return { head, reach, opacity: isOut ? 1 : clamp(head / (isRequest ? 2 * EMERGES : EMERGES)) };
  }
  const ended = scene.effect(end.at);
  const isRefused = carriesEntries(mark) && wasRefused(journey);
  if (!end.isLost && !isRefused) return { head, reach, opacity: 1 - ended };
  const back = isRefused ? ended * Math.min(0.5, BOUNCE / Math.max(1, distance(way.a, way.b))) : 0;
  const pale = end.isLost ? ('width' in mark ? 0.8 : 0.45) : 0.6;
  return { head: head - back, reach, opacity: mix(1, pale, ended) * (1 - scene.effect(end.at + STAYS)) };
}

/** A point of its way, 0 to 1. */
export function pointOfParcel(scene: StageScene, { way, onward, mark }: Parcel, head: number): Point {
  if (onward === undefined) return keepOnStage(scene, mark, pointOnCurve(way, head));
  const turn = distance(way.a, way.b) / (distance(way.a, way.b) + distance(onward.a, onward.b));
  const point = head < turn ? pointOnCurve(way, head / turn) : pointOnCurve(onward, (head - turn) / (1 - turn));
  return keepOnStage(scene, mark, point);
}

/** A message makes for its place of rest from the start, so that nothing gives way at the end. */
function shiftOf({ time }: StageScene, { flight }: Journey, rests: readonly Rest[]): Point {
  const none = { x: 0, y: 0 };
  const stops = rests.flatMap((rest) => {
    const shift = rest.shifts.get(flight.key);
    return shift === undefined ? [] : [[rest.time, shift] as const];
  });
  if (stops.length === 0) return none;
  const arrives = stops.every(([at]) => at < flight.arrivesAt);
  // It may rest a microsecond before it arrives, and must not jump then.
  const back = Math.max(flight.arrivesAt, ...stops.map(([at]) => at + LINGER / 3));
  const ends = [flight.sentAt - 1, ...(arrives ? [back] : [])].map((at) => [at, none] as const);
  const all = [...new Map([...ends, ...stops])].sort(([a], [b]) => a - b);
  // By hand: a scale would bring D3's colours and number formats into every embed.
  const [start, from] = all.findLast(([at]) => at <= time) ?? all[0];
  const [end, to] = all.find(([at]) => at > time) ?? all[all.length - 1];
  const t = end === start ? 0 : (time - start) / (end - start);
  return { x: from.x + (to.x - from.x) * t, y: from.y + (to.y - from.y) * t };
}

/** @param light its opacity; a pale one has no trail */
export function travel(
  scene: StageScene,
  journey: Journey,
  parcel: Parcel,
  light: number,
  rests: readonly Rest[],
): Mark[] {
  const { end } = journey;
  const { way, mark, lands } = parcel;
  const { head, reach, opacity } = placeOf(scene, journey, parcel);
  const [point, shift] = [pointOfParcel(scene, parcel, head), shiftOf(scene, journey, rests)];
  const shifted = { x: point.x + shift.x, y: point.y + shift.y };
  const ended = end === undefined ? 0 : scene.effect(end.at);
  const { x, y } = keepOnStage(scene, mark, interpolatePoint(shifted, lands ?? shifted, ended));
  const placed = { ...mark, x: x + mark.x, y: y + mark.y, opacity: mark.opacity * light * opacity };
  const passed = wayOfClient(scene, journey, parcel);
  const shown = reach < 1 ? { ...parcel, trail: subCurve(way, 0, reach) } : parcel;
  return [
    ...(passed.length > 0 ? doorMarks(scene, mark.key, passed, opacity) : []),
    ...trailMarks(scene, journey, shown, light, end === undefined ? opacity : 1 - ended),
    placed,
    ...(end?.isLost ? [crossMark(journey, cornerOf(placed), light, scene.during(end.at, end.at + STAYS))] : []),
  ];
}

/** The points that a client's message passes while there are walls; in a ring, up to the centre of its server. */
function wayOfClient(scene: StageScene, { flight: { packet } }: Journey, parcel: Parcel): Point[] {
  const { groups, isolated } = scene.frame.network;
  const isRequest = packet.type === 'ClientRequest';
  if (!(isRequest || packet.type === 'ClientResponse') || groups.every((one, i) => one === groups[0] && !isolated[i]))
    return [];
  const { arrangement, seats } = scene.layout;
  const points = range(101).map((i) => pointOfParcel(scene, parcel, isRequest ? i / 100 : 1 - i / 100));
  const seat = seats[(isRequest ? packet.to : packet.from) - 1];
  return arrangement === 'ring'
    ? [...points, ...range(0, 1, 0.1).map((t) => interpolatePoint(points[100], seat, t))]
    : points;
}

/** Moves a point so that its mark is not cut off. */
function keepOnStage({ layout: { size } }: StageScene, mark: Mark, { x, y }: Point): Point {
  const [across, down] = 'width' in mark ? [mark.width / 2 + 1, mark.height / 2 + 1] : [10, 10];
  return {
    x: Math.min(size.width - across, Math.max(across, x + mark.x)) - mark.x,
    y: clamp(y, down, size.height - down),
  };
}

/** Dots from where it comes to where it goes. */
function trailMarks(scene: StageScene, { flight }: Journey, parcel: Parcel, light: number, opacity: number): Mark[] {
  const { hue, onward, trail: way = parcel.way } = parcel;
  if (light < RECEDED) return [];
  const tip = directionArrowsPath(onward ?? way, [1], 8);
  const d = curvePath(way) + (onward ? curvePath(onward) : '');
  const key = `way ${flight.key} ${scene.layout.arrangement}`;
  const look = `way ${hue}`;
  return [{ type: 'path', key, layer: LAYER.lines, x: 0, y: 0, d, tip, look, opacity: light * opacity }];
}

/** A cross there leaves its words in sight. */
const cornerOf = (mark: Mark): Point =>
  'width' in mark && mark.height > 20 ? { x: mark.x + mark.width / 2 - 2, y: mark.y - mark.height / 2 + 2 } : mark;

/** Where it was lost. */
function crossMark({ flight }: Journey, { x, y }: Point, light: number, shown: number): Mark {
  const [d, opacity] = light < RECEDED ? [crossPath(4), shown * 0.4] : [crossPath(7), shown];
  return {
    type: 'path',
    key: `lost ${flight.key}`,
    layer: light < RECEDED ? LAYER.lines : LAYER.requests,
    look: 'lost',
    x,
    y,
    d,
    opacity,
  };
}

/** An entry on its way is small, but wide enough for its command. */
export function asChip(mark: EntryMark): EntryMark {
  const label = fitText(mark.label, MAX_LABEL_WIDTH, 13);
  // A bare number before a question would be a riddle.
  const height = mark.look === 'question' && mark.termText !== '' ? CHIP.height : Math.min(mark.height, CHIP.height);
  const text = estimateTextWidth(`${height < TWO_LINES ? mark.termNumber : ''} ${label}`, 13);
  const width = Math.max(Math.min(mark.width, CHIP.width), text + (mark.look === 'answer' ? 22 : 10));
  return { ...mark, label, width, height };
}

export const hovering = ({ x, y }: Point): Point => ({ x: x + HOVER.x, y: y + HOVER.y });

/** From one log to another: in a ring by way of their servers, and in rows on a lane for each distance, right of both. */
export function wayBetweenSlots(scene: StageScene, journey: Journey, a: Point, b: Point): QuadraticCurve {
  const { from, to } = journey.flight.packet;
  const { arrangement, cell, size, seats } = scene.layout;
  if (arrangement === 'ring') return linkOf(scene, journey);
  const first = (cell.width + LANE) * 0.4;
  const further = Math.max(1, from - 2, seats.length - from - 1);
  const lane = clamp((size.width - LANE / 2 - (a.x + b.x) / 2 - first) / further, 8, LANE);
  const { control } = bowed(a, b, first + lane * (Math.abs(to - from) - 1));
  // It leaves its row steeply, past the tally there, and enters the other log from its end.
  return { a, control: { x: control.x, y: mix(a.y, b.y, 0.8) }, b };
}
