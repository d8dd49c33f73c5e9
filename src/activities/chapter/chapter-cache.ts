/** Caches each chapter with its text, so that nothing flickers when a reader leaves to experiment and comes back. */

import type { Chapter } from '../../content/chapters';
import { findChapter } from '../../content/chapters/catalog';
import { type ChapterCaptions, createLazyCache, type Language, loadChapterCaptions } from '../../i18n';
import { preloadProtocolPageTexts } from '../../picture/texts/protocol-text-adapter';

export interface LoadedChapter {
  readonly chapter: Chapter;
  readonly captions: ChapterCaptions;
}

async function loadContent(language: Language, id: string): Promise<LoadedChapter | null> {
  const entry = findChapter(id);
  if (entry === null) return null;
  const [{ chapter }, captions] = await Promise.all([
    entry.load(),
    loadChapterCaptions(language, id),
    preloadProtocolPageTexts(language, entry.id),
  ]);
  return { chapter, captions };
}

/** Keyed by the chapter's ID. The value is null if there's no such chapter. */
export const CHAPTER_CACHE = createLazyCache((language, id = '') => loadContent(language as Language, id));
