/** Fits text and tallies into the rectangle that the layout reserves for them, leaving out whatever doesn't fit. */
import { least, sum } from 'd3';
import { keyOfTarget, type PointTarget } from '../../engine/trace/step-subject';
import { clamp } from '../../engine/utils';
import { estimateTextWidth } from '../primitives/geometry';
import { fitText, wrapText } from './fit-text';
import { LAYER, type Mark, type StripMark, type TextMark } from './mark-types';
import type { Sizes } from './sizes';

export interface LabelPlace {
  /** The left and right limits of a line. Within those limits, the line is centered on `x`. */
  readonly left: number;
  readonly right: number;
  readonly x: number;
  /** The vertical center of the first line, or of all the lines if the label grows both ways. */
  readonly y: number;
  readonly lines: number;
  readonly grows: 'up' | 'down' | 'both';
}

export type Words = Pick<TextMark, 'key' | 'text' | 'look' | 'term' | 'says'> & {
  /** The font size, if it's larger than a note's. */
  readonly font?: number;
};

/** One thing that a label says. */
export interface Statement {
  readonly parts: readonly (Words | StripMark)[];
  /** The statement's priority. When space is short, the lowest rank is dropped first. */
  readonly rank?: number;
  /** A shorter text to use if the full one would have to be truncated. */
  readonly brief?: string;
  readonly opacity?: number;
}

type Part = (Words | StripMark) & { readonly opacity: number; readonly isWrapped?: boolean };

/**
 * Gives each statement its own lines if there are enough; otherwise statements share lines.
 *
 * @param statements from top to bottom, or from bottom to top if the label grows upward
 */
export function labelMarks(place: LabelPlace | null, statements: readonly Statement[], sizes: Sizes): Mark[] {
  if (place === null || place.lines === 0 || place.right - place.left < 2 * sizes.note) return [];
  const { note: font, line } = sizes;
  const [room, space] = [place.right - place.left, font * 0.5];
  const widthOf = (part: Part) => ('text' in part ? estimateTextWidth(part.text, part.font ?? font) : part.width);
  const widthOfLine = (parts: readonly Part[]) => sum(parts, widthOf) + space * (parts.length - 1);
  const partsOf = ({ parts, opacity = 1 }: Statement) =>
    parts.flatMap((part): Part[] => {
      if (!('text' in part)) return part.width <= room ? [{ ...part, opacity }] : [];
      const own = part.font !== undefined && estimateTextWidth(part.text, part.font) <= room ? part.font : font;
      const texts = part.text === '' ? [] : wrapText(part.text, room, own);
      return texts.map((text, i) => ({
        ...part,
        font: own,
        text,
        opacity,
        isWrapped: texts.length > 1,
        key: i === 0 ? part.key : `${part.key} line ${i}`,
      }));
    });
  const packed = (parts: readonly Part[]) =>
    parts.reduce<Part[][]>((lines, part) => {
      const last = lines.at(-1);
      // Wrapped text doesn't share its lines, or it would read as part of the text next to it.
      const isShared = last !== undefined && !last[0].isWrapped && !part.isWrapped;
      if (isShared && widthOfLine([...last, part]) <= room) last.push(part);
      else lines.push([part]);
      return lines;
    }, []);
  const linesOf = (kept: readonly Statement[]): Part[][] => {
    const ordered = (place.grows === 'up' ? kept.toReversed() : kept).map(partsOf);
    const fitting = [ordered.flatMap(packed), packed(ordered.flat())].find(({ length }) => length <= place.lines);
    if (fitting !== undefined) return fitting;
    const weakest = least(kept.toReversed(), ({ rank = 0 }) => rank);
    if (kept.length > 1) return linesOf(kept.filter((statement) => statement !== weakest));
    // If the one remaining statement still doesn't fit, drop its tally's seats and keep its text.
    const words = kept[0].parts.filter((part) => 'text' in part);
    if (words.length < kept[0].parts.length) return linesOf([{ ...kept[0], parts: words }]);
    if (kept[0].brief !== undefined) return linesOf([inBrief(kept[0])]);
    return shortened(packed(ordered[0]), place.lines, (text) => fitText(`${text}…`, room, font));
  };
  const isCut = (statement: Statement) => partsOf(statement).some((part) => 'text' in part && part.text.endsWith('…'));
  const uncut = statements.map((one) => (one.brief !== undefined && isCut(one) ? inBrief(one) : one));
  const lines = linesOf(uncut.filter((statement) => partsOf(statement).length > 0));
  const top = place.y - (lines.length - 1) * line * { up: 1, both: 0.5, down: 0 }[place.grows];
  // Larger text needs more distance from what it labels.
  const largest = Math.max(font, ...lines.flat().map((part) => ('text' in part ? (part.font ?? font) : font)));
  const clearance = place.grows === 'down' && place.lines === 1 ? (largest - font) / 2 : 0;
  return lines.flatMap((parts, row) => {
    const total = widthOfLine(parts);
    const start = clamp(place.x - total / 2, place.left, place.right - total);
    // Widths are only estimates, so text that touches an edge is anchored to that edge.
    const usual =
      parts.length > 1
        ? 'middle'
        : start <= place.left
          ? 'start'
          : place.x + total / 2 >= place.right
            ? 'end'
            : 'middle';
    let left = start;
    // Text that wraps differently gets a new key, so that it fades instead of jumping between lines.
    const offset = Math.round((2 * (top - place.y)) / line) + 2 * row;
    // Text also gets a new key when the other parts on its line change.
    const neighbors = parts.length === 1 ? '' : ` among ${parts.map(nameOf)}`;
    // Two texts are anchored to the gap between them, so that it stays open even if one is wider than estimated.
    const isPair = parts.length === 2 && parts.every((part) => 'text' in part);
    return parts.map(({ isWrapped, ...own }, i): Mark => {
      const anchor = isPair ? (i === 0 ? 'end' : 'start') : usual;
      const setting = offset === 0 && parts.length === 1 ? '' : ` @${offset}${neighbors}`;
      const part = { ...own, key: own.key + setting };
      const [width, y] = [widthOf(part), top + row * line + clearance];
      const x = left + width * ('text' in part ? { start: 0, middle: 0.5, end: 1 }[anchor] : 0.5);
      left += width + space;
      return 'text' in part
        ? { ...part, type: 'text', layer: LAYER.notes, x, y, font: part.font ?? font, anchor }
        : { ...part, x, y };
    });
  });
}

const inBrief = ({ brief = '', parts, ...statement }: Statement): Statement => ({
  ...statement,
  parts: parts.map((part) => ('text' in part ? { ...part, text: brief } : part)),
});

/** Identifies a part, ignoring any numbers in its text. */
const nameOf = (part: Part): string => ('text' in part ? part.text.replace(/\d/g, '') : part.key);

/** Keeps the first `count` lines, and ends the last one with an ellipsis. */
function shortened(lines: readonly Part[][], count: number, withEllipsis: (text: string) => string): Part[][] {
  return lines
    .slice(0, count)
    .map((parts, i) =>
      i < count - 1
        ? parts
        : parts.map((part, k) =>
            k === parts.length - 1 && 'text' in part ? { ...part, text: withEllipsis(part.text) } : part,
          ),
    );
}

/** A text mark at a fixed position, outside any label. */
export const textMark = (
  words: Words,
  x: number,
  y: number,
  font: number,
  anchor: TextMark['anchor'] = 'middle',
): TextMark => ({
  ...words,
  type: 'text',
  layer: LAYER.notes,
  x,
  y,
  font,
  anchor,
  opacity: 1,
});

export const asLabelOf = (target: PointTarget, marks: readonly Mark[]): Mark[] =>
  marks.map((mark) => ({ ...mark, labelOf: keyOfTarget(target) }));
