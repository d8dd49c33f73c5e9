import type { StepSubject } from '../../trace/step-subject';
import type { CompiledScenario, ScenarioStep } from '../scenario-types';

/** What a step highlights: its subject, and the messages that its lines leave in flight on purpose. */
export const subjectOfStep = (
  { unaskedLosses }: CompiledScenario,
  step: Pick<ScenarioStep, 'subject' | 'sentSince' | 'at'>,
): StepSubject => ({
  ...step.subject,
  since: step.sentSince ?? step.at + 1,
  untold: unaskedLosses,
});

/** The highest log index that a step's subject points at, or 0 if there's none. */
export function highestIndexIn({ cells = [], claim }: StepSubject = {}): number {
  const indexes = cells.map(({ to }) => to);
  if (claim?.type === 'copies') indexes.push(claim.index);
  if (claim?.type === 'overlap') indexes.push(...claim.of.map((side) => ('index' in side ? side.index : 0)));
  if (claim?.type === 'members' && typeof claim.count === 'number') indexes.push(claim.count);
  return Math.max(0, ...indexes);
}
