/**
 * Finds room for verdicts and labels. They avoid only what stands still, so each keeps its place while messages move.
 */
import { type Box, distance, estimateTextWidth, interpolatePoint, type Point } from '../primitives/geometry';
import { boxAround, boxesApproximatingCircle, LabelPlacer } from '../primitives/label-placer';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { LAYER, type TextMark } from './marks';
import type { PartitionWallGeometry } from './partition-walls';
import { remember } from './remember';
import { boxOfText, CLIENT_RADIUS, type StageLayout, termBeside } from './stage-layout';

function emptyStage(layout: StageLayout): LabelPlacer {
  const { seats, clients, r, size, arrangement, columns, pitch } = layout;
  const space = new LabelPlacer(size);
  const term = termBeside(r);
  for (const seat of seats) {
    if (term !== null) space.take(boxAround({ x: seat.x + term.x, y: seat.y + term.y }, 14, 16));
    space.take(...boxesApproximatingCircle(seat, r * TIMER_RING_RADIUS_RATIO), ...boxOfText(seat.values));
    if (arrangement === 'rows' && layout.isNarrow) space.avoid(...boxOfText(seat.state));
    else space.take(...boxOfText(seat.state));
  }
  for (const client of clients) space.take(boxAround(client, 2 * CLIENT_RADIUS), ...boxOfText(client.text));
  if (arrangement === 'rows') space.take({ x: seats[0].log.x, y: 0, width: columns * pitch, height: seats[0].log.y });
  else space.avoid(boxAround(layout.center, r * 3));
  return space;
}

/** The room that the logs take: all their columns, or the widths in `lengths`. */
export function logBoxes({ seats, columns, pitch, cell, numbers }: StageLayout, lengths?: readonly number[]): Box[] {
  // Notes keep a margin, for which the gap between two rows has no room.
  return seats
    .map(({ log }, i) => ({
      x: log.x,
      y: log.y + 2,
      width: lengths?.[i] ?? columns * pitch,
      height: cell.height + (numbers || -4),
    }))
    .filter(({ width }) => width > 0);
}

/** The room that walls take. */
export function wallBoxes({ rails }: PartitionWallGeometry): Box[] {
  return rails.flatMap(({ from, to }) => {
    if (from.y === to.y) return { x: Math.min(from.x, to.x), y: from.y - 2, width: Math.abs(to.x - from.x), height: 4 };
    const steps = Math.ceil(distance(from, to) / 16);
    return Array.from({ length: steps + 1 }, (_, i) => boxAround(interpolatePoint(from, to, i / steps), 10));
  });
}

/**
 * Places something once, since a search takes longer than a frame.
 *
 * @param id names all that `place` depends on
 * @param taken what stands on the stage besides servers and clients
 */
export function placeOnce<Placed>(
  layout: StageLayout,
  id: string,
  taken: readonly Box[],
  place: (space: LabelPlacer) => Placed,
): Placed {
  return remember(layout, `${id} ${JSON.stringify(taken)}`, () => place(emptyStage(layout).without(...taken)));
}

export interface Label extends Pick<TextMark, 'key' | 'look'> {
  /** On one line if that fits better. */
  readonly lines: readonly string[];
  readonly near: Point;
  /** It is left out rather than put anywhere else. */
  mayStandAt?(centre: Point): boolean;
}

/** Places labels one after the other. Those that find no room are left out. */
export function placeLabels(
  layout: StageLayout,
  labels: readonly Label[],
  taken: readonly Box[],
  join: (a: string, b: string) => string,
) {
  const font = layout.isNarrow ? 13 : 15;
  return placeOnce(layout, JSON.stringify(labels), taken, (space) => {
    const boxes: Box[] = [];
    const marks = labels.flatMap(({ key, look, lines, near, mayStandAt }): TextMark[] => {
      const [best] = [lines, ...(lines.length > 1 ? [[lines.reduce(join)]] : [])]
        .map((texts) => {
          const width = Math.max(...texts.map((text) => estimateTextWidth(text, font))) * 1.03;
          return { texts, ...space.near({ width, height: texts.length * (font + 2) }, near) };
        })
        .sort((a, b) => a.cost - b.cost);
      const centre = { x: best.box.x + best.box.width / 2, y: best.box.y + best.box.height / 2 };
      if (space.coveredBy(best.box) > 40 || mayStandAt?.(centre) === false) return [];
      space.take(best.box);
      boxes.push(best.box);
      const { x, y } = best.box;
      const shared = { type: 'text', layer: LAYER.notes, x, font, anchor: 'start', look, opacity: 1 } as const;
      return best.texts.map((text, i) => ({
        ...shared,
        key: `${key} ${text}`,
        text,
        y: y + (font + 2) * i + font * 0.85,
      }));
    });
    return { marks, boxes };
  });
}
