/** Shares the width of the logs among their columns. Where it is too small, they fold as a diff does. */
import { range, sum } from 'd3';

export interface ColumnNeeds {
  readonly column: number;
  /** Its width with the commands, and with the terms alone. */
  readonly wide: number;
  readonly narrow: number;
  /** It folds only if nothing else can. */
  readonly isKept: boolean;
}

export interface LogRoom {
  readonly first: number;
  /** The end of the longest log. */
  readonly last: number;
  readonly width: number;
  /** How many columns of the usual width it holds. */
  readonly slots: number;
  /** The width that stays free for the next entry. */
  readonly spare: number;
}

/** A column that is shown, or some that are folded. */
export interface Span {
  readonly from: number;
  readonly to: number;
  readonly x: number;
  readonly width: number;
  readonly isFolded: boolean;
}

export const FOLD_WIDTH = 12;
/** The part of a long log's room in which commands come before more entries. */
const COMMANDS_SHARE = 0.6;

/** The least width of each column that is shown. */
function chooseColumns(needs: readonly ColumnNeeds[], { first, last, slots, width, spare }: LogRoom) {
  const widths = new Map<number, number>();
  const folds = () => sum([first - 1, ...widths.keys()], (column) => Number(column < last && !widths.has(column + 1)));
  const offer = (column: number, wanted: number) => {
    const before = widths.get(column);
    widths.set(column, Math.max(wanted, before ?? 0));
    if (sum(widths.values()) + folds() * FOLD_WIDTH <= width - spare + 0.01) return true;
    if (before === undefined) widths.delete(column);
    else widths.set(column, before);
    return false;
  };
  const least = sum(needs, ({ narrow }) => narrow) + (last - first < slots ? 0 : needs[0].wide - needs[0].narrow);
  if (needs.length === last + 1 - first && least <= width - spare + 0.01) {
    for (const { column, narrow } of needs) widths.set(column, narrow);
  } else {
    for (const { column, narrow, isKept } of needs) if (isKept) offer(column, narrow);
    let left = Math.max(width * COMMANDS_SHARE, needs[0]?.wide ?? 0);
    for (const { column, wide } of needs) {
      left -= wide;
      if (left >= 0) offer(column, wide);
    }
    for (const { column, narrow } of needs) if (!offer(column, narrow)) break;
  }
  for (const { column, wide } of needs) if (widths.has(column)) offer(column, wide);
  return { widths, folds: folds() };
}

/**
 * From left to right, with the empty slots after the longest log.
 *
 * @param needs the most important first; a column that is not among them folds
 */
export function foldColumns(needs: readonly ColumnNeeds[], room: LogRoom): Span[] {
  const { first, last, slots, spare } = room;
  const { widths, folds } = chooseColumns(needs, room);
  for (const column of range(last + 1, first + slots)) widths.set(column, 0);
  if (spare > 0) widths.set(last + 1, spare);
  // What is left goes to the narrowest, so that columns are alike wherever they can be.
  let [rest, count] = [room.width - folds * FOLD_WIDTH, widths.size];
  for (const width of [...widths.values()].sort((a, b) => b - a))
    if (count > 1 && width > rest / count) [rest, count] = [rest - width, count - 1];
  const spans: Span[] = [];
  let [x, from] = [0, first];
  const add = (to: number, width: number, isFolded: boolean) => {
    spans.push({ from, to, x, width, isFolded });
    [x, from] = [x + width, to + 1];
  };
  for (const [column, width] of [...widths].sort(([a], [b]) => a - b)) {
    if (from < column) add(column - 1, FOLD_WIDTH, true);
    add(column, Math.max(width, rest / count), false);
  }
  if (from <= last) add(last, FOLD_WIDTH, true);
  return spans;
}
