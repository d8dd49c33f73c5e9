/** The languages, and which one the reader gets. Each folder beside this file is a language. */

/** A BCP 47 tag, such as `en` or `zh-CN`. */
export type Language = string;

/** The contents of `language-metadata.ts` in a language's folder. */
export interface LanguageInfo {
  readonly tag: Language;
  /** Its name in the language itself. */
  readonly name: string;
  /** The label of the button that switches to it. */
  readonly switchTo: string;
  /** The locale for Open Graph tags. */
  readonly locale: string;
  /** Whether every text is translated, so that readers needn't download English. Otherwise English fills the gaps. */
  readonly isComplete?: boolean;
}

const METADATA_BY_PATH = import.meta.glob<LanguageInfo>('./*/language-metadata.ts', {
  eager: true,
  import: 'languageMetadata',
});

const FOLDERS: ReadonlyMap<Language, string> = new Map(
  Object.entries(METADATA_BY_PATH).map(([path, { tag }]) => [tag, path.split('/')[1]]),
);

export const LANGUAGES: readonly Language[] = [...FOLDERS.keys()];

export const languageFolder = (language: Language): string => FOLDERS.get(language) ?? 'en';

/** The suffix in a page's file name, such as ".zh". English has none. */
export const languageSuffix = (language: Language): string => (language === 'en' ? '' : `.${languageFolder(language)}`);

export const languageInfo = (language: Language): LanguageInfo =>
  METADATA_BY_PATH[`./${languageFolder(language)}/language-metadata.ts`];

/** The options of the language menu: automatic first, then each language by its own name. */
export const languageChoices = (auto: string): readonly { readonly value: Language; readonly label: string }[] => [
  { value: 'auto', label: auto },
  ...LANGUAGES.map((value) => ({ value, label: languageInfo(value).name })),
];

/** The language that the button in the header switches to. */
export const nextLanguage = (language: Language): Language =>
  LANGUAGES[(LANGUAGES.indexOf(language) + 1) % LANGUAGES.length];

/**
 * Resolves the language setting. `auto` picks the first of the reader's languages that we support, or else English.
 *
 * @param preferred BCP 47 tags, best first, as in `navigator.languages`
 */
export function negotiateLanguage(choice: 'auto' | Language, preferred: readonly string[]): Language {
  if (choice !== 'auto') return choice;
  const primary = (tag: string) => tag.toLowerCase().split(/[-_]/)[0];
  for (const tag of preferred) {
    const found = LANGUAGES.find((language) => primary(language) === primary(tag));
    if (found !== undefined) return found;
  }
  return 'en';
}

/**
 * The reader's languages, best first. The home page has a URL for each language, which takes precedence over the
 * browser's list.
 */
export function preferredLanguages(): readonly string[] {
  const own = document.querySelector('meta[name="language"]')?.getAttribute('content');
  return own == null ? navigator.languages : [own, ...navigator.languages];
}
