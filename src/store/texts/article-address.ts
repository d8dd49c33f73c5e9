import { type Language, languageSuffix } from '../../i18n/language';

/**
 * Whether the article is available. The single-file build, which is opened from disk, has no other pages next to it.
 */
export const hasArticle = (): boolean => globalThis.location?.protocol !== 'file:';

export const statementAddress = (language: Language): string => `accessibility${languageSuffix(language)}.html`;

export const articleAddress = (language: Language, anchor?: string): string =>
  `book${languageSuffix(language)}.html${anchor ? `#${anchor}` : ''}`;
