/** Loads the steps of a story, which is a tour, a ready-made lecture, a failure story, or a chapter. */

import { findChapter } from '../../content/chapters/catalog';
import { isFailureStory, isReadyLecture, isTour } from '../../content/tours/catalog';
import { CHAPTER_LIST_TEXTS, createLazyCache, type Language, loadTexts } from '../../i18n';
import type { Story } from '../../steps/step';
import { frozenFileOf, isFrozenFile } from '../../upgrade/chapters/catalog';
import { CHAPTER_CACHE } from './chapter-cache';
import { stepsOfChapter } from './chapter-steps';

/** A story's cache key, or an empty string if there's no such story. See `frozenFileOf` for the other parameters. */
export function storyKeyOf(id: string, stepId: string | null, hasTime = false): string {
  const isCurrent = findChapter(id) !== null || isTour(id) || isReadyLecture(id) || isFailureStory(id);
  return isCurrent ? id : (frozenFileOf(id, stepId, hasTime) ?? '');
}

export const STORY_CACHE = createLazyCache(async (language, key = ''): Promise<Story | null> => {
  if (isTour(key)) return (await import('./load-lesson')).loadTour(language, key);
  if (isReadyLecture(key)) return (await import('./assemble-lecture')).loadReadyLecture(language, key);
  if (isFailureStory(key)) return (await import('./assemble-failure')).loadFailureStory(language, key);
  if (isFrozenFile(key))
    return (await import('../../upgrade/chapters/load-frozen-chapter')).loadFrozenChapter(language, key);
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
