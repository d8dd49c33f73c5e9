import { least, sum } from 'd3';
import { type Box, boxAround, estimateTextWidth, overlapDepth, type Point } from '../primitives/geometry';

/**
 * The first of these centers at which a label is within `bounds` and clear of everything in `taken`, to which it's then
 * added. If there's none, a label that's `isNeeded` goes where it overlaps least, and any other is left out.
 */
export function placeLabel(
  { text, font, isNeeded = false }: { readonly text: string; readonly font: number; readonly isNeeded?: boolean },
  centers: readonly Point[],
  taken: Box[],
  bounds: Box,
): Point | null {
  const [width, height] = [estimateTextWidth(text, font) + 4, font + 2];
  const inside = centers.map(({ x, y }) => ({
    x: Math.max(bounds.x + width / 2, Math.min(x, bounds.x + bounds.width - width / 2)),
    y: Math.max(bounds.y + height / 2, Math.min(y, bounds.y + bounds.height - height / 2)),
  }));
  const overlapAt = (center: Point) =>
    sum(taken, (box) => Math.max(0, overlapDepth(boxAround(center, width, height), box)));
  const best = least(inside, overlapAt);
  if (best === undefined || (!isNeeded && overlapAt(best) > 0)) return null;
  taken.push(boxAround(best, width, height));
  return best;
}
