/** Loads a chapter with its texts and its reader, or the list of all. */
import type { ComponentType } from 'react';
import {
  CHALLENGE_LIST_TEXTS,
  CHAPTER_LIST_TEXTS,
  type ChapterListTexts,
  createLazyCache,
  LEVEL_TEXTS,
  PROGRESS_TEXTS,
  STEP_QUESTION_TEXTS,
  TOUR_TEXTS,
} from '../../i18n';
import { chapterTextsId, findChapter, TOUR } from '../../lessons/chapters/catalogue';
import { CHAPTER_CACHE, type LoadedChapter } from '../../player/chapter/chapter-cache';
import type { ChapterLink } from '../../player/route';
import type { ChapterListProps } from './ChapterList';
import type { ChapterReaderProps } from './chapter-reading';

interface PageContent {
  readonly contents: ChapterListTexts;
  /** Null if a chapter is open. */
  readonly List: ComponentType<ChapterListProps> | null;
  /** The open chapter; null on the list of chapters. */
  readonly current: (LoadedChapter & { readonly Reader: ComponentType<ChapterReaderProps> }) | null;
}

export const CHAPTERS_PAGE_CACHE = createLazyCache(async (language, id = ''): Promise<PageContent> => {
  const isTour = id === TOUR.id;
  const [contents, book] = await Promise.all([
    CHAPTER_LIST_TEXTS.load(language),
    CHAPTER_CACHE.load(language, id),
    id === '' ? import('./ChapterList') : isTour ? import('./TourReader') : import('./ChapterReader'),
    isTour ? TOUR_TEXTS.load(language) : null,
    ...(id === '' ? [PROGRESS_TEXTS, CHALLENGE_LIST_TEXTS, LEVEL_TEXTS] : [STEP_QUESTION_TEXTS]).map((texts) =>
      texts.load(language),
    ),
  ]);
  if (book === null) return { contents, List: (await import('./ChapterList')).ChapterList, current: null };
  if (isTour) return { contents, List: null, current: { ...book, Reader: (await import('./TourReader')).TourReader } };
  const { ChapterReader: Reader, preloadFirstChapterPicture } = await import('./ChapterReader');
  await preloadFirstChapterPicture(book.chapter, language);
  return { contents, List: null, current: { ...book, Reader } };
});

/** The key of a link in `CHAPTERS_PAGE_CACHE`; empty for the list, and for a chapter that does not exist. */
export function chaptersPageKey(link: ChapterLink | null): string {
  const entry = link === null ? null : findChapter(link.chapter, link.cue);
  return entry === null ? '' : chapterTextsId(entry);
}
