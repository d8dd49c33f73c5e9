/** The chapters' captions, for browser tests. Load this file through Vite, which discovers the available languages. */

import { CHAPTERS, chapterTextsId } from '../src/content/chapters';
import { parseSentence } from '../src/engine/scenario-text/syntax/sentences';
import { fillCaptionPlaceholders, LANGUAGES, loadChapterCaptions } from '../src/i18n';
import { loadAllTextsSync } from '../src/i18n/all-texts-eager';

// Load everything up front, because Vite can't load anything more once this file has run.
const ALL = new Map(
  await Promise.all(
    LANGUAGES.flatMap((language) =>
      CHAPTERS.map(chapterTextsId).map(
        async (name) => [`${language} ${name}`, await loadChapterCaptions(language, name)] as const,
      ),
    ),
  ),
);

export const captionsOf = (language: string, name: string) => ALL.get(`${language} ${name}`)?.steps ?? {};

export const fillCaptionText = (
  language: string,
  template: string,
  facts: Parameters<typeof fillCaptionPlaceholders>[1],
): string => parseSentence(fillCaptionPlaceholders(template, facts, loadAllTextsSync(language).common)).text;
