/** Finds the log cells that a decision is based on, and where a violation happened. */

import type { LogIndex, ServerId, Term } from '../../../engine/cluster-model';
import type { Violation } from '../../../engine/invariants/safety-property';
import type { Microseconds } from '../../../engine/sim';
import { type DecisionView, grantedVotersIn } from '../../../engine/trace/decision-evidence';
import { EVENT_HIGHLIGHT_DURATION, type Frame } from '../../../engine/trace/frame-types';

export type StageSelectionTarget =
  | { readonly type: 'server'; readonly id: ServerId }
  | { readonly type: 'message'; readonly key: number };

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

/** Where a safety property was violated. */
export interface ViolationLocation {
  readonly property: string;
  readonly servers: readonly ServerId[];
  /** The index of the entry that the servers disagree about, or 0 if the violation isn't about an entry. */
  readonly index: LogIndex;
  /** If two leaders were elected in the same term, that term and the voters that are in both majorities. */
  readonly election: { readonly term: Term; readonly voters: readonly ServerId[] } | null;
}

/** Locates a violation in the picture. Returns null unless it happened within the last `EVENT_HIGHLIGHT_DURATION`. */
export function violationLocationOf(
  violation: Violation<string> | null,
  { time, servers }: Frame,
): ViolationLocation | null {
  if (violation === null || violation.at > time || time - violation.at > EVENT_HIGHLIGHT_DURATION) return null;
  const { property } = violation;
  const involved = [...new Set(violation.servers)].filter((id) => id <= servers.length).sort();
  if (involved.length === 0) return null;
  const index = Math.max(0, ...violation.proof.map((step) => step.index));
  const leaders = involved.map((id) => servers[id - 1]).filter(({ role }) => role === 'leader');
  if (leaders.length < 2 || leaders[0].term !== leaders[1].term)
    return { property, servers: involved, index, election: null };
  const voters = servers.flatMap(({ id }) => (leaders.every(({ votes }) => votes?.[id - 1] === 'granted') ? id : []));
  return { property, servers: leaders.map(({ id }) => id), index: 0, election: { term: leaders[0].term, voters } };
}
