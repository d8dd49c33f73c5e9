/** Shorthand for writing a chapter's steps. */
import type { LogIndex, ServerId } from '../../engine/cluster-model';
import type { LogCellRange } from '../../engine/trace/step-subject';
import { on } from '../vocabulary';
import type { ChapterStep, StepCaptionValues, StepHighlightTarget, StepMatcher } from './chapter-types';
import type { ProtocolDiagram } from './protocol-diagram';

/** Makes a step point at a server. */
export const serverHighlightTarget = (id: ServerId) => (): StepHighlightTarget => ({ type: 'server', id });

export const logCells = (servers: readonly ServerId[], from: LogIndex, to = from): LogCellRange => ({
  servers,
  from,
  to,
});

type StepFields = Omit<ChapterStep, 'id' | 'when' | 'section'>;

export function defineStep(id: string, when: StepMatcher, section: string, fields: StepFields): ChapterStep {
  return { id, when, section, ...fields };
}

interface DrawnFields {
  readonly part?: string;
  readonly facts?: (diagram: ProtocolDiagram) => StepCaptionValues;
  /** Everything the caption claims about the diagram, besides its placeholders. */
  readonly holds: (diagram: ProtocolDiagram) => boolean;
}

/** A step that shows a diagram of another protocol. */
export function defineDiagramStep(
  id: string,
  diagram: ProtocolDiagram,
  section: string,
  { part, facts, holds }: DrawnFields,
): ChapterStep {
  return defineStep(id, on.start, section, {
    ...(part === undefined ? {} : { part }),
    ...(facts === undefined ? {} : { facts: () => facts(diagram) }),
    holds: () => holds(diagram),
    figure: { type: 'diagram', diagram, holds },
  });
}
