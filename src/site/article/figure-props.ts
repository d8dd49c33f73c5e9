import type { Language } from '../../i18n';
import type { articleTexts } from '../../i18n/en/site/article';

export interface ArticleFigureProps {
  readonly caption: string;
  readonly language: Language;
  readonly words: typeof articleTexts;
}
