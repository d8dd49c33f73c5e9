import type { Bookmark, Microseconds } from '../../engine/sim';

type List = readonly Bookmark[];

export const updateBookmark = (all: List, at: number, fields: Partial<Bookmark>): List =>
  all.map((bookmark, i) => (i === at ? { ...bookmark, ...fields } : bookmark));

export const removeBookmark = (all: List, at: number): List => all.toSpliced(at, 1);

/** Moves a bookmark one position up or down, unless it's already at that end of the list. */
export function moveBookmark(all: List, at: number, by: -1 | 1): List {
  const to = at + by;
  if (all[at] === undefined || to < 0 || to >= all.length) return all;
  return all.toSpliced(at, 1).toSpliced(to, 0, all[at]);
}

/** Sorts the bookmarks by time. */
export const sortBookmarks = (all: List): List => all.toSorted((a, b) => a.at - b.at);

export const areBookmarksSorted = (all: List): boolean => all.every(({ at }, i) => i === 0 || all[i - 1].at <= at);

/** The index of the bookmark at a given time, or -1. */
export const bookmarkIndexAt = (all: List, time: Microseconds): number => all.findIndex(({ at }) => at === time);

/** What lists call a bookmark, which is its caption unless it has a name. Empty if it has neither. */
export const titleOfBookmark = ({ name, caption }: Bookmark): string => name.trim() || caption.trim();
