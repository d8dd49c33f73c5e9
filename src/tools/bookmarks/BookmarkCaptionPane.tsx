import { useLayoutEffect } from 'react';
import type { Bookmark } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { BOOKMARK_TEXTS, useTexts } from '../../i18n';
import { useAppState, useFrameSelector } from '../../store';
import { markOverflowingTextRef, useFocusableScroll } from '../../ui';
import { useSelectedMessage } from '../../views/useSelectedMessage';
import { bookmarkIndexAt } from './bookmark-edits';
import './bookmarks.css';

const timeOf = (frame: Frame) => frame.time;

/** Takes room only in a run that has captions. */
export function BookmarkCaptionPane() {
  const bookmarks = useAppState((state) => state.session.run.bookmarks);
  return bookmarks?.some(({ caption }) => caption !== '') ? <Caption bookmarks={bookmarks} /> : null;
}

/** The caption of the bookmark at the play head. It stands in for the explanation, but not for that of a chosen message. */
function Caption({ bookmarks }: { readonly bookmarks: readonly Bookmark[] }) {
  const words = useTexts(BOOKMARK_TEXTS);
  const isAsked = useSelectedMessage() !== null;
  const stop = useFocusableScroll<HTMLElement>();
  const time = useFrameSelector(timeOf);
  const climax = useAppState((state) => state.playback.climax);
  // The caption comes before the motion into its instant.
  const isNear = climax !== null && time >= climax.from && time < climax.at;
  const caption = isAsked ? '' : (bookmarks[bookmarkIndexAt(bookmarks, isNear ? climax.at : time)]?.caption ?? '');
  useLayoutEffect(() => markOverflowingTextRef(stop.ref.current), [stop.ref]);
  return (
    <section className={caption === '' ? 'told' : 'told is-here'} aria-label={words.told} aria-live="polite" {...stop}>
      <p>{caption}</p>
    </section>
  );
}
