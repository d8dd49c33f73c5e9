import '../../activities/chapter/chapter.css';
import './chapter-reader.css';
import { useLocalizedResource, useTexts } from '../../i18n';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import type { ChapterLink } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { PageShell } from '../shell/PageShell';
import { CHAPTERS_PAGE_CACHE, chaptersPageKey } from './load-chapters';

interface LearnPageProps {
  readonly place: ChapterLink | null;
}

/** A chapter, or the list of all. */
export function ChaptersPage({ place }: LearnPageProps) {
  const layout = useMeasuredPageLayout();
  const { data: book, failed, retry } = useLocalizedResource(CHAPTERS_PAGE_CACHE, chaptersPageKey(place));
  const { learn } = useTexts().pages.titles;
  usePageTitle(book !== undefined && book.current === null ? learn : null);
  if (book?.current && place !== null) {
    return (
      <PageLayoutProvider value={layout}>
        <book.current.Reader
          key={chaptersPageKey(place)}
          story={book.current.story}
          link={place}
          contents={book.contents}
        />
      </PageLayoutProvider>
    );
  }
  return (
    <PageShell page="learn">
      {book === undefined || book.List === null ? (
        <PageLoadingFallback failed={failed} retry={retry} />
      ) : (
        <book.List contents={book.contents} fault={place !== null} />
      )}
    </PageShell>
  );
}
