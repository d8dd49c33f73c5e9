import { type Language, languageSuffix } from '../../i18n/language';

/** The single-file build has no other pages beside it. */
export const hasArticle = (): boolean => globalThis.location?.protocol !== 'file:';

export const articleAddress = (language: Language, anchor?: string): string =>
  `book${languageSuffix(language)}.html${anchor ? `#${anchor}` : ''}`;
