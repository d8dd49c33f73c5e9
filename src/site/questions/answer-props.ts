import type { FaqQuestion } from '../../content/faq/faq-types';
import type { FaqListTexts, FaqTexts } from '../../i18n/faq-text-loaders';
import type { AnswerStep } from './load-answer-step';

/** An FAQ question and its texts. */
export interface LoadedFaqAnswer {
  readonly question: FaqQuestion;
  readonly words: FaqTexts;
}

export interface AnswerPageProps extends LoadedFaqAnswer {
  readonly contents: FaqListTexts;
  readonly found: AnswerStep;
  readonly safeWay: AnswerStep | undefined;
}
