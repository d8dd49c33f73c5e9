/**
 * The captions for a move that the instructor has made on a slide. They're stored in the run, as a bookmark at the end
 * of the move, so that they also appear in the audience's window and after a reload.
 */

import { type AnyRun, type Bookmark, type Microseconds, withBookmarks } from '../engine/sim';
import { useAppState } from '../store';
import { useLectureState } from './lecture-hooks';

export const withMoveCaption = (run: AnyRun, at: Microseconds, name: string, caption: string): AnyRun =>
  withBookmarks(run, [{ at, name, caption, notes: '' }]);

/**
 * The bookmark of the run's latest move, if any. Unlike an ordinary bookmark, it's at the end of the last period in
 * which the timers are stopped.
 */
function moveOf({ bookmarks, config, actions }: AnyRun): Bookmark | undefined {
  const [mark] = bookmarks ?? [];
  const isMove = mark !== undefined && config.timerStops?.at(-1)?.to === mark.at + 1;
  return isMove && actions.every(({ at }) => at <= mark.at) ? mark : undefined;
}

/** Describes the move while it plays, and its outcome when it ends. Null if the slide isn't showing a move. */
export function useMoveCaption(): string | null {
  const { improvised } = useLectureState();
  return useAppState(({ session, playback }) => {
    const move = improvised ? moveOf(session.run) : undefined;
    if (move === undefined || playback.time > move.at) return null;
    return playback.time < move.at ? move.name : move.caption;
  });
}
