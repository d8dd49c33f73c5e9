import type { Language } from '../../i18n';
import type { articleTexts } from '../../i18n/en/site/article';

export interface ArticleFigureProps {
  readonly caption: string;
  readonly language: Language;
  readonly words: typeof articleTexts;
}

/**
 * A Markdown image that specifies a figure. A pair of images adds an on/off switch for the rule named in the first
 * image's title.
 */
export interface FigureImage {
  /**
   * `LESSON#FIRST..LAST`, `LESSON#FIRST..LAST@REST`, or `experiment#NAME`. `REST` is the step that the figure shows
   * before it plays, which defaults to `LAST`.
   */
  readonly source: string;
  readonly caption: string;
  readonly rule?: string;
}
