import { type Box, boxAround, estimateTextWidth } from '../primitives/geometry';
import type { Mark } from './mark-types';
import { crownHeight } from './sizes';

/** The room that a mark takes. A line has none of its own. */
export function boxOfMark(mark: Mark): Box | null {
  switch (mark.type) {
    case 'path':
      return null;
    case 'text': {
      const width = estimateTextWidth(mark.text, mark.font);
      const x = mark.x - width * { start: 0, middle: 0.5, end: 1 }[mark.anchor];
      return { x, y: mark.y - mark.font / 2, width, height: mark.font };
    }
    case 'server': {
      const crown = mark.look === 'follower' || mark.look === 'outsider' ? 0 : crownHeight(mark.r);
      return { x: mark.x - mark.r, y: mark.y - mark.r - crown, width: 2 * mark.r, height: 2 * mark.r + crown };
    }
    case 'rim':
    case 'disk':
    case 'client':
      return boxAround(mark, 2 * mark.r);
    default:
      return boxAround(mark, mark.width, mark.height);
  }
}
