import { useState } from 'react';
import { CHAPTERS } from '../../content/chapters/catalog';
import { CHAPTER_LIST_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { LazyShareDialog } from '../../presenting/lazy-lecture-components';
import { Icon, IconButton } from '../../ui';

export function ChapterOutlets() {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const chapters = useTexts(CHAPTER_LIST_TEXTS);
  const [downloaded, setDownloaded] = useState<string | null>(null);
  return (
    <>
      <ol className="teach__chapters ruled">
        {CHAPTERS.map(({ id }) => (
          <li key={id}>
            <a href={`#story=${id}`}>{chapters[id].title}</a>
            <a href={`#lecture=${id}`} aria-label={texts.presentOf(chapters[id].title)}>
              {texts.present}
            </a>
            <IconButton
              label={texts.downloadOf(chapters[id].title)}
              icon={<Icon name="save" />}
              tip="end"
              onClick={() => setDownloaded(id)}
            />
          </li>
        ))}
      </ol>
      {downloaded !== null && (
        <LazyShareDialog first="slides" lecture={`#lecture=${downloaded}`} onClose={() => setDownloaded(null)} />
      )}
    </>
  );
}
