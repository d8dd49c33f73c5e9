import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Bookmark } from '../../engine/sim';
import { arbitraryBookmark } from '../../testing/arbitrary/arbitrary-run';
import {
  areBookmarksSorted,
  bookmarkIndexAt,
  moveBookmark,
  removeBookmark,
  sortBookmarks,
  updateBookmark,
} from './bookmark-edits';

const some = (...times: number[]): Bookmark[] => times.map((at) => ({ at, name: `at ${at}`, caption: '', notes: '' }));
const times = (all: readonly Bookmark[]) => all.map(({ at }) => at);

test('a bookmark moves by one position and stops at the ends', () => {
  const all = some(3, 1, 2);
  expect(times(moveBookmark(all, 0, 1))).toEqual([1, 3, 2]);
  expect(times(moveBookmark(all, 2, -1))).toEqual([3, 2, 1]);
  expect(moveBookmark(all, 0, -1)).toBe(all);
  expect(moveBookmark(all, 2, 1)).toBe(all);
  expect(moveBookmark(all, 7, -1)).toBe(all);
});

test('bookmarks can be changed, deleted, sorted and found', () => {
  const all = some(3, 1, 2);
  expect(updateBookmark(all, 1, { name: 'here' })[1]).toEqual({ at: 1, name: 'here', caption: '', notes: '' });
  expect(times(removeBookmark(all, 0))).toEqual([1, 2]);
  expect([areBookmarksSorted(all), areBookmarksSorted(sortBookmarks(all))]).toEqual([false, true]);
  expect([bookmarkIndexAt(all, 2), bookmarkIndexAt(all, 4)]).toEqual([2, -1]);
});

test('moving back and forth restores the order and loses no bookmark', async () => {
  await fc.assert(
    fc.property(fc.array(arbitraryBookmark(), { minLength: 1, maxLength: 9 }), fc.nat(8), (all, n) => {
      const at = n % all.length;
      const there = moveBookmark(all, at, 1);
      expect([...there].sort(byText)).toEqual([...all].sort(byText));
      if (at + 1 < all.length) expect(moveBookmark(there, at + 1, -1)).toEqual(all);
    }),
  );
});

const byText = (a: Bookmark, b: Bookmark) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1);
