/** The texts that every page has. */
import type { Language } from './language';
import { createLazyCache } from './lazy-cache';
import { importLanguageFile, usedBundles } from './text-bundle-loader';
import {
  BOOKMARK_TEXTS,
  CLIENT_TEXTS,
  HOME_TEXTS,
  PLAYBACK_TOOL_TEXTS,
  SCREEN_READER_TEXTS,
  STEP_QUESTION_TEXTS,
} from './text-bundles';
import type { Texts } from './texts-context';

/** Small bundles that many views read. The build puts them into one file with the core texts. */
const COMMON_BUNDLES = [SCREEN_READER_TEXTS, STEP_QUESTION_TEXTS];
/** The same for the site. An embed loads these only if one of its views reads them. */
const SITE_BUNDLES = import.meta.env?.RAFTARIUM_EMBED
  ? []
  : [BOOKMARK_TEXTS, CLIENT_TEXTS, HOME_TEXTS, PLAYBACK_TOOL_TEXTS];

const FIRST = import.meta.glob<Pick<Texts, 'common' | 'stage'>>('./*/core/startup-texts.ts', {
  import: 'startupTexts',
});
const REST = import.meta.glob<Omit<Texts, 'language'>>('./*/core/core-texts.ts', { import: 'coreTexts' });

/** The texts for the first picture of a cluster. `loadTexts` adds the rest once it has loaded them. */
export const STARTUP_TEXTS = createLazyCache(
  async (language) => ({ ...(await importLanguageFile(FIRST, language)), language }) as Texts,
);

const TEXTS = createLazyCache(async (language) => {
  const [first, rest] = await Promise.all([STARTUP_TEXTS.load(language), importLanguageFile(REST, language, FIRST)]);
  return Object.assign(first, rest);
});

/** Loads the texts of a language, with all bundles used so far. Returns the same object each time. */
export async function loadTexts(language: Language): Promise<Texts> {
  const bundles = [...COMMON_BUNDLES, ...SITE_BUNDLES, ...usedBundles].map((bundle) => bundle.load(language));
  const [texts] = await Promise.all([TEXTS.load(language), ...bundles]);
  return texts;
}
