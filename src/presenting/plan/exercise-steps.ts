/** The slides for a code exercise. The class looks for the bug in the starter code, and then sees what it causes. */

import { findViolations } from '../../engine/invariants/safety-monitor';
import { decodeRun } from '../../engine/share/run-link';
import { asScript, SECOND } from '../../engine/sim';
import { NOTICE_TEXTS, type Texts, USER_FUNCTION_TEXTS } from '../../i18n';
import { plainSentence } from '../../steps/step';
import { pictureOfRun } from '../../steps/step-stage';
import { violationSentence } from '../../store/texts/violation-text';
import type { UserFunctionExercise } from '../../user-code/rules/exercises';
import type { SlideStep } from './lecture-plan';

/** The question's slide pauses at least this much virtual time before the violation. */
const BEFORE = 0.05 * SECOND;
/** Every exercise's buggy run has violated a property by this time. */
const END = 6 * SECOND;

export async function slideStepsOfExercise(
  exercise: UserFunctionExercise,
  id: string,
  texts: Texts,
): Promise<readonly SlideStep[]> {
  const [written, notes] = await Promise.all([
    USER_FUNCTION_TEXTS.load(texts.language),
    NOTICE_TEXTS.load(texts.language),
  ]);
  const found = decodeRun(exercise.mistake);
  const [violation] = found.ok ? findViolations(found.value, END) : [];
  if (!found.ok || violation === undefined) return [];
  const mistake = found.value.actions.find(({ action }) => action.type === 'decide')?.at ?? violation.at;
  const { ask, answer, paper, title } = written.exercises[exercise.id];
  const base = { run: asScript(found.value) };
  const what = violationSentence(violation, notes);
  return [
    {
      ...base,
      id,
      time: Math.max(0, Math.min(mistake, violation.at - BEFORE)),
      sentence: plainSentence(ask),
      picture: { ...pictureOfRun(found.value), isQuestion: true },
      lines: exercise.start.trim().split('\n'),
      notes: `${answer} ${paper} ${exercise.section}`,
      name: title,
      isQuestion: true,
    },
    {
      ...base,
      id: `${id}-answer`,
      time: violation.at,
      sentence: plainSentence(what),
      lines: [paper],
      notes: '',
      name: what,
    },
  ];
}
