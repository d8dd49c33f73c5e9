/** Loads a story along with the reader component that shows it. */

import { STORY_CACHE, storyKeyOf } from '../../activities/chapter/load-story';
import { isFailureStory, isTour } from '../../content/tours/catalog';
import { CHAPTER_LIST_TEXTS, createLazyCache, STEP_QUESTION_TEXTS, TOUR_TEXTS } from '../../i18n';
import { GLOSSARY_TEXTS } from '../../i18n/faq-text-loaders';
import type { ChapterLink } from '../../store/route';
import { FailureLine } from './lazy-ending';

const OWN = 'run=';

/** The key of a link in `CHAPTERS_PAGE_CACHE`; empty for a story that does not exist. */
export function chaptersPageKey(link: ChapterLink): string {
  return link.run === undefined ? storyKeyOf(link.chapter, link.stepId) : OWN + link.run;
}

/** Caches each story with its reader. The value is null if there's no such story. */
export const CHAPTERS_PAGE_CACHE = createLazyCache(async (language, key = '') => {
  if (key === '') return null;
  const isOwn = key.startsWith(OWN);
  const [story, { StoryReader, preloadFirstPicture }, contents] = await Promise.all([
    isOwn ? loadOwnStory(key.slice(OWN.length)) : STORY_CACHE.load(language, key),
    import('./StoryReader'),
    CHAPTER_LIST_TEXTS.load(language),
    TOUR_TEXTS.load(language),
    STEP_QUESTION_TEXTS.load(language),
    isFailureStory(key) ? FailureLine.load(language) : null,
    // Load the glossary before the first caption, or screen readers would repeat the caption once its terms were
    // marked.
    isOwn || isTour(key) ? null : GLOSSARY_TEXTS.load(language).catch(() => undefined),
  ]);
  if (story === null) return null;
  await preloadFirstPicture(story, language);
  return { story, contents, Reader: StoryReader };
});

async function loadOwnStory(link: string) {
  const [{ decodeRun }, { storyOfRun }] = await Promise.all([
    import('../../engine/share/run-link'),
    import('../../activities/chapter/typed-lesson'),
  ]);
  const run = decodeRun(link);
  return run.ok ? storyOfRun(run.value) : null;
}
