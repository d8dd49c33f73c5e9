import type { StepSubject } from '../../trace/step-subject';
import type { CompiledScenario, ParsedPoint, ScenarioStep } from '../scenario-types';

/** What a step highlights: its subject, and the messages that its lines leave in flight on purpose. */
export const subjectOfStep = (
  { unaskedLosses }: CompiledScenario,
  step: Pick<ScenarioStep, 'subject' | 'sentSince' | 'at'>,
): StepSubject => ({
  ...step.subject,
  since: step.sentSince ?? step.at + 1,
  untold: unaskedLosses,
});

/** A subject that's also about what the author points at. */
export function withPoints(subject: StepSubject, typed: readonly ParsedPoint[]): StepSubject {
  const points = typed.flatMap(({ target, words }) => (target ? { target, words } : []));
  const servers = points.flatMap(({ target }) => (target.type === 'server' ? target.id : []));
  const cells = points.flatMap(({ target }) =>
    target.type === 'entry' ? { servers: [target.server], from: target.index, to: target.index } : [],
  );
  return {
    ...subject,
    points,
    ...(servers.length > 0 && { servers: [...new Set([...(subject.servers ?? []), ...servers])] }),
    ...(cells.length > 0 && { cells: [...(subject.cells ?? []), ...cells] }),
  };
}

/** The highest log index that a step's subject points at, or 0 if there's none. */
export function highestIndexIn({ cells = [], claim }: StepSubject = {}): number {
  const indexes = cells.map(({ to }) => to);
  if (claim?.type === 'copies') indexes.push(claim.index);
  if (claim?.type === 'overlap') indexes.push(...claim.of.map((side) => ('index' in side ? side.index : 0)));
  if (claim?.type === 'members' && typeof claim.count === 'number') indexes.push(claim.count);
  return Math.max(0, ...indexes);
}
