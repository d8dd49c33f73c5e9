/** Texts that are not needed at first, loaded in one language when something shows them. */

import { type Language, languageFolder, languageInfo } from './language';
import { createLazyCache, type LazyCache } from './lazy-cache';
import { overlayTexts } from './overlay-texts';

/** A file for each language, as `import.meta.glob` gives them. */
type Files<Words> = Readonly<Record<string, () => Promise<Words>>>;

/** The files with this name, one per language. */
export const languageFilesNamed = <Words>(files: Files<Words>, name: string): Files<Words> =>
  Object.fromEntries(Object.entries(files).filter(([path]) => path.endsWith(`/${name}.ts`)));

/** Undefined if the language has no such file. */
const importOwnFile = <Words>(files: Files<Words>, language: Language): Promise<Words> | undefined =>
  Object.entries(files).find(([path]) => path.startsWith(`./${languageFolder(language)}/`))?.[1]();

/**
 * Loads a language's file, falling back to English for any text that's missing.
 *
 * @param elsewhere another file in the same language, whose texts fill in for matching keys before English does
 */
export async function importLanguageFile<Words>(
  files: Files<Words>,
  language: Language,
  elsewhere: Files<unknown> = {},
): Promise<Words> {
  const own = importOwnFile(files, language);
  if (own !== undefined && languageInfo(language).isComplete) return own;
  return overlayTexts(...(await Promise.all([importOwnFile(files, 'en'), importOwnFile(elsewhere, language), own])));
}

/** Bundles that have been used. They are loaded again when the reader changes the language. */
export const usedBundles = new Set<LazyCache<unknown>>();

/** Defines a text bundle, loaded lazily per language. */
export function lazyTextBundle<Words>(files: Files<Words>): LazyCache<Words> {
  const part = createLazyCache((language) => {
    usedBundles.add(part);
    return importLanguageFile(files, language);
  });
  return part;
}
