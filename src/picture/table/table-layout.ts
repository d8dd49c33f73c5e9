/**
 * The table of logs, with a row for each server and its stored values at the end. The ring and row layouts both use it.
 */
import { clamp } from '../../engine/utils';
import type { LabelPlace } from '../marks/label';
import type { Sizes } from '../marks/sizes';
import type { Box } from '../primitives/geometry';
import { byServer, type LayoutNeeds, type LogsLayout } from '../stage/layout/stage-layout';
import { STACKED } from './cell-words';

/** The most values that a server shows. */
export const MAX_VALUES = 3;

/** The vertical spacing of the rows, their term labels, and the index labels. */
export function rowHeights(
  pitch: number,
  cellHeight: number,
  { hasIndexes, hasTermsInCells, variables }: LayoutNeeds,
  { note, line }: Sizes,
) {
  const gap = pitch - cellHeight;
  const hasTermsAbove = hasIndexes && !hasTermsInCells && gap >= note + 5;
  // The distance from the middle of the first row to the index labels.
  const head = cellHeight / 2 + (hasTermsAbove ? line : 0) + line * (gap >= 3 * line ? 0.8 : 0.6);
  const top = head + line / 2 + (variables?.hasViewpoint ? line * 0.9 : 0);
  return { gap, hasTermsAbove, head, top, headroom: hasIndexes || variables ? Math.max(0, top - pitch / 2) : 0 };
}

/** The size of the area for stored values at the end of a row. Values go side by side if there's no room to stack. */
export function valuesBox(
  { value, values, variables }: LayoutNeeds,
  { note, line }: Sizes,
  pitch: number,
  most: number,
) {
  if (variables) return { lines: 1, width: variables.width * note + 4 };
  const lines = clamp(Math.floor((pitch - 3) / line), 1, MAX_VALUES);
  const each = Math.min(value, 8) * note + note / 2;
  const across = Math.min(Math.ceil(Math.min(values, MAX_VALUES) / lines), Math.max(1, Math.floor(most / each)));
  return { lines, width: value === 0 ? 0 : across * each + note / 2 };
}

export const placeAtEnd = (left: number, width: number, y: number, lines: number): LabelPlace | null =>
  width === 0 ? null : { left: left + 4, right: left + width, x: left, y, lines, grows: 'both' };

/** The width of a log column in a lesson, based on the longest command. */
export const widthOfColumn = ({ command }: LayoutNeeds, sizes: Sizes, usual: number): number =>
  Math.max(usual, Math.min(command, 11) * sizes.note + 18);

const widthOfNames = ({ name = 0, width }: LayoutNeeds, { word, note }: Sizes) =>
  Math.max(word * 2.6, Math.min(name * (note + 1) + 13, Math.max(width * 0.13, 7 * note)));

/** The width that the log table needs in the ring layout, or Infinity if the logs' length isn't known in advance. */
export const widthOfTable = (needs: LayoutNeeds, sizes: Sizes): number =>
  widthOfNames(needs, sizes) +
  ((needs.entries ?? Infinity) + 1) * widthOfColumn(needs, sizes, sizes.column * 1.25) +
  valuesBox(needs, sizes, 0, sizes.label).width;

export function tableBesideRing(needs: LayoutNeeds, sizes: Sizes, box: Box) {
  // A partition may reorder the ring, so sort the table's rows by ID.
  const order = needs.seating.toSorted((a, b) => a - b);
  const heads = (needs.hasIndexes ? 1.4 : 0) + Number(needs.variables?.hasViewpoint ?? 0);
  const pitch = Math.min(sizes.tablePitch, (box.height - heads * sizes.line) / order.length);
  // In a live run (`entries` is null), a commit bar and the leader's pointers can appear under any row, above the next
  // row's term.
  const forMarks = needs.entries === null ? 9 : 0;
  const isTall = pitch >= sizes.note * 3.5 + forMarks;
  const usual = pitch - (isTall && needs.hasIndexes ? sizes.line + 5 + forMarks : pitch > 22 ? 5 : 2);
  const stacked = needs.hasTermsInCells ? Math.min(STACKED.roomy * sizes.note, pitch - 5 - forMarks) : 0;
  const cellHeight = Math.max(Math.min(sizes.cell * 0.8, usual), stacked);
  const { gap, hasTermsAbove, head, headroom } = rowHeights(pitch, cellHeight, needs, sizes);
  const top = box.y + Math.max(headroom, (box.height + headroom - pitch * order.length) / 2);
  const values = valuesBox(needs, sizes, pitch, box.width / 5);
  const left = box.x + widthOfNames(needs, sizes);
  const width = box.x + box.width - values.width - left;
  const rows = byServer(order, (row) => {
    const y = top + (row + 0.5) * pitch;
    return { log: { x: left, y, align: 0 }, values: placeAtEnd(left + width, values.width, y, values.lines) };
  });
  const names = (box.x + left - 4) / 2;
  const table = {
    rows: order,
    gap,
    hasTermsAbove,
    head,
    names,
    strips: null,
  };
  const column =
    needs.entries === null
      ? sizes.column
      : Math.min(widthOfColumn(needs, sizes, sizes.column * 1.25), width / (needs.entries + 0.4));
  const spare = Math.min(column, needs.entries === null ? width / 8 : width - needs.entries * column);
  const logs: LogsLayout = {
    width,
    column,
    spare,
    hasCommands: !(needs.hidesCommands && needs.variables),
    cellHeight,
    table,
  };
  return { rows, logs };
}
