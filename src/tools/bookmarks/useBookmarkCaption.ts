import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { useAppState, useFrameSelector } from '../../store';
import { bookmarkIndexAt } from './bookmark-edits';

/** The caption of the bookmark at the play head, or an empty string if there's none. */
export function useBookmarkCaption(): string {
  const bookmarks = useAppState((state) => state.session.run.bookmarks);
  const climax = useAppState((state) => state.playback.climax);
  return useFrameSelector(
    useCallback(
      ({ time }: Frame) => {
        // While playback is approaching a bookmark (see `playIntoClimax`), show that bookmark's caption early.
        const isNear = climax !== null && time >= climax.from && time < climax.at;
        return bookmarks?.[bookmarkIndexAt(bookmarks, isNear ? climax.at : time)]?.caption ?? '';
      },
      [bookmarks, climax],
    ),
  );
}
