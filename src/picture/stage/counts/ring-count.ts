/** When a step is about one or two majorities, their tallies are drawn large, either in the ring's hub or below the ring. */

import { max, sort } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { clamp } from '../../../engine/utils';
import { faded } from '../../marks/blend-marks';
import { firstThatFits } from '../../marks/fit-text';
import { type LabelPlace, textMark } from '../../marks/label';
import { boxOfMark } from '../../marks/mark-box';
import { boxMark, LAYER, type Mark, type StripMark } from '../../marks/mark-types';
import { boxAround, boxesOverlap } from '../../primitives/geometry';
import { MAX_SERVERS_AROUND_COUNT } from '../layout/layout-needs';
import { messageMarks } from '../network/message-marks';
import { isRoutine } from '../scene/emphasis';
import { remember } from '../scene/remember';
import type { StageScene } from '../scene/stage-scene';
import { type Count, isMajority, lengthOfStrip, seatOf, shareOf, stripInLine, stripOf } from './strip-marks';
import { talliesOf } from './tallies';

/**
 * The limits on a seat's radius, as shares of a server's radius, of the hub's radius, and (for all the seats' radii
 * together) of the hub's width. With two rival candidates, seats are scaled by `rival`, or by `rivalBelow` below the ring.
 */
const SHARE = { server: 0.4, hub: 0.26, width: 0.42, rival: 0.85, rivalBelow: 0.54 };

/** A tally moves out of its server's label, or out of the hub, only if that makes its seats this much larger. */
const LEAST_GAIN = 1.3;
/** Below the ring, the seats leave this share of the width for the tally's text. */
const SHARE_OF_WORDS = 0.48;
/** The usual width of a tally's text, in ems. */
const WIDTH_OF_WORDS = 10;
/** How far each of two strips is from the hub's center, as a share of its height. */
const HALF_OFFSET = 0.62;
/** The space between a shared server's seats and the frame around them. */
const FRAME_MARGIN = 3;

const seatRadiusBelow = (
  { layout: { sizes, size, note, countAboveNote }, viewBox }: StageScene,
  seats: number,
): number =>
  Math.min(
    sizes.largeSeat,
    countAboveNote ? Infinity : (size.height - (note?.y ?? size.height) - 2) / 1.2,
    (viewBox.width * (1 - SHARE_OF_WORDS)) / lengthOfStrip(seats),
  );

const seatRadius = ({ layout: { r, hub } }: StageScene, seats: number): number =>
  hub === null ? 0 : Math.min(r * SHARE.server, hub.r * SHARE.hub, (2 * hub.r * SHARE.width) / seats);

export type CountPlace = 'hub' | 'below';

/**
 * Whether no partition line or message crosses the hub at the end of the step. Routine messages, such as heartbeats,
 * don't count. Always false outside a step.
 */
function isHubFree(scene: StageScene): boolean {
  // Round trips come too close to the hub.
  if (!scene.look.comesToRest || scene.network.sites) return false;
  const { layout, cuts, history, emphasis } = scene.atEnd();
  const isCrossed =
    layout.seating.length > MAX_SERVERS_AROUND_COUNT &&
    scene.shows('messages') &&
    history.journeys.some(
      (one) => one.end === undefined && emphasis.atRest(one) * emphasis.message(one) > 0 && !isRoutine(scene, one),
    );
  return cuts.length === 0 && !isCrossed;
}

/** Whether a message would rest on a tally in the hub or on its title, as a labeled one can between three servers on a phone. */
function isUnderMessage(scene: StageScene, seatR: number, seats: number): boolean {
  const end = scene.atEnd();
  const { hub, sizes } = end.layout;
  if (hub === null) return false;
  const seatsBox = boxAround(hub, seatR * lengthOfStrip(seats), seatR);
  const titleBox = boxAround({ x: hub.x, y: hub.y - seatR - sizes.line * 0.8 }, 4 * sizes.note, sizes.note);
  const boxes = remember(end, 'message boxes', () =>
    messageMarks(end).flatMap((mark) => (mark.type === 'pill' && mark.opacity > 0.8 && boxOfMark(mark)) || []),
  );
  return boxes.some((box) => boxesOverlap(box, seatsBox) || boxesOverlap(box, titleBox));
}

/** Where to draw a large tally. Null unless a step shows either a single tally or those of two rival candidates. */
export function placeOfCounts(scene: StageScene, counts: readonly Count[], isNoteTaken: boolean): CountPlace | null {
  const { layout, note } = scene;
  const areRivals = counts.length === 2 && counts.every(({ isElection, owner }) => isElection && owner !== undefined);
  if (!scene.look.hasMainTally || layout.arrangement !== 'ring' || !(areRivals || counts.length === 1)) return null;
  if (counts.some(({ rows }) => rows.length > 1)) return null;
  const isLarge = (radius: number) => radius > layout.sizes.seat * LEAST_GAIN;
  const seats = counts[0].rows[0].voters.length;
  // Arrows cross the hub in most steps, so the tally stays below the ring for the whole scene.
  if (layout.isCountBelow) {
    const isFree = note !== null && (!isNoteTaken || (Boolean(layout.countAboveNote) && counts[0].owner !== undefined));
    return isFree && isLarge(seatRadiusBelow(scene, seats)) ? 'below' : null;
  }
  const r = seatRadius(scene, seats) * (areRivals ? SHARE.rival : 1);
  const inHub = isHubFree(scene) && (areRivals || !isUnderMessage(scene, r, seats)) ? r : 0;
  const below = areRivals || note === null || isNoteTaken ? 0 : seatRadiusBelow(scene, seats);
  if (isLarge(inHub) && inHub * LEAST_GAIN >= below) return 'hub';
  return isLarge(below) ? 'below' : null;
}

/**
 * The tallies at the end of a step. If there are several, it prefers those of the step's servers, and then the latest
 * term. A candidate's rival stays, or a split vote wouldn't look like one.
 */
export function talliesAtEnd(scene: StageScene): readonly Count[] {
  const end = scene.atEnd();
  const read = () => {
    const all = talliesOf(end);
    const named = all.filter(({ owner = 0 }) => end.subject.servers?.includes(owner));
    const termOf = ({ owner = 0 }: Count) => end.frame.servers[owner - 1].term;
    const isRival = (one: Count) =>
      one.isElection && named.some((other) => other.isElection && termOf(other) === termOf(one));
    const told = named.length > 0 ? all.filter((one) => named.includes(one) || isRival(one)) : all;
    return told.filter((one) => termOf(one) === max(told, termOf));
  };
  return scene.look.hasMainTally ? remember(end, 'tallies', read) : [];
}

/** Places a strip in the upper or lower half of the hub, with its text on the outer side. */
function inHalfOfHub({ layout: { hub, sizes } }: StageScene, strip: StripMark, text: string, isUpper: boolean): Mark[] {
  if (hub === null) return [];
  const side = isUpper ? -1 : 1;
  const y = hub.y + side * strip.height * HALF_OFFSET;
  const words = textMark(
    { key: `${strip.key} words`, text, look: 'strong' },
    hub.x,
    y + side * (strip.height / 2 + sizes.line * 0.7),
    sizes.note,
  );
  return [{ ...strip, x: hub.x, y, layer: LAYER.bodies }, words];
}

/** Where a tally below the ring begins, and how wide it is. Its text changes as the seats fill, so that's fixed. */
function roomBelow(
  { layout: { hub, sizes, countAboveNote = 0 }, viewBox }: StageScene,
  note: LabelPlace,
  strip: number,
) {
  const width = strip + Math.min(viewBox.width * SHARE_OF_WORDS, WIDTH_OF_WORDS * sizes.word);
  const left = clamp((hub ?? note).x - width / 2, note.left, Math.max(note.left, note.right - width));
  return { left, y: note.y - countAboveNote };
}

/** Two candidates' votes take the place of one tally, with a line for each. */
function rivalBelow(scene: StageScene, count: Count, isUpper: boolean): readonly Mark[] {
  const { note, layout, texts } = scene;
  const [row] = count.rows;
  if (note === null) return [];
  const r = seatRadiusBelow(scene, row.voters.length);
  const strip = stripInLine(scene, { ...count, key: `${count.key} @rival` }, 0, r * SHARE.rivalBelow);
  const { left, y: middle } = roomBelow(scene, note, r * lengthOfStrip(row.voters.length));
  const y = middle + (isUpper ? -1 : 1) * strip.height * HALF_OFFSET;
  const text = texts.verdicts.withReason(count.longTitle ?? count.title, shareOf(scene, count, row));
  const words = { key: `${strip.key} words`, text, look: isMajority(row) ? 'strong' : 'plain' } as const;
  const marks = [
    { ...strip, x: left + strip.width / 2, y, layer: LAYER.bodies },
    textMark(words, left + strip.width + layout.sizes.note, y, layout.sizes.word, 'start'),
  ];
  return faded(marks, count.opacity);
}

/** The votes of one of two candidates. */
export function rivalCountMarks(scene: StageScene, count: Count, place: CountPlace, isUpper: boolean): readonly Mark[] {
  if (place === 'below') return rivalBelow(scene, count, isUpper);
  const [row] = count.rows;
  const key = `${count.key} @rival`;
  const strip = stripInLine(scene, { ...count, key }, 0, seatRadius(scene, row.voters.length) * SHARE.rival);
  const text = scene.texts.verdicts.withReason(count.longTitle ?? count.title, shareOf(scene, count, row));
  return faded(inHalfOfHub(scene, strip, text, isUpper), count.opacity);
}

/**
 * Two majorities in the hub, with a column for each server and a frame around the columns that are filled in both. Null
 * if the hub has no room for them.
 */
export function overlapMarks(scene: StageScene, counts: readonly Count[], shared: readonly ServerId[]): Mark[] | null {
  const { hub, sizes, arrangement } = scene.layout;
  const ids = sort(new Set(counts.flatMap(({ rows }) => rows[0].voters)));
  const r = seatRadius(scene, ids.length);
  if (hub === null || arrangement !== 'ring' || r < sizes.seat || !isHubFree(scene)) return null;
  if (counts.some(({ rows }) => rows.length > 1)) return null;
  const pitch = 2 * r + 2 * FRAME_MARGIN;
  const offsetOf = (id: ServerId) => (ids.indexOf(id) - (ids.length - 1) / 2) * pitch;
  const strips = counts.flatMap((count, i) => {
    const [row] = count.rows;
    const seats = row.voters.map((id) => ({
      ...seatOf(scene, { ...count, isByName: false }, row, id, r),
      x: offsetOf(id),
      y: 0,
    }));
    const size = { width: ids.length * pitch, height: 2 * r };
    return inHalfOfHub(scene, { ...stripOf(count, 0), ...size, x: 0, y: 0, r, seats }, count.title, i === 0);
  });
  const frame = { layer: LAYER.bodies, y: hub.y, width: pitch, height: pitch + 4 * r * HALF_OFFSET, r: r / 2 };
  const frames = shared.map((id) => boxMark(`shared column ${id}`, 'shared', { ...frame, x: hub.x + offsetOf(id) }));
  return [...strips, ...frames];
}

/** Draws a large tally, with its title, its seats, and whether they're a majority. */
export function largeCountMarks(scene: StageScene, count: Count, place: CountPlace): readonly Mark[] {
  const { layout, note, texts } = scene;
  const { hub, sizes } = layout;
  const { verdicts } = texts;
  const [row] = count.rows;
  const r = (place === 'hub' ? seatRadius : seatRadiusBelow)(scene, row.voters.length);
  const strip = { ...stripInLine(scene, { ...count, key: `${count.key} @${place}` }, 0, r), layer: LAYER.bodies };
  const isJudged = isMajority(row) || count.owner === undefined || place === 'below';
  const remark = count.remark ?? (isJudged ? verdicts.majority(isMajority(row)) : '');
  const share = shareOf(scene, count, row);
  const text = remark === '' ? share : verdicts.withReason(share, remark);
  const title = { key: `${strip.key} title`, text: count.longTitle ?? count.title, look: 'quiet' } as const;
  const result = { key: `${strip.key} words`, text, look: isMajority(row) ? 'strong' : 'plain' } as const;
  if (place === 'hub' && hub !== null) {
    const { x, y } = hub;
    const reach = strip.height / 2 + sizes.line * 0.8;
    const marks = [
      textMark(title, x, y - reach, sizes.note),
      { ...strip, x, y },
      textMark(result, x, y + reach, sizes.word),
    ];
    return faded(marks, count.opacity);
  }
  if (note === null) return [];
  const { left, y } = roomBelow(scene, note, strip.width);
  const x = left + strip.width + sizes.note;
  const marks = [
    textMark(
      { ...title, text: firstThatFits([title.text], note.right - x, sizes.note) || count.title },
      x,
      y - sizes.line * 0.55,
      sizes.note,
      'start',
    ),
    { ...strip, x: left + strip.width / 2, y },
    textMark(result, x, y + sizes.line * 0.5, sizes.word, 'start'),
  ];
  return faded(marks, count.opacity);
}
