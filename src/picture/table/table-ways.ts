/** In rows, entries and long messages travel down the table, and wait in the gaps between its rows. */
import { least, sum } from 'd3';
import type { Entry, ServerId } from '../../engine/cluster-model';
import { clamp } from '../../engine/utils';
import { MIN_FONT } from '../marks/sizes';
import { estimateTextWidth, interpolatePoint, mix } from '../primitives/geometry';
import type { Way } from '../stage/network/travel';
import type { StageScene } from '../stage/scene/stage-scene';

/** The middle of the gap beside a row, on the side of another server; without one, below. */
export function gapBeside(
  { layout: { seats, logs, sizes }, view }: StageScene,
  id: ServerId,
  other: ServerId | null,
): number {
  const { y } = seats[id - 1].log;
  const { gap = 0, hasTermsAbove = false } = logs?.table ?? {};
  const side = other !== null && seats[other - 1].log.y < y ? -1 : 1;
  // Keeps clear of the next row's terms at the bottom of the gap, and of pointers at its top.
  const lift = hasTermsAbove && !view.showsNext ? clamp((gap - sizes.line * 1.5) / 2, 0, sizes.line * 0.4) : 0;
  return y + (side * ((logs?.cellHeight ?? 0) + gap)) / 2 - lift;
}

/** The height of an entry between two rows. */
export const heightInGap = ({ layout: { logs, sizes } }: StageScene): number =>
  clamp((logs?.table?.gap ?? 0) - sizes.line - 8, MIN_FONT + 6, (logs?.cellHeight ?? 0) * 0.7);

/** Of more entries, a message shows the last. */
const MAX_CHIPS = 40;
/** Between the entries of a message, and around them. */
export const CHIP_MARGIN = 4;

/** The entries of a message, packed together over the columns that they will fill, so that they look like no log. */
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
  let left = scene.slot(to, cells[0].column, cells[cells.length - 1].column).x - sum(cells, ({ step }) => step) / 2;
  return cells.map(({ entry, width, step }) => {
    left += step;
    return { entry, x: left - step / 2, width, height };
  });
}

/**
 * Straight up or down. A request goes to the gap before its receiver. An answer begins in the gap beside its sender, so
 * each follower has its own gap for both.
 *
 * @param from null for a client, which stands below the rows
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
  // A message does not wait on the line of a cut, unless its way ends there.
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
