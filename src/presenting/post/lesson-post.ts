/** Makes a post from a figure's steps, for programs that have no lecture to take them from. */
import type { StageTexts } from '../../picture/stage/stage-types';
import type { TextStep } from '../../steps/scenario-steps';
import { rightChoicesOf } from '../../steps/step';
import { withBeginnings } from '../../steps/step-beginnings';
import type { SlideStep } from '../plan/lecture-plan';
import type { Post } from './post-stills';

/** A question with a right answer becomes two slides, one that asks and one that marks the answer. */
function slidesOf(step: TextStep): SlideStep[] {
  const slide = { ...step, name: '', notes: '', showsFaults: true };
  if (step.question === undefined) return [slide];
  const { sentence: asks, options } = step.question;
  const asking = (right: readonly number[]): SlideStep => ({
    ...slide,
    asks,
    isQuestion: true,
    lines: options.map(({ text }, i) => `${right.includes(i) ? '✓' : '○'} ${text}`),
  });
  const right = rightChoicesOf(options);
  return right.length === 0 ? [asking([])] : [asking([]), asking(right)];
}

/** @param shown the steps to include, out of `all` */
export function postOfSteps(
  title: string,
  all: readonly TextStep[],
  shown: readonly TextStep[],
  texts: StageTexts,
): Post {
  const slides = withBeginnings(all).map(slidesOf);
  const steps = shown.flatMap((step) => slides[all.indexOf(step)]);
  return { part: { title, opening: '', rule: '', steps: slides.flat() }, steps, texts, keepsTexts: true };
}
