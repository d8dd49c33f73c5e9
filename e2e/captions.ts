/** The chapters' captions, for browser tests. Load this file through Vite, which discovers the available languages. */

import { loadStory } from '../src/activities/chapter/load-story';
import { CHAPTERS } from '../src/content/chapters';
import { LANGUAGES } from '../src/i18n';
import { mainPathOf } from '../src/steps/parts';
import { FROZEN_CHAPTER_IDS } from '../src/upgrade/chapters/catalog';

// Load these up front, because Vite can't load anything more once this file has run.
const ALL = new Map(
  await Promise.all(
    LANGUAGES.flatMap((language) =>
      [...CHAPTERS.map(({ id }) => id), ...FROZEN_CHAPTER_IDS].map(
        async (id) => [`${language} ${id}`, mainPathOf((await loadStory(language, id))!.steps)] as const,
      ),
    ),
  ),
);

export const captionsOf = (language: string, chapter: string) =>
  ALL.get(`${language} ${chapter}`)!.map(({ id, sentence }) => ({ id, caption: sentence.text }));
