import '../../player/chapter/chapter.css';
import './reader.css';
import { useLazyLocalized, useTexts } from '../../i18n';
import { chapterTextsId } from '../../lessons/chapters/catalogue';
import { useTitle } from '../../player/layout/document-hooks';
import { LayoutProvider, layoutClassNames, useWindowLayout } from '../../player/layout/layout-hooks';
import { PageLoadingFallback } from '../../player/loading/lazy-component';
import type { ChapterLink } from '../../player/route';
import { PageFrame } from '../shell/PageFrame';
import { CHAPTERS_PAGE_CACHE, chaptersPageKey } from './load-chapters';

interface LearnPageProps {
  readonly place: ChapterLink | null;
}

/** A chapter, or the list of all. */
export function ChaptersPage({ place }: LearnPageProps) {
  const layout = useWindowLayout();
  const { here: book, failed, retry } = useLazyLocalized(CHAPTERS_PAGE_CACHE, chaptersPageKey(place));
  const { learn } = useTexts().pages.titles;
  useTitle(book !== undefined && book.current === null ? learn : null);
  if (book !== undefined && book.current !== null) {
    return (
      <LayoutProvider value={layout}>
        <book.current.Reader
          key={chapterTextsId(book.current.chapter)}
          className={layoutClassNames(layout, 'learn')}
          chapter={book.current.chapter}
          captions={book.current.captions}
          cue={place?.cue ?? null}
          contents={book.contents}
        />
      </LayoutProvider>
    );
  }
  return (
    <PageFrame page="learn">
      {book === undefined || book.List === null ? (
        <PageLoadingFallback {...{ failed, retry }} />
      ) : (
        <book.List contents={book.contents} fault={place !== null} />
      )}
    </PageFrame>
  );
}
