import type { LanguageInfo } from '../language';

export const languageMetadata: LanguageInfo = {
  tag: 'en',
  name: 'English',
  switchTo: 'English interface',
  locale: 'en_US',
  isComplete: true,
};
