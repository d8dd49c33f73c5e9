import type { StepSubject } from '../trace/step-subject';
import type { CompiledScenario, ScenarioStep } from './scenario-types';

/** What a step's sentence names, and the messages with which its lines end on purpose. */
export const subjectOfStep = (
  { unaskedLosses }: CompiledScenario,
  step: Pick<ScenarioStep, 'subject' | 'sentSince' | 'at'>,
): StepSubject => ({
  ...step.subject,
  since: step.sentSince ?? step.at + 1,
  untold: unaskedLosses,
});
