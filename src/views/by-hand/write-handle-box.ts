import type { ServerId } from '../../engine/cluster-model';
import { boxOfMark } from '../../picture/marks/mark-box';
import { type Box, boxesOverlap } from '../../picture/primitives/geometry';
import type { StagePicture } from '../../picture/stage/scene/stage-scene';

/** The gap between a + button and a label that it has moved to avoid. */
const MARGIN = 4;
const MIN_WIDTH = 24;
/** The narrowest button that still holds its + sign. */
const SLIM_WIDTH = 18;

/**
 * Places a leader's + button after its log. If a label such as "committed" is in the way, the button narrows to
 * fit before it. Failing that, it goes after the label. It never leaves its row, where it would seem to be another
 * server's, so the result is null if the row is full.
 */
export function writeHandleBox(
  { layout, columns, marks }: Pick<StagePicture, 'layout' | 'columns' | 'marks'>,
  id: ServerId,
  lastIndex: number,
): Box | null {
  const { x, y, align } = layout.seats[id - 1].log;
  const height = layout.logs?.cellHeight ?? 0;
  // If the log is empty, the button covers the blank placeholder cell.
  const wanted = lastIndex === 0 ? Math.max(height, columns.width(1)) : height;
  const length = columns.left(lastIndex + 1);
  // A log that's left of its server ends at the disc, so the button goes at its other end.
  const left = align === 1 ? x - length - wanted : x + (1 - align) * length;
  // At the edge of a narrow stage, the button shrinks so that it isn't clipped.
  const width = Math.min(wanted, Math.max(MIN_WIDTH, layout.size.width - left - 1));
  const usual = { x: Math.min(left, layout.size.width - width - 1), y: y - height / 2, width, height };
  const taken = marks.flatMap((mark) => (mark.type === 'text' || mark.type === 'strip' ? (boxOfMark(mark) ?? []) : []));
  const inRow = taken.filter((box) => box.y < y && y < box.y + box.height).sort((a, b) => a.x - b.x);
  let place = usual;
  for (const box of inRow) {
    if (!boxesOverlap(box, place)) continue;
    if (box.x - place.x - 2 >= SLIM_WIDTH) return { ...place, width: box.x - place.x - 2 };
    place = { ...place, x: box.x + box.width + MARGIN };
  }
  const rest = layout.size.width - place.x - 1;
  return rest >= SLIM_WIDTH ? { ...place, width: Math.min(width, rest) } : null;
}
