/** Sets the labels that don't fit beside their targets below the picture, each after its number. */
import { max, sum } from 'd3';
import { wrapWhole } from '../../marks/fit-text';
import { textMark } from '../../marks/label';
import { LAYER, type Mark, type PillMark } from '../../marks/mark-types';
import { type Box, estimateTextWidth, type Point } from '../../primitives/geometry';

const FONT = 15;
const LINE = 22;
export const BADGE = 18;
/** The space after a badge, between two footnotes on one line, and at the picture's edges. */
const GAP = { badge: 5, between: 18, edge: 4 };
/** An author's words are bold, and a file may be drawn in Arial, so they're wider than estimated. */
export const WIDER = 1.16;

export interface Footnote {
  readonly key: string;
  readonly words: string;
}

export const badgeMark = (key: string, number: number, { x, y }: Point, scale = 1): PillMark => ({
  type: 'pill',
  look: 'badge',
  key,
  layer: LAYER.messages,
  opacity: 1,
  x,
  y,
  width: BADGE * scale,
  height: BADGE * scale,
  font: 13 * scale,
  lines: [`${number}`],
});

/** Short footnotes share a row, and a long one wraps in a row of its own. */
function rowsOf(labels: readonly string[], width: number) {
  const room = width - 2 * GAP.edge;
  const indent = BADGE + GAP.badge;
  const rows: { place: number; lines: string[]; width: number }[][] = [];
  for (const [place, words] of labels.entries()) {
    const lines = wrapWhole(words, room - indent, FONT * WIDER);
    const note = { place, lines, width: indent + (max(lines, (line) => estimateTextWidth(line, FONT * WIDER)) ?? 0) };
    const shared = [...(rows.at(-1) ?? []), note];
    const fits = shared.every((one) => one.lines.length === 1) && widthOfRow(shared) <= room;
    if (fits && rows.length > 0) rows[rows.length - 1] = shared;
    else rows.push([note]);
  }
  return rows;
}

const widthOfRow = (row: readonly { readonly width: number }[]) =>
  sum(row, ({ width }) => width) + GAP.between * (row.length - 1);

/**
 * The room to reserve for a whole scene. Whether a label fits beside its target depends on the layout, which in turn
 * depends on this room, so it's enough for all the labels of any one step.
 */
export const heightOfFootnotes = (steps: readonly (readonly string[])[], width: number): number =>
  LINE * (max(steps, (labels) => sum(rowsOf(labels, width), ([{ lines }]) => lines.length)) ?? 0);

/** @param width the picture's width in pixels. The footnotes keep their size however far `viewBox` zooms in. */
export function footnoteMarks(notes: readonly Footnote[], viewBox: Box, width: number): Mark[] {
  const scale = viewBox.width / width;
  const rows = rowsOf(
    notes.map(({ words }) => words),
    width,
  );
  const left = (width - (max(rows, widthOfRow) ?? 0)) / 2;
  let line = 0;
  return rows.flatMap((row) => {
    const top = line;
    line += row[0].lines.length;
    return row.flatMap(({ place, lines }, i) => {
      const { key } = notes[place];
      const x = left + (i > 0 ? widthOfRow(row.slice(0, i)) + GAP.between : 0);
      const at = (dx: number, k: number) => ({
        x: viewBox.x + (x + dx) * scale,
        y: viewBox.y + viewBox.height + (top + k + 0.5) * LINE * scale,
      });
      return [
        badgeMark(`${key} number`, place + 1, at(BADGE / 2, 0), scale),
        ...lines.map((text, k) => {
          const start = at(BADGE + GAP.badge, k);
          return textMark(
            { key: `${key} footnote ${k}`, text, look: 'strong' },
            start.x,
            start.y,
            FONT * scale,
            'start',
          );
        }),
      ];
    });
  });
}
