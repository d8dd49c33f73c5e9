/** Which log cells a step highlights, and which it dims. */
import type { LogIndex, ServerId } from '../../../engine/cluster-model';
import type { DecisionView } from '../../../engine/trace/decision-evidence';
import type { Frame } from '../../../engine/trace/frame-types';
import type { LogCellRange, StepSubject } from '../../../engine/trace/step-subject';
import { decisionEvidenceCells, type LogCellPosition } from '../decision-to-show';

export interface LogHighlights {
  readonly servers: readonly ServerId[];
  /** The highlighted cells. */
  readonly lit: readonly LogCellPosition[];
  /** Cells that are not dimmed either, such as the evidence for the decision. */
  readonly plain: readonly LogCellPosition[];
}

/** Null if nothing is dimmed. */
export function logHighlightsOf(
  frame: Frame,
  { servers = [], cells = [], allLogs = false }: StepSubject,
  decision: DecisionView | null,
): LogHighlights | null {
  if (servers.length + cells.length === 0) return null;
  const lit = cells.flatMap(cellsIn);
  const evidence = decision === null ? [] : [...decisionEvidenceCells(decision), ...cellsChangedBy(decision)];
  // A server that is named without any of its cells is meant with its whole log.
  const wholeLogs = frame.servers
    .filter(({ id }) => allLogs || (servers.includes(id) && !lit.some(({ server }) => server === id)))
    .flatMap(({ id, log }) => cellsIn({ servers: [id], from: 1, to: log.index }));
  const plain = [...evidence, ...wholeLogs];
  const involved = [
    ...servers,
    ...(decision === null ? [] : [decision.server]),
    ...[...lit, ...plain].map(({ server }) => server),
  ];
  return { servers: [...new Set(involved)], lit, plain };
}

/** The server that decided, and the one that asked. */
export const serversInDecision = ({ server, asker }: DecisionView): ServerId[] =>
  asker === null ? [server] : [server, asker];

const range = (from: LogIndex, to: LogIndex): LogIndex[] =>
  Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);

const cellsIn = ({ servers, from, to }: LogCellRange): LogCellPosition[] =>
  servers.flatMap((server) => range(from, to).map((index) => ({ server, index })));

/** The entries that a server decided to store or to overwrite. */
const cellsChangedBy = ({ server, question, answer }: DecisionView): LogCellPosition[] =>
  'from' in question && answer === 'yes' ? cellsIn({ servers: [server], from: question.from, to: question.to }) : [];
