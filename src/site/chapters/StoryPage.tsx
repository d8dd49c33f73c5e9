import '../../activities/chapter/chapter.css';
import './chapter-reader.css';
import { useLocalizedResource, useTexts } from '../../i18n';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import type { ChapterLink } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageShell } from '../shell/PageShell';
import { CHAPTERS_PAGE_CACHE, chaptersPageKey } from './load-chapters';

/** The page for a tour, a chapter, or a custom lesson. */
export function StoryPage({ link }: { readonly link: ChapterLink }) {
  const layout = useMeasuredPageLayout();
  const key = chaptersPageKey(link);
  const { data, failed, retry } = useLocalizedResource(CHAPTERS_PAGE_CACHE, key);
  const { story, titles } = useTexts().pages;
  usePageTitle(data === null ? titles.learn : null);
  if (data) {
    return (
      <PageLayoutProvider value={layout}>
        <data.Reader key={key} story={data.story} link={link} contents={data.contents} />
      </PageLayoutProvider>
    );
  }
  return (
    <PageShell page="story">
      {data === undefined ? (
        <PageLoadingFallback failed={failed} retry={retry} />
      ) : (
        <main className="page-body">
          <PageHeading>{link.run === undefined ? story.noChapter : story.cutLink}</PageHeading>
          <a href="#learn">{story.contents}</a>
        </main>
      )}
    </PageShell>
  );
}
