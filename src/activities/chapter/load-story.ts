/** Loads the steps of a story, which is a tour, a ready-made lecture, a failure story, or a chapter. */

import { chapterTextsId, findChapter } from '../../content/chapters/catalog';
import { isFailureStory, isReadyLecture, isTour } from '../../content/tours/catalog';
import { CHAPTER_LIST_TEXTS, createLazyCache, type Language, loadTexts } from '../../i18n';
import type { Story } from '../../steps/step';
import { CHAPTER_CACHE } from './chapter-cache';
import { stepsOfChapter } from './chapter-steps';

/**
 * A story's cache key, or an empty string if there's no such story. If `stepId` belongs to a retired version of a
 * chapter, this returns that version's key.
 */
export function storyKeyOf(id: string, stepId: string | null): string {
  const entry = findChapter(id, stepId);
  return entry !== null ? chapterTextsId(entry) : isTour(id) || isReadyLecture(id) || isFailureStory(id) ? id : '';
}

export const STORY_CACHE = createLazyCache(async (language, key = ''): Promise<Story | null> => {
  if (isTour(key)) return (await import('./load-lesson')).loadTour(language, key);
  if (isReadyLecture(key)) return (await import('./assemble-lecture')).loadReadyLecture(language, key);
  if (isFailureStory(key)) return (await import('./assemble-failure')).loadFailureStory(language, key);
  const [loaded, contents, texts] = await Promise.all([
    CHAPTER_CACHE.load(language, key),
    CHAPTER_LIST_TEXTS.load(language),
    loadTexts(language),
  ]);
  if (loaded === null) return null;
  const { chapter, captions } = loaded;
  return {
    id: chapter.id,
    title: contents[chapter.id].title,
    steps: stepsOfChapter(chapter, captions, texts),
    tryIt: captions.tryIt,
    basics: chapter.basics,
  };
});

/** Resolves to null if there's no such story, and rejects if loading fails. */
export const loadStory = (language: Language, id: string, stepId: string | null = null): Promise<Story | null> =>
  STORY_CACHE.load(language, storyKeyOf(id, stepId));
