/** Finds the log cells that a decision is based on, and where a violation happened. */

import type { LogIndex, ServerId } from '../../../engine/cluster-model';
import type { Microseconds } from '../../../engine/sim';
import { type DecisionView, grantedVotersIn } from '../../../engine/trace/decision-evidence';
import type { Frame } from '../../../engine/trace/frame-types';

export type StageSelectionTarget =
  { readonly type: 'server'; readonly id: ServerId } | { readonly type: 'message'; readonly key: number };

/** A position in a server's log, which may or may not hold an entry. */
export interface LogCellPosition {
  readonly server: ServerId;
  readonly index: LogIndex;
}

/** The cells that were compared, or the copies that were counted. */
export function decisionEvidenceCells({ server, asker, question, evidence }: DecisionView): LogCellPosition[] {
  const of = (id: ServerId | null, index: LogIndex) => (id === null || index === 0 ? [] : [{ server: id, index }]);
  switch (evidence?.type) {
    case 'lastEntries':
      return [...of(asker, evidence.theirs.index), ...of(server, evidence.local.index)];
    case 'slot':
      return [...of(asker, evidence.theirs.index), ...of(server, evidence.theirs.index)];
    case 'mismatch':
      return [...of(server, evidence.index), ...of(asker, evidence.index)];
    case 'committed':
      return 'index' in question ? [...of(asker, question.index), ...of(server, question.index)] : [];
    case 'count':
      return 'index' in question ? evidence.rows.flatMap(grantedVotersIn).flatMap((id) => of(id, question.index)) : [];
    default:
      return [];
  }
}

/**
 * The indexes at which followers have rejected AppendEntries since they last accepted one, which show the leader
 * backing up.
 */
export function rejectedAppendCells({ decisions }: Pick<Frame, 'decisions'>) {
  let refused: (LogCellPosition & { readonly at: Microseconds })[] = [];
  for (const { server, answer, evidence, at } of decisions) {
    if (evidence?.type !== 'slot') continue;
    const { index } = evidence.theirs;
    if (answer !== 'no') refused = refused.filter((cell) => cell.server !== server);
    else if (!refused.some((cell) => cell.server === server && cell.index === index))
      refused.push({ server, index, at });
  }
  return refused;
}
