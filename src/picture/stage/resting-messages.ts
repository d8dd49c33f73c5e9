/** Where the messages of a step come to rest: near their true places, and clear of all words. */
import { cross, least, range, sum } from 'd3';
import { type Box, distance, estimateTextWidth, isBoxInside, overlapArea, type Point } from '../primitives/geometry';
import { boxAround } from '../primitives/label-placer';
import { roleBadgePosition } from '../primitives/svg-paths';
import type { Mark } from './marks';
import { parcelsOf } from './message-marks';
import { termBeside } from './stage-layout';
import type { StageScene } from './stage-scene';
import { talliesOf } from './tallies';
import { placeOf, pointOfParcel, type Rest } from './travel';

/** How far a message may rest from its true place: along its way, as a part of that, and aside, in its own size. */
const ALONG = range(-0.36, 0.37, 0.06);
const ASIDE = cross([0, -0.3, 0.3, -0.6, 0.6], [0, -0.4, 0.4, -0.8, 0.8, -1.2, 1.2]);
/** What a pixel of each costs, in square pixels that are covered. */
const COST = { along: 0.6, aside: 2 };

/** The room of what can be read in a mark. */
export function boxesOfMark(mark: Mark): Box[] {
  const at = ({ x, y }: Point) => ({ x: mark.x + x, y: mark.y + y });
  switch (mark.type) {
    case 'text': {
      const width = estimateTextWidth(mark.text, mark.font);
      const x = mark.x - width * { start: 0, middle: 0.5, end: 1 }[mark.anchor];
      return [{ x, y: mark.y - mark.font * 0.85, width, height: mark.font }];
    }
    case 'server': {
      const chips = [termBeside(mark.r) ?? [], mark.role === 'follower' ? [] : roleBadgePosition(mark.r, false)].flat();
      return [boxAround(mark, mark.r * 1.8), ...chips.map((chip) => boxAround(at(chip), 18))];
    }
    case 'card':
      return [mark.card.box];
    case 'tally':
      return [boxAround(mark, mark.shape.width, mark.shape.height)];
    case 'entry':
    case 'envelope':
      return [boxAround(mark, mark.width, mark.height)];
    case 'glyph':
      return [boxAround(mark, 30 * mark.scale)];
    case 'client':
    case 'pip':
      return [boxAround(mark, 2 * mark.r + 4)];
    default:
      return [];
  }
}

/**
 * The largest messages choose first.
 *
 * @param standing all other marks of the still
 * @param barred walls, and what the camera leaves out
 */
export function restOfMessages(scene: StageScene, standing: readonly Mark[], barred: readonly Box[]): Rest {
  const taken = [...barred, ...standing.filter(({ opacity }) => opacity > 0.2).flatMap(boxesOfMark)];
  const shifts = new Map<number, Point>();
  const messages = parcelsOf(scene, talliesOf(scene))
    .map(({ journey, parcel }) => ({
      journey,
      parcel,
      ...placeOf(scene, journey, parcel),
      box: boxesOfMark(parcel.mark)[0],
    }))
    .filter(({ opacity, parcel }) => opacity * parcel.mark.opacity > 0.2)
    .sort((a, b) => b.box.width - a.box.width);
  for (const { journey, parcel, head, reach, box } of messages) {
    const own = pointOfParcel(scene, parcel, head);
    const boxAt = ({ x, y }: Point) => ({ ...box, x: box.x + x, y: box.y + y });
    const covered = (there: Box) => sum(taken, (other) => overlapArea(there, other));
    // One that was lost stays where that happened.
    const heads = journey.end?.isLost ? [] : ALONG.map((by) => head + by).filter((t) => t > 0 && t < reach);
    const onWay = covered(boxAt(own)) === 0 ? [] : [own, ...heads.map((t) => pointOfParcel(scene, parcel, t))];
    const places = cross(onWay, ASIDE, (point, [across, down]) => {
      const place = { x: point.x + across * Math.max(box.width, 40), y: point.y + down * Math.min(box.height, 32) };
      return { ...place, cost: distance(own, point) * COST.along + distance(point, place) * COST.aside };
    }).filter((place) => isBoxInside(boxAt(place), scene.layout.size));
    const best = least(places, (place) => place.cost + covered(boxAt(place))) ?? own;
    taken.push(boxAt(best));
    shifts.set(journey.flight.key, { x: best.x - own.x, y: best.y - own.y });
  }
  return { time: scene.time, shifts };
}
