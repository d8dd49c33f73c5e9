/** In the row layout, entries and long messages travel up and down the table, and wait in the gaps between its rows. */

import { least } from 'd3';
import type { Entry, ServerId } from '../../engine/cluster-model';
import { clamp } from '../../engine/utils';
import { MIN_FONT } from '../marks/sizes';
import { estimateTextWidth, interpolatePoint, mix } from '../primitives/geometry';
import { bracketArrowPath } from '../primitives/svg-paths';
import type { Way } from '../stage/network/travel';
import type { StageScene } from '../stage/scene/stage-scene';
import { isAboutPointers } from '../stage/stage-view';

/**
 * The space reserved for pointers and their labels at the top of each gap, if the step is about them and a message
 * still fits.
 */
function roomOfPointers({ layout: { logs, sizes }, view, subject }: StageScene): number {
  const free = (logs?.table?.gap ?? 0) - MIN_FONT - 16;
  return isAboutPointers(view) || subject.commitIndex ? clamp(free, 0, sizes.line * 1.2) : 0;
}

/** Whether the gap between rows is too small to hold a pointer's label above a message or the next row's term. */
export const hasCloseRows = ({ layout: { logs, sizes } }: StageScene): boolean =>
  (logs?.table?.gap ?? 0) < 3 * sizes.line;

/** The middle of the gap next to a row, on the side that faces `other`, or below the row if `other` is null. */
export function gapBeside(scene: StageScene, id: ServerId, other: ServerId | null): number {
  const { seats, logs, sizes } = scene.layout;
  const { y } = seats[id - 1].log;
  const { gap = 0, hasTermsAbove = false } = logs?.table ?? {};
  const side = other !== null && seats[other - 1].log.y < y ? -1 : 1;
  // Stay clear of the next row's terms at the bottom of the gap, and of pointers at its top.
  const pointers = roomOfPointers(scene);
  const lift = hasTermsAbove && pointers === 0 ? clamp((gap - sizes.line * 1.5) / 2, 0, sizes.line * 0.4) : 0;
  return y + (side * ((logs?.cellHeight ?? 0) + gap)) / 2 - lift + pointers / 2;
}

/** The height of an entry between two rows. */
export function heightInGap(scene: StageScene): number {
  const { logs, sizes } = scene.layout;
  const taken = Math.max(sizes.line + 8, roomOfPointers(scene) + 18);
  return clamp((logs?.table?.gap ?? 0) - taken, MIN_FONT + 6, (logs?.cellHeight ?? 0) * 0.7);
}

/** A message shows at most this many of its last entries. */
const MAX_CHIPS = 40;
/** The margin between and around a message's entries. */
export const CHIP_MARGIN = 4;

/**
 * Lays out a message's entries. They start at the first column that they'll fill, but are packed together so that they
 * don't look like a log.
 */
export function chipsInGap(scene: StageScene, to: ServerId, entries: readonly Entry[]) {
  const { word, note } = scene.layout.sizes;
  const height = Math.min(heightInGap(scene), 1.8 * word);
  const cells = entries.slice(-MAX_CHIPS).flatMap((entry) => {
    const column = scene.columnOf(entry);
    if (column === null) return [];
    const wanted = Math.max(estimateTextWidth(scene.labelOf(entry), word), word) + note;
    const room = scene.columns.left(column + 1) - scene.columns.left(column);
    const width = Math.min(wanted, scene.columns.width(column));
    return { entry, column, width, step: Math.min(room, width + CHIP_MARGIN) };
  });
  if (cells.length === 0) return [];
  let left = scene.slot(to, cells[0].column).x - cells[0].step / 2;
  return cells.map(({ entry, width, step }) => {
    left += step;
    return { entry, x: left - step / 2, width, height };
  });
}

/**
 * A path straight up or down the table. A request ends in the gap before its receiver, and a response starts in the gap
 * beside its sender, so each follower uses its own gap for both.
 *
 * @param from null for a client, which is below the rows
 */
export function wayThroughTable(
  scene: StageScene,
  from: ServerId | null,
  to: ServerId | null,
  x: number,
  isAnswer: boolean,
): Way {
  const { seats, logs, clients, sizes } = scene.layout;
  const yOf = (id: ServerId | null) => (id === null ? clients[0].y - sizes.client : seats[id - 1].log.y);
  const direction = Math.sign(yOf(to) - yOf(from));
  const edge = (id: ServerId | null, side: number) =>
    yOf(id) + (id === null ? 0 : side * ((logs?.cellHeight ?? 0) / 2 + 2));
  const [a, b] = [
    { x, y: edge(from, direction) },
    { x, y: edge(to, -direction) },
  ];
  const shareOf = (y: number) => clamp((y - a.y) / (b.y - a.y || 1));
  const gaps = (logs?.table?.rows ?? [])
    .map((id) => (gapBeside(scene, id, null) - a.y) / (b.y - a.y || 1))
    .filter((share) => share > 0 && share < 1)
    .sort((one, other) => one - other);
  const last = gaps.at(-1) ?? shareOf((a.y + b.y) / 2);
  // A message doesn't wait on a partition line unless its path ends there.
  const isCut = (share: number) =>
    scene.cuts.some((cut) => Math.abs(cut.a.y - mix(a.y, b.y, share)) < (logs?.table?.gap ?? 0) / 2 + 4);
  const stops = gaps.filter((share) => share === last || !isCut(share));
  return {
    curve: { a, control: interpolatePoint(a, b), b },
    start: isAnswer ? (gaps[0] ?? 0) : 0,
    end: last,
    restAt: (share) => (isAnswer ? (stops.find((gap) => gap >= share - 1e-6) ?? last) : last),
    pauseAt: (share) => least(stops, (gap) => Math.abs(gap - share)) ?? share,
    staysOnArrival: true,
  };
}

/**
 * A path from the end of one log to the end of another, going around the rows between them.
 *
 * @param width the message's width
 * @param aside how much farther right the path runs, to make way for another message
 */
export function wayBetweenLogEnds(scene: StageScene, from: ServerId, to: ServerId, width: number, aside: number): Way {
  const { layout, frame, viewBox } = scene;
  const { line } = layout.sizes;
  const endOf = (id: ServerId) => {
    const isHidden = scene.isVeiled && id !== scene.view.you;
    const { x, y } = scene.endOf(id, isHidden ? scene.lastSlot : scene.lengthOf(frame.servers[id - 1]));
    return { x: x + line / 3, y };
  };
  const [start, end] = [from, to].map(endOf);
  const passed = scene.servers.map(({ id }) => endOf(id)).filter(({ y }) => (y - start.y) * (y - end.y) <= 0);
  const edge = Math.max(...passed.map(({ x }) => x));
  const wanted = Math.max(edge + line * 1.5, layout.seats[to - 1].log.x + width / 2) + aside;
  const limit = Math.min(viewBox.x + viewBox.width - line / 2, Math.max(edge + line / 2, scene.limitOfRow(to) + aside));
  const x = Math.min(wanted, limit);
  return {
    ...wayThroughTable(scene, from, to, Math.min(x, limit - width / 2), false),
    line: bracketArrowPath(start, x, end),
  };
}
