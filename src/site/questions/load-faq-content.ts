/** Loads a question with its answer and the run that illustrates it, or the list of all questions. */

import { FAQ_TOPICS, findFaqQuestion } from '../../content/faq';
import type { FaqIllustration } from '../../content/faq/faq-types';
import { protocolIdOf } from '../../engine/protocols/kit-registry';
import { createLazyCache, type Language } from '../../i18n';
import {
  FAQ_LIST_TEXTS,
  type FaqListTexts,
  type FaqTexts,
  GLOSSARY_TEXTS,
  loadFaqTexts,
} from '../../i18n/faq-text-loaders';
import { preloadProtocolPageTexts } from '../../picture/texts/protocol-text-adapter';
import type { LoadedFaqAnswer } from './answer-props';
import { type AnswerStep, loadAnswerStep } from './load-answer-step';

export interface LoadedFaq {
  readonly contents: FaqListTexts;
  readonly words: Readonly<Record<string, FaqTexts>>;
  readonly current: {
    readonly answered: LoadedFaqAnswer;
    readonly shown: AnswerStep;
    readonly safeWay?: AnswerStep | undefined;
  } | null;
}

/** Keyed by the question's ID. The empty key is for the list. */
export const FAQ_PAGE_CACHE = createLazyCache((language, id = '') => loadFaqContent(language, id));

/** The key of a question in `FAQ_PAGE_CACHE`; empty for one that does not exist. */
export const faqPageKey = (id: string | null): string => findFaqQuestion(id ?? '')?.id ?? '';

/** Rejects if anything but the glossary can't be fetched. */
async function loadFaqContent(language: Language, id: string): Promise<LoadedFaq> {
  const question = findFaqQuestion(id);
  const topics = FAQ_TOPICS.filter(({ questions }) => question === null || questions.includes(question));
  const [contents, words, shown, safeWay] = await Promise.all([
    FAQ_LIST_TEXTS.load(language),
    loadFaqTexts(
      language,
      topics.map((topic) => topic.id),
    ),
    question && loadMoment(question.at, language),
    question?.safeWay && loadMoment(question.safeWay, language),
    question && 'from' in question.at && loadSteppedAnswerPage(language),
  ]);
  if (question === null || shown === null) return { contents, words, current: null };
  return { contents, words, current: { answered: { question, words: words[question.id] }, shown, safeWay } };
}

async function loadMoment(at: FaqIllustration, language: Language): Promise<AnswerStep> {
  const [shown] = await Promise.all([
    loadAnswerStep(language, at),
    GLOSSARY_TEXTS.load(language).catch(() => undefined),
  ]);
  await preloadProtocolPageTexts(language, protocolIdOf(shown.step.run));
  return shown;
}

/** Imported on demand, because this module loads before React does. */
const loadSteppedAnswerPage = async (language: Language) =>
  (await import('./lazy-stepped-answer')).SteppedAnswerPage.load(language);
