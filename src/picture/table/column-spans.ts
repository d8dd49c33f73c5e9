/**
 * Divides a table's width among its columns. The newest and most important entries get room for their text, and the
 * others shrink.
 */
import { range, sum } from 'd3';
import { clamp } from '../../engine/utils';

/** Neighboring columns with the same width. A wide column is a span by itself. */
export interface Span {
  readonly from: number;
  readonly to: number;
  readonly x: number;
  readonly width: number;
  readonly isWide: boolean;
}

export interface ColumnNeeds {
  readonly first: number;
  readonly last: number;
  /** The columns that should stay wide, the most important first. */
  readonly kept: readonly number[];
  /** The minimum width at which a column shows its text. */
  widthOf(column: number): number;
  readonly room: number;
  /** The part of `room` that's reserved for the next entry. */
  readonly spare: number;
  /** The width beyond which no column is stretched. */
  readonly usual: number;
  /** The most that a narrow column needs, which is enough for a term number. */
  readonly narrow: number;
  /** How many of the newest columns stay readable, even if that squeezes the older ones into a sliver. */
  readonly recent?: number;
}

/** No stage has room for more wide columns than this. */
const MAX_WIDE = 32;
/** The share of the room that narrow columns can claim. */
const NARROW_SHARE = { least: 0.08, most: 0.55 };

/** Computes the spans of a table's columns. The last span is the empty column after the longest log. */
export function columnSpans({
  first,
  last,
  kept,
  widthOf,
  room,
  spare,
  usual,
  narrow,
  recent = 0,
}: ColumnNeeds): Span[] {
  const count = last + 1 - first;
  const shared = room - spare;
  const unclaimed = shared - sum(range(Math.max(first, last + 1 - recent), last + 1), widthOf);
  const forNarrow = clamp(unclaimed, shared * NARROW_SHARE.least, shared * NARROW_SHARE.most);
  const least = Math.min(narrow, forNarrow / Math.max(1, count));
  const wide = new Map<number, number>();
  let used = count * least;
  for (const column of new Set([...kept, ...range(last, Math.max(first - 1, last - MAX_WIDE), -1)])) {
    if (column < first || column > last) continue;
    const width = Math.min(widthOf(column), shared - (count - 1) * least);
    if (used + width - least <= shared + 0.01) {
      wide.set(column, width);
      used += width - least;
    } else if (!kept.includes(column)) break;
  }
  const left = shared - sum(wide.values());
  const each = count === wide.size ? 0 : Math.min(usual * 0.6, left / (count - wide.size));
  const lacking = (width: number) => Math.max(0, usual - width);
  const stretch = Math.min(1, (left - each * (count - wide.size)) / (sum(wide.values(), lacking) || 1));
  const spans: Span[] = [];
  let [from, x] = [first, 0];
  const add = (to: number, width: number, isWide: boolean) => {
    if (to < from) return;
    spans.push({ from, to, x, width, isWide });
    [from, x] = [to + 1, x + width];
  };
  for (const [column, width] of [...wide].sort(([a], [b]) => a - b)) {
    add(column - 1, each * (column - from), false);
    add(column, width + lacking(width) * stretch, true);
  }
  add(last, each * (last + 1 - from), false);
  add(last + 1, Math.min(usual, room - x), true);
  return spans;
}
