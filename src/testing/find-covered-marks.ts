/** Finds what cannot be read in a still of the stage. Messages pass over everything, so they do not count. */
import { type Box, boxesOverlap, estimateTextWidth, type Size } from '../picture/primitives/geometry';
import { boxAround } from '../picture/primitives/label-placer';
import type { Mark } from '../picture/stage/marks';

/** Without the corners and the leading, which are empty. */
function boxOf(mark: Mark): Box | null {
  switch (mark.type) {
    case 'text': {
      const width = estimateTextWidth(mark.text, mark.font) * 0.9;
      const x = mark.x - width * { start: 0, middle: 0.5, end: 1 }[mark.anchor];
      return { x, y: mark.y - mark.font * 0.68, width, height: mark.font * 0.68 };
    }
    case 'card':
      return { x: mark.x + 2, y: mark.y + 2, width: mark.card.box.width - 4, height: mark.card.box.height - 4 };
    case 'tally':
      return boxAround(mark, mark.shape.width - 4, mark.shape.height - 6);
    case 'entry':
      // A struck-out entry leans on the one that took its place.
      if (mark.look === 'deleted') return boxAround(mark, mark.width - 8, 10);
      return mark.look === 'stored' ? boxAround(mark, mark.width - 4, mark.height - 6) : null;
    case 'server':
    case 'client':
      return boxAround(mark, mark.r * 1.45);
    default:
      return null;
  }
}

/** One sentence for each fault. */
export function findCoveredMarks(marks: readonly Mark[], { width, height }: Size): string[] {
  const boxes = marks.flatMap((mark) => {
    const box = mark.opacity > 0.3 ? boxOf(mark) : null;
    return box === null ? [] : { key: mark.key.replace(/ of \{.*/, ''), ...box };
  });
  return boxes.flatMap((box, i) => [
    ...(box.x < -1 || box.y < -1 || box.x + box.width > width + 1 || box.y + box.height > height + 1
      ? [`${box.key} is cut off`]
      : []),
    ...boxes.slice(i + 1).flatMap((other) => (boxesOverlap(box, other) ? `${other.key} covers ${box.key}` : [])),
  ]);
}
