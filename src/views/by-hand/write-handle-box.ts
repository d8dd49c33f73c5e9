import type { ServerId } from '../../engine/cluster-model';
import { boxOfMark } from '../../picture/marks/mark-box';
import { type Box, boxesOverlap } from '../../picture/primitives/geometry';
import type { StagePicture } from '../../picture/stage/scene/stage-scene';

/** The gap between a + button and a label that it has moved to avoid. */
const MARGIN = 8;
const MIN_WIDTH = 24;
/** The narrowest button that still holds its + sign. */
const SLIM_WIDTH = 18;

/**
 * Places a leader's + button after its log. If a label such as "committed" is in the way, the button narrows to
 * fit before it. Failing that, it goes after the label, or below it if that spot is taken too.
 */
export function writeHandleBox(
  { layout, columns, marks }: Pick<StagePicture, 'layout' | 'columns' | 'marks'>,
  id: ServerId,
  lastIndex: number,
): Box {
  const { x, y, align } = layout.seats[id - 1].log;
  const height = layout.logs?.cellHeight ?? 0;
  // If the log is empty, the button covers the blank placeholder cell.
  const wanted = lastIndex === 0 ? Math.max(height, columns.width(1)) : height;
  const left = x + (1 - align) * columns.left(lastIndex + 1);
  // At the edge of a narrow stage, the button shrinks so that it isn't clipped.
  const width = Math.min(wanted, Math.max(MIN_WIDTH, layout.size.width - left - 1));
  const usual = { x: Math.min(left, layout.size.width - width - 1), y: y - height / 2, width, height };
  const boxes = marks.flatMap((mark) => {
    const box = mark.type === 'text' || mark.type === 'strip' ? boxOfMark(mark) : null;
    return box !== null && box.y < y && y < box.y + box.height ? box : [];
  });
  const coveredBy = (place: Box) => boxes.find((box) => boxesOverlap(box, place));
  const word = coveredBy(usual);
  if (word === undefined) return usual;
  const slim = { ...usual, width: word.x - usual.x - 2 };
  if (slim.width >= SLIM_WIDTH && coveredBy(slim) === undefined) return slim;
  const behind = { ...usual, x: word.x + word.width + MARGIN };
  const hasRoom = behind.x + width <= layout.size.width && coveredBy(behind) === undefined;
  return hasRoom ? behind : { ...usual, y: word.y + word.height + 1 };
}
