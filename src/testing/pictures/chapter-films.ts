/** The still pictures and animations of chapters, as the stage draws them. */

import { pairs } from 'd3';
import { loadStory } from '../../activities/chapter/load-story';
import { CHAPTERS } from '../../content/chapters';
import { TOURS } from '../../content/tours/catalog';
import { type Language, loadTexts } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import type { Mark } from '../../picture/marks/mark-types';
import type { Size } from '../../picture/primitives/geometry';
import { stagePicture } from '../../picture/stage/stage-picture';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from '../../picture/texts/protocol-text-adapter';
import { mainPathOf } from '../../steps/parts';
import type { Step } from '../../steps/step';
import { type StepAnimation, sampleAnimation } from '../../steps/step-animation';
import { isNewCluster, stageAnimationOf, stillOfStep } from '../../steps/step-stage';
import { violationAt } from '../../steps/violation-at';
import { playedStepsOf } from '../teaching/played-steps';
import { type Film, findMotionFaults } from './find-motion-faults';

export const CORE_CHAPTER_IDS = [...TOURS, ...CHAPTERS.slice(0, 3)].map(({ id }) => id);
/** The chapters that have a single stage. Those that show several protocols at once are tested with their component. */
export const STAGED_CHAPTER_IDS = [...TOURS, ...CHAPTERS.filter(({ together }) => !together)].map(({ id }) => id);
export const LAPTOP_STAGE: Size = { width: 1200, height: 480 };
export const PHONE_STAGE: Size = { width: 374, height: 420 };
/** The stage on a screen of 390 × 664, under a caption of four lines. */
export const SHORT_PHONE_STAGE: Size = { width: 374, height: 370 };
export const LANDSCAPE_STAGE: Size = { width: 506, height: 380 };

const english = loadAllTextsSync('en');
const inProtocol = await LAZY_PROTOCOL_TEXT_ADAPTER.load('en');

export async function stepsOfChapter(id: string, language: Language = 'en'): Promise<readonly Step[]> {
  const story = await loadStory(language, id);
  if (story === null) throw new Error(`There is no story ${id}.`);
  return story.steps;
}

export function filmOf(animation: StepAnimation, steps: readonly Step[], size: Size): Film {
  const { trace, view, groups } = stillOfStep(animation.to, steps);
  const texts = inProtocol(english, trace.kit.id).stage;
  return (elapsed) => {
    const { time, motion } = sampleAnimation(animation, elapsed);
    return stagePicture({ trace, time, view, groups }, motion && stageAnimationOf(motion, steps, trace), {
      size,
      texts,
    }).marks;
  };
}

/**
 * Finds the problems in a chapter's animations, including those that skip its asides.
 *
 * @param plan returns the animation between a step and the next
 * @param only the IDs of the steps to check, which defaults to all of them
 */
export async function motionFaultsOfChapter(
  id: string,
  size: Size,
  plan: (step: Step, next: Step) => StepAnimation,
  only?: readonly string[],
) {
  const all = await stepsOfChapter(id);
  const main = mainPathOf(all);
  const skips = pairs(main).filter(([, next]) => all[all.findIndex((step) => step.id === next.id) - 1].isAside);
  const moves = [
    ...pairs(all).map((pair) => [...pair, all] as const),
    ...skips.map((pair) => [...pair, main] as const),
  ];
  return moves.flatMap(([before, step, steps]) => {
    if (only?.includes(step.id) === false) return [];
    // Skip a step that switches to another cluster, or to or from a figure, because the new picture fades in after the
    // old one has gone.
    if (step.figure || before.figure || isNewCluster(before, step)) return [];
    const animation = plan(before, step);
    return findMotionFaults(filmOf(animation, steps, size), animation.duration, size).map(
      (fault) => `${step.id}: ${fault}`,
    );
  });
}

/**
 * Draws a chapter's steps, except those that show a figure.
 *
 * @param about overrides for each step's `about`
 * @param only the ID of a single step to draw instead of all of them
 */
export async function stillsOfChapter(
  id: string,
  language: Language,
  size = LAPTOP_STAGE,
  about: Step['about'] = {},
  only?: string,
) {
  return stillsOfSteps(await stepsOfChapter(id, language), language, size, about, only);
}

export async function stillsOfSteps(
  steps: readonly Step[],
  language: Language,
  size: Size,
  about: Step['about'] = {},
  only?: string,
) {
  const [texts, adapt] = await Promise.all([loadTexts(language), LAZY_PROTOCOL_TEXT_ADAPTER.load(language)]);
  return steps
    .filter((step) => step.figure === undefined && (only ?? step.id) === step.id)
    .map((step) => {
      const still = stillOfStep({ ...step, about: { ...step.about, ...about } }, steps);
      const options = { size, texts: adapt(texts, still.trace.kit.id).stage, selection: step.point?.() };
      return { id: step.id, sentence: step.sentence.text, ...stagePicture(still, null, options) };
    });
}

const drawnTours = new Map<string, ReturnType<typeof drawTour>>();

/**
 * The picture of each step of a tour, including steps that only a wrong answer leads to. Many tests read these, so
 * they're drawn once.
 */
export function stillsOfTour(id: string, size = LAPTOP_STAGE) {
  const key = `${id} ${size.width} ${size.height}`;
  const stills = drawnTours.get(key) ?? drawTour(id, size);
  drawnTours.set(key, stills);
  return stills;
}

async function drawTour(id: string, size: Size) {
  return playedStepsOf(await stepsOfChapter(id)).map(({ id, step, steps }) => {
    const still = stillOfStep(step, steps);
    const broken = violationAt(still.trace, still.time);
    return { id, moment: still, ...stagePicture(still, null, { size, texts: english.stage, broken }) };
  });
}

export async function stillOfChapter(chapter: string, step: string, about: Step['about'] = {}, size = LAPTOP_STAGE) {
  const [still] = await stillsOfChapter(chapter, 'en', size, about, step);
  if (still === undefined) throw new Error(`There is no step ${chapter}/${step}.`);
  return still;
}

/** Draws the moment of a step in rows, with everything that its quiet picture leaves out. */
export async function wholeStateAt(chapter: string, stepId: string, about: Step['about'] = {}) {
  const steps = (await stepsOfChapter(chapter)).map((step): Step => ({ ...step, picture: { arrangement: 'rows' } }));
  const step = steps.find(({ id }) => id === stepId);
  if (step === undefined) throw new Error(`There is no step ${chapter}/${stepId}.`);
  const still = stillOfStep({ ...step, about: { ...step.about, ...about } }, steps);
  return stagePicture(still, null, { size: LAPTOP_STAGE, texts: english.stage }).marks;
}

/** The text of these marks, in drawing order. */
export const wordsOf = (marks: readonly Mark[]): string[] =>
  marks
    .flatMap((mark) =>
      mark.type === 'pill' ? mark.lines : mark.type === 'entry' ? mark.label : mark.type === 'text' ? mark.text : [],
    )
    .flatMap((text) => text.replaceAll('\u00a0', ' ') || []);
