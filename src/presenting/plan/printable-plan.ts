import { extendInSlices } from '../../engine/trace/within-budget';
import { type Language, LECTURE_TEXTS } from '../../i18n';
import { showsStage } from '../../steps/step';
import { groupTracesOf, traceOfStep } from '../../steps/step-stage';
import { watchSafety } from '../../steps/violation-at';
import { nextTurn } from '../../store/next-turn';
import { type LecturePlan, printsViolation, type SlideStep, textSlideOf } from './lecture-plan';

/**
 * Simulates every step in slices, because a handout or a download draws them all at once. A step that's beyond the
 * simulator's budget becomes a text slide that says so.
 */
export async function printablePlanOf(plan: LecturePlan, language: Language): Promise<LecturePlan> {
  const { missing } = await LECTURE_TEXTS.load(language);
  const steps: SlideStep[] = [];
  for (const step of plan.steps) {
    const { id, sentence, notes, time } = step;
    if (printsViolation(step)) watchSafety(traceOfStep(step));
    const traces = showsStage(step) ? groupTracesOf(step) : [];
    const limits = await Promise.all(traces.map((trace) => extendInSlices(trace, time, nextTurn)));
    steps.push(limits.some(Boolean) ? { ...textSlideOf(id, missing.overBudget), sentence, notes } : step);
  }
  return { ...plan, steps };
}
