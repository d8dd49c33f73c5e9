/**
 * The words of a move that the lecturer has made on a slide. They travel in the run, as a bookmark at the end of the
 * move, so the audience's window and a reload show them, too.
 */

import { type AnyRun, type Bookmark, type Microseconds, withBookmarks } from '../engine/sim';
import { useAppState } from '../store';
import { useLectureState } from './lecture-hooks';

export const withMoveCaption = (run: AnyRun, at: Microseconds, name: string, caption: string): AnyRun =>
  withBookmarks(run, [{ at, name, caption, notes: '' }]);

/** The timers stand still up to the end of a move, and no further. */
function moveOf({ bookmarks, config, actions }: AnyRun): Bookmark | undefined {
  const [mark] = bookmarks ?? [];
  const isMove = mark !== undefined && config.timerStops?.at(-1)?.to === mark.at + 1;
  return isMove && actions.every(({ at }) => at <= mark.at) ? mark : undefined;
}

/** What the move does, and once it has played what came of it. Null if the slide shows no move. */
export function useMoveCaption(): string | null {
  const { improvised } = useLectureState();
  return useAppState(({ session, playback }) => {
    const move = improvised ? moveOf(session.run) : undefined;
    if (move === undefined || playback.time > move.at) return null;
    return playback.time < move.at ? move.name : move.caption;
  });
}
