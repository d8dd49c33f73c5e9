/**
 * The captions for a move that the instructor has made on a slide. They're stored in the run, as a bookmark at the end
 * of the move, so that they also appear in the audience's window and after a reload.
 */

import { RUN_LIMITS } from '../engine/share/run-limits';
import { type AnyRun, type Bookmark, type Microseconds, readersLastMove, withBookmarks } from '../engine/sim';

export const withMoveCaption = (run: AnyRun, at: Microseconds, name: string, caption: string): AnyRun =>
  withBookmarks(run, [...(run.bookmarks ?? []), { at, name, caption, notes: '' }].slice(-RUN_LIMITS.bookmarks));

/** The bookmark of the instructor's last move, if it has one. It can't be the slide's, since a move drops later ones. */
export function captionedMoveOf(run: AnyRun): Bookmark | undefined {
  const move = readersLastMove(run);
  return move && run.bookmarks?.find(({ at }) => at >= move.at);
}
