import { withoutUsualTerms } from '../../activities/editor/table-edits';
import { tableOfFrame } from '../../engine/log-questions';
import { scenarioOfTable } from '../../engine/scenario-text/from-run/print-scene';
import { markdownOf } from '../../engine/scenario-text/syntax/sentences';
import type { LectureScenarioStep, LectureStep } from '../../engine/share/lecture-file';
import { frameAt } from '../../engine/trace/frame-at';
import type { SlideStep } from '../../presenting/plan/lecture-plan';
import { editableNotesOf } from '../../presenting/plan/slide-edits';
import { showsStage } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';

/**
 * Converts a slide to a scenario step with an editable table and the same caption. Null if no table can represent its
 * cluster.
 */
export function scenarioStepOfSlide(saved: LectureStep, step: SlideStep): LectureScenarioStep | null {
  const [minutes, notes] = [saved.minutes, editableNotesOf(saved, step)];
  if (!showsStage(step)) return null;
  const frame = frameAt(traceOfStep(step), step.time);
  const table = tableOfFrame(frame);
  if (typeof table === 'string') return null;
  const caption = saved.caption || markdownOf(step.sentence);
  const sentence = caption === '' ? '' : `\n> ${caption.replaceAll(/\s*\n\s*/g, ' ')}\n`;
  return {
    type: 'scenario',
    text: `${scenarioOfTable(withoutUsualTerms(table), frame)}\n${sentence}`,
    ...(minutes ? { minutes } : {}),
    ...(notes ? { notes } : {}),
  };
}
