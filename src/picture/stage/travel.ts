/** How any message moves along its way: it leaves, arrives, bounces or is lost. */
import type { ServerId } from '../../engine/cluster-model';
import { type AnyProtocolTypes, isServerToServerPacket } from '../../engine/sim';
import { clamp } from '../../engine/utils';
import {
  distance,
  estimateTextWidth,
  type Point,
  pointOnCurve,
  type QuadraticCurve,
  subCurve,
} from '../primitives/geometry';
import { crossPath, curvePath, directionArrowsPath } from '../primitives/svg-paths';
import { fitText } from './cell-texts';
import { LINGER } from './effects';
import { RECEDED } from './emphasis';
import { HOVER } from './log-marks';
import { type EntryMark, LAYER, type Mark, mix } from './marks';
import { bowed, fractionAtWall } from './network-marks';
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
const CHIP = { width: 54, height: 32 };
/** Between the ways to neighbouring rows, if there is room: the width of one entry in its envelope. */
const LANE = 70;

/** A message as it looks for now. */
export interface Parcel {
  readonly way: QuadraticCurve;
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

/** @param light its opacity; a pale one has no trail */
export function travel(scene: StageScene, journey: Journey, parcel: Parcel, light: number): Mark[] {
  const { flight, waits, end } = journey;
  const { sentAt, arrivesAt, due, dropReason, packet } = flight;
  const { way, mark } = parcel;
  const share = (time: number) => (arrivesAt > sentAt ? clamp((time - sentAt) / (arrivesAt - sentAt)) : 1);
  // The simulator loses messages at a fixed part of their way, but here they burst at the wall.
  const isCut = dropReason === 'cut' && share(due) > 0 && isServerToServerPacket<AnyProtocolTypes>(packet);
  const reach = isCut ? (fractionAtWall(scene, journey, way) ?? share(due)) / share(due) : 1;
  // A request lingers once it has left its client, so that at half time it does not yet lie on its server.
  const eased = (t: number) => (packet.type === 'ClientRequest' ? t - Math.sin(Math.PI * t) ** 2 / 4 : t);
  const headAt = (time: number) =>
    reach * (waits === 'link' ? HELD_LINK_PATH_FRACTION : waits === 'server' ? 1 : eased(share(time)));
  const shown = isCut ? { ...parcel, trail: subCurve(way, 0, reach * share(due)) } : parcel;
  const onStage = keepOnStage(scene, mark);
  const markAt = ({ x, y }: Point, opacity: number): Mark => ({
    ...mark,
    x: x + mark.x,
    y: y + mark.y,
    opacity: mark.opacity * light * opacity,
  });

  if (end === undefined) {
    // It comes out of what it leaves, which a still would otherwise hide.
    // Who goes through a run event by event has to see each message that leaves.
    const isStepping = scene.view.subject === undefined && scene.progress.until === scene.time;
    // A step may rest where a request leaves.
    const { since, until } = scene.progress;
    const isAsked = packet.type === 'ClientRequest' && !(since < sentAt && until !== null && sentAt < until);
    const isOut = isStepping || parcel.startsInSight || scene.selects(flight.key) || isAsked;
    const head = headAt(scene.time);
    const out = isOut ? 1 : clamp(head / (packet.type === 'ClientRequest' ? 2 * EMERGES : EMERGES));
    return [markAt(onStage(pointOnCurve(way, head)), out), ...trailMarks(scene, journey, shown, light, out)];
  }
  const ended = scene.effect(end.at);
  const isRefused = carriesEntries(mark) && wasRefused(journey);
  const stays = end.isLost || isRefused;
  const left = 1 - scene.effect(end.at + (stays ? STAYS : 0));
  const back = isRefused ? scene.effect(end.at) * Math.min(0.5, BOUNCE / Math.max(1, distance(way.a, way.b))) : 0;
  const at = onStage(pointOnCurve(way, headAt(end.at) - back));
  return [
    markAt(at, (stays ? mix(1, end.isLost ? (mark.type === 'entry' ? 0.85 : 0.45) : 0.6, ended) : 1) * left),
    ...trailMarks(scene, journey, shown, light, 1 - ended),
    ...(end.isLost ? [crossMark(journey, cornerOf(markAt(at, 1)), light, ended * left)] : []),
  ];
}

/** Moves a point so that its mark is not cut off. */
function keepOnStage({ layout: { size } }: StageScene, mark: Mark): (point: Point) => Point {
  if (!('width' in mark)) return (point) => point;
  const [across, down] = [mark.width / 2 + 1, mark.height / 2 + 1];
  return ({ x, y }) => ({
    x: Math.min(size.width - across, Math.max(across, x + mark.x)) - mark.x,
    y: clamp(y, down, size.height - down),
  });
}

/** Dots from where it comes to where it goes. */
function trailMarks(scene: StageScene, { flight }: Journey, parcel: Parcel, light: number, opacity: number): Mark[] {
  const { hue, trail: way = parcel.way } = parcel;
  if (light < RECEDED) return [];
  const tip = directionArrowsPath(way, [1], 8);
  const key = `way ${flight.key} ${scene.layout.arrangement}`;
  const look = `way ${hue}`;
  return [
    { type: 'path', key, layer: LAYER.lines, x: 0, y: 0, d: curvePath(way), tip, look, opacity: light * opacity },
  ];
}

/** A cross there leaves the words of a request or an answer in sight. */
const cornerOf = (mark: Mark): Point =>
  mark.type === 'entry' ? { x: mark.x + mark.width / 2 - 2, y: mark.y - mark.height / 2 + 2 } : mark;

/** Where it was lost. */
function crossMark({ flight }: Journey, { x, y }: Point, light: number, shown: number): Mark {
  const [d, opacity] = light < RECEDED ? [crossPath(4), shown * 0.4] : [crossPath(7), shown];
  return { type: 'path', key: `lost ${flight.key}`, layer: LAYER.entries, look: 'lost', x, y, d, opacity };
}

/** An entry on its way is small, but wide enough for its command. */
export function asChip(mark: EntryMark): EntryMark {
  const label = fitText(mark.label, MAX_LABEL_WIDTH, 13);
  const height = Math.min(mark.height, CHIP.height);
  const text = estimateTextWidth(`${height < 30 ? mark.termNumber : ''} ${label}`, 13);
  const width = Math.max(Math.min(mark.width, CHIP.width), text + (mark.look === 'answer' ? 22 : 10));
  return { ...mark, label, width, height };
}

export const hovering = ({ x, y }: Point): Point => ({ x: x + HOVER.x, y: y + HOVER.y });

/** From one log to another: through the middle of a ring, and in rows on a lane for each distance, right of both. */
export function wayBetweenSlots(scene: StageScene, from: ServerId, to: ServerId, a: Point, b: Point): QuadraticCurve {
  const { arrangement, center, cell, size, seats } = scene.layout;
  // It meets the lower log from the middle of the ring, not through the server above that log.
  if (arrangement === 'ring')
    return { a, control: { x: mix((a.x + b.x) / 2, center.x, 0.75), y: Math.max(a.y, b.y) }, b };
  const first = (cell.width + LANE) * 0.4;
  const further = Math.max(1, from - 2, seats.length - from - 1);
  const lane = clamp((size.width - LANE / 2 - (a.x + b.x) / 2 - first) / further, 8, LANE);
  const { control } = bowed(a, b, first + lane * (Math.abs(to - from) - 1));
  // It leaves its row steeply, past the tally there, and enters the other log from its end.
  return { a, control: { x: control.x, y: mix(a.y, b.y, 0.8) }, b };
}
