/** Loads the step that illustrates an FAQ answer, from a built-in lesson, a chapter, or a scenario's key moment. */

import { stepOfLocated } from '../../activities/chapter/chapter-steps';
import { captionValuesAt, clusterAtStep } from '../../content/chapters';
import type { ChapterStepRef, FaqIllustration } from '../../content/faq/faq-types';
import { loadFaqIllustration } from '../../content/faq/load-faq-illustration';
import { isBuiltInLesson } from '../../content/tours/catalog';
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { handOver } from '../../engine/sim';
import { assert } from '../../engine/utils';
import {
  type ChapterCaptions,
  fillCaptionPlaceholders,
  type Language,
  loadChapterCaptions,
  loadTexts,
  SCENARIO_CLIMAX_TEXTS,
} from '../../i18n';
import type { Step } from '../../steps/step';

export interface AnswerStep {
  readonly step: Step;
  /** The steps that lead up to this step, including the step itself. Empty if it stands alone. */
  readonly steps: readonly Step[];
  /** The run and time to open in the sandbox if the reader takes over, at this step or at the given one. */
  release(at?: Step): Pick<Step, 'run' | 'time'>;
}

/** Rejects if anything cannot be fetched. */
export const loadAnswerStep = (language: Language, at: FaqIllustration): Promise<AnswerStep> =>
  'chapter' in at && isBuiltInLesson(at.chapter) ? loadStepOfTour(language, at) : loadSingleStep(language, at);

async function loadStepOfTour(language: Language, { chapter, from, stepId }: ChapterStepRef): Promise<AnswerStep> {
  const { steps } = await (await import('../../activities/chapter/load-lesson')).loadTour(language, chapter);
  const step = steps.find(({ id }) => id === stepId);
  assert(step !== undefined, `the tour ${chapter} has the step ${stepId}`);
  const first = steps.findIndex(({ id }) => id === from);
  const told = first < 0 ? [] : steps.slice(first, steps.indexOf(step) + 1);
  return {
    step: { ...step, question: undefined },
    steps: told.map((one) => ({ ...one, part: undefined, usualWord: undefined })),
    release: ({ run, time } = step) => handOver(run, time, true),
  };
}

/** Simulates a chapter only up to the step that's needed, because the page is waiting for it. */
async function loadSingleStep(language: Language, at: FaqIllustration): Promise<AnswerStep> {
  const [{ chapter, position }, { say, words }, { common }] = await Promise.all([
    loadFaqIllustration(at),
    captionOf(language, at),
    loadTexts(language),
  ]);
  const facts = captionValuesAt(position.step, clusterAtStep(chapter, position));
  const sentence = parseSentence(fillCaptionPlaceholders(say, facts, common));
  const { picture, ...rest } = stepOfLocated(chapter, position);
  const step = { ...rest, sentence, picture: picture && { ...picture, words } };
  return { step, steps: [], release: () => step };
}

async function captionOf(
  language: Language,
  at: FaqIllustration,
): Promise<{ say: string } & Pick<ChapterCaptions, 'words'>> {
  if ('scenario' in at) {
    const moments: Readonly<Record<string, { readonly sees: string }>> = await SCENARIO_CLIMAX_TEXTS.load(language);
    return { say: moments[at.scenario]?.sees ?? '' };
  }
  const { steps, words } = await loadChapterCaptions(language, at.chapter);
  return { say: steps[at.stepId].say, words };
}
