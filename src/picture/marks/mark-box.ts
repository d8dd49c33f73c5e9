import { clamp } from '../../engine/utils';
import { type Box, boxAround, estimateTextWidth, type Point } from '../primitives/geometry';
import type { LabelPlace } from './label';
import type { Mark, ServerMark } from './mark-types';
import { crownHeight, heightOfDisc, type Sizes } from './sizes';

export const hasCrown = ({ look, wasLeader }: ServerMark): boolean =>
  wasLeader || (look !== 'follower' && look !== 'outsider');

/** A mark's bounding box, or null for a path or a commit bar. */
export function boxOfMark(mark: Mark): Box | null {
  switch (mark.type) {
    case 'path':
    case 'commitBar':
      return null;
    case 'text': {
      const width = estimateTextWidth(mark.text, mark.font);
      const x = mark.x - width * { start: 0, middle: 0.5, end: 1 }[mark.anchor];
      return { x, y: mark.y - mark.font / 2, width, height: mark.font };
    }
    case 'server': {
      const crown = hasCrown(mark) ? crownHeight(mark.r) : 0;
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

/** The bounding box of a server's disc, including the space for a crown. */
export const boxOfDisc = ({ x, y }: Point, r: number): Box => ({
  x: x - r,
  y: y + r - heightOfDisc(r),
  width: 2 * r,
  height: heightOfDisc(r),
});

/** The area that a label's text typically takes up, which is at most two lines of the usual width. */
export function boxOfLabel({ left, right, x, y, lines, grows }: LabelPlace, { line, label }: Sizes): Box {
  const [width, height] = [Math.min(label, right - left), Math.min(2, lines) * line];
  const top = y - line / 2 - (height - line) * { up: 1, both: 0.5, down: 0 }[grows];
  return { x: clamp(x - width / 2, left, right - width), y: top, width, height };
}
