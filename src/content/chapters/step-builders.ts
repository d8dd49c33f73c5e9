import type { LogIndex, ServerId } from '../../engine/cluster-model';
import type { LogCellRange } from '../../engine/trace/step-subject';
import type { ChapterStep, StepMatcher } from './chapter-types';

export const logCells = (servers: readonly ServerId[], from: LogIndex, to = from): LogCellRange => ({
  servers,
  from,
  to,
});

type StepFields = Omit<ChapterStep, 'id' | 'when' | 'section'>;

export function defineStep(id: string, when: StepMatcher, section: string, fields: StepFields): ChapterStep {
  return { id, when, section, ...fields };
}
