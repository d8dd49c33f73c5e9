import { extendInSlices } from '../../engine/trace/within-budget';
import { groupBy } from '../../engine/utils';
import { labelsBeside } from '../../figure/caption-language';
import { type Language, LECTURE_TEXTS } from '../../i18n';
import { figureTextsIn } from '../../i18n/figure-texts';
import { showsStage } from '../../steps/step';
import { withBeginnings } from '../../steps/step-beginnings';
import { groupTracesOf, traceOfStep } from '../../steps/step-stage';
import { watchSafety } from '../../steps/violation-at';
import { nextTurn } from '../../store/next-turn';
import { type LecturePlan, printsViolation, type SlideStep, textSlideOf } from './lecture-plan';

/**
 * Simulates every step in slices, because a handout or a download draws them all at once. A step that's beyond the
 * simulator's budget becomes a text slide that says so. A file travels without the page, so a scenario's labels take
 * the language of its captions.
 */
export async function printablePlanOf(plan: LecturePlan, language: Language): Promise<LecturePlan> {
  const { missing } = await LECTURE_TEXTS.load(language);
  const steps: SlideStep[] = [];
  for (const step of withBeginnings(plan.steps)) {
    const { id, sentence, notes, time } = step;
    if (printsViolation(step)) watchSafety(traceOfStep(step));
    const traces = showsStage(step) ? groupTracesOf(step) : [];
    const limits = await Promise.all(traces.map((trace) => extendInSlices(trace, time, nextTurn)));
    steps.push(limits.some(Boolean) ? { ...textSlideOf(id, missing.overBudget), sentence, notes } : step);
  }
  const usual = figureTextsIn(language).stage;
  const lessons = groupBy(steps, ({ run }) => run.text);
  const labels = new Map([...lessons].map(([text, own]) => [text, labelsBeside(own, usual)]));
  const inOwnLanguage = (step: SlideStep): SlideStep => {
    const [own = usual, { picture }] = [labels.get(step.run.text), step];
    if (own === usual || picture === undefined) return step;
    const worded = picture.wording?.(own) ?? own;
    return { ...step, picture: { ...picture, wording: () => worded } };
  };
  return { ...plan, steps: steps.map(inOwnLanguage) };
}
