import type { ServerId } from '../../engine/cluster-model';
import { boxOfMark } from '../../picture/marks/mark-box';
import { type Box, boxesOverlap } from '../../picture/primitives/geometry';
import type { StagePicture } from '../../picture/stage/scene/stage-scene';

/** Between a + and a word that it gives way to. */
const MARGIN = 8;

/**
 * Where a leader's + stands: behind its log, or behind a word that stands there, such as "committed". If that place is
 * taken, too, it stands below the word.
 */
export function writeHandleBox(
  { layout, columns, marks }: Pick<StagePicture, 'layout' | 'columns' | 'marks'>,
  id: ServerId,
  lastIndex: number,
): Box {
  const { x, y, align } = layout.seats[id - 1].log;
  const height = layout.logs?.cellHeight ?? 0;
  // It covers the blank cell that stands for an empty log.
  const width = lastIndex === 0 ? Math.max(height, columns.width(1)) : height;
  const usual = { x: x + (1 - align) * columns.left(lastIndex + 1), y: y - height / 2, width, height };
  const boxes = marks.flatMap((mark) => {
    const box = mark.type === 'text' || mark.type === 'strip' ? boxOfMark(mark) : null;
    return box !== null && box.y < y && y < box.y + box.height ? box : [];
  });
  const coveredBy = (place: Box) => boxes.find((box) => boxesOverlap(box, place));
  const word = coveredBy(usual);
  if (word === undefined) return usual;
  const behind = { ...usual, x: word.x + word.width + MARGIN };
  const hasRoom = behind.x + width <= layout.size.width && coveredBy(behind) === undefined;
  return hasRoom ? behind : { ...usual, y: word.y + word.height + 1 };
}
