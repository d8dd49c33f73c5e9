import type { OutlinedPart } from '../../content/tour-outline';
import { type Language, languageFolder } from '../../i18n/language';

export const titleOfPart = ({ titles }: OutlinedPart, language: Language): string =>
  titles[languageFolder(language)] ?? titles.en;
