import { tableOfFrame } from '../../engine/log-questions';
import { printTable } from '../../engine/scenario-text';
import { markdownOf } from '../../engine/scenario-text/sentences';
import type { LectureScenarioStep, LectureStep } from '../../engine/share/lecture-file';
import { frameAt } from '../../engine/trace/frame-at';
import { withoutUsualTerms } from '../../learn/example/table-edits';
import type { LectureCue } from '../../lecture/plan/lecture-plan';
import { showsStage } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';

/** The step with its cluster as a table that can be edited, and the same words. Null if no table can hold the cluster. */
export function scenarioStepOfCue({ minutes, notes }: LectureStep, cue: LectureCue): LectureScenarioStep | null {
  const table = showsStage(cue) ? tableOfFrame(frameAt(traceOfStep(cue), cue.time)) : '';
  if (typeof table === 'string') return null;
  const sentence = cue.sentence.text === '' ? '' : `\n> ${markdownOf(cue.sentence).replaceAll(/\s*\n\s*/g, ' ')}\n`;
  return {
    type: 'scenario',
    text: `${printTable(withoutUsualTerms(table))}\n${sentence}`,
    ...(minutes ? { minutes } : {}),
    ...(notes ? { notes } : {}),
  };
}
