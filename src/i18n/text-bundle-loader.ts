/** Texts that are not needed at first, loaded in one language when something shows them. */
import { type Language, languageFolder } from './language';
import { createLazyCache, type LazyCache } from './lazy-cache';
import type { Texts } from './texts-context';

/** A file for each language, as `import.meta.glob` gives them. */
type Files<Words> = Readonly<Record<string, () => Promise<Words>>>;

/** The files with this name, one per language. */
export const languageFilesNamed = <Words>(files: Files<Words>, name: string): Files<Words> =>
  Object.fromEntries(Object.entries(files).filter(([path]) => path.endsWith(`/${name}.ts`)));

/** Loads the file of a language, or the English one if it is not translated yet. */
export function importLanguageFile<Words>(files: Files<Words>, language: Language): Promise<Words> {
  const pathIn = (folder: string) => Object.keys(files).find((path) => path.startsWith(`./${folder}/`));
  return files[pathIn(languageFolder(language)) ?? pathIn('en') ?? '']();
}

/** Bundles that have been used. They are loaded again when the reader changes the language. */
const usedBundles = new Set<LazyCache<unknown>>();

/** Defines a text bundle, loaded lazily per language. */
export function lazyTextBundle<Words>(files: Files<Words>): LazyCache<Words> {
  const part = createLazyCache((language) => {
    usedBundles.add(part);
    return importLanguageFile(files, language);
  });
  return part;
}

const FIRST = import.meta.glob<Pick<Texts, 'common' | 'stage'>>('./*/core/startup-texts.ts', {
  import: 'startupTexts',
});
const REST = import.meta.glob<Omit<Texts, 'language'>>('./*/core/core-texts.ts', { import: 'coreTexts' });

/** The texts for the first picture of a cluster. `loadTexts` adds the rest once it has loaded them. */
export const STARTUP_TEXTS = createLazyCache(
  async (language) => ({ ...(await importLanguageFile(FIRST, language)), language }) as Texts,
);

const TEXTS = createLazyCache(async (language) => {
  const [first, rest] = await Promise.all([STARTUP_TEXTS.load(language), importLanguageFile(REST, language)]);
  return Object.assign(first, rest);
});

/** Loads the texts of a language, with all bundles used so far. Returns the same object each time. */
export async function loadTexts(language: Language): Promise<Texts> {
  const [texts] = await Promise.all([TEXTS.load(language), ...[...usedBundles].map((part) => part.load(language))]);
  return texts;
}
