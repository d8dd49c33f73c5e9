/** Bookmarks on the page; their code loads with the first run that has some. */
import { BOOKMARK_TEXTS } from '../../../i18n';
import { lazyComponent } from '../../loading/lazy-component';
import { useAppState } from '../../store';
import type { BookmarkCaptionProps } from './BookmarkCaptionPane';
import type { BookmarkFlagsProps } from './BookmarkFlags';

const Marks = lazyComponent<BookmarkFlagsProps>(
  async () => (await import('./BookmarkFlags')).BookmarkFlagList,
  () => null,
  [BOOKMARK_TEXTS],
);

const LaterCaption = lazyComponent<BookmarkCaptionProps>(
  async () => (await import('./BookmarkCaptionPane')).BookmarkCaptionPane,
  () => null,
  [BOOKMARK_TEXTS],
);

/** Bookmark flags on the timeline. */
export function LazyBookmarkFlags(props: Omit<BookmarkFlagsProps, 'bookmarks'>) {
  const bookmarks = useAppState((state) => state.session.run.bookmarks);
  return bookmarks === undefined ? null : <Marks {...props} bookmarks={bookmarks} />;
}

/** The caption of the current bookmark. */
export function LazyBookmarkCaption() {
  const bookmarks = useAppState((state) => state.session.run.bookmarks);
  const hasCaptions = bookmarks?.some(({ caption }) => caption !== '') ?? false;
  return bookmarks === undefined || !hasCaptions ? null : <LaterCaption bookmarks={bookmarks} />;
}
