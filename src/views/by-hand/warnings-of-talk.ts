/** Tries a drag on a copy of the cluster, so that its label can warn of a wasted move. */
import { talkKindOf, termOfTalk } from '../../engine/board/board-move';
import { type MoveRecord, outcomeOf } from '../../engine/board/move-outcome';
import type { ServerId } from '../../engine/cluster-model';
import { lastActionTime, type Microseconds, PREVIEW_EVENTS, type Transition, withMove } from '../../engine/sim';
import { clusterAt, forkTrace } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import type { BoardTexts } from '../../i18n';

function rehearse(trace: RaftTrace, time: Microseconds, server: ServerId, to: ServerId): MoveRecord {
  const run = withMove(trace.run, time + 1, [{ type: 'talk', server, to }]);
  const at = lastActionTime(run);
  const { source } = forkTrace(trace, run);
  const cluster = trace.kit.copy(clusterAt(trace, time));
  source.advance(cluster, at - 1);
  const before = trace.kit.copy(cluster).hosts;
  const transitions: Transition[] = [];
  source.advance(cluster, Number.MAX_SAFE_INTEGER, (transition) => {
    transitions.push(transition);
    return cluster.byHand !== undefined && transitions.length < PREVIEW_EVENTS;
  });
  // No warning is about commitment.
  return { before, after: cluster.hosts, transitions, wasCommitted: () => false };
}

export function warningsOfTalk(
  trace: RaftTrace,
  time: Microseconds,
  from: ServerId,
  to: ServerId,
  { warnings }: BoardTexts,
): string[] {
  const record = rehearse(trace, time, from, to);
  const outcome = outcomeOf({ type: 'talk', from, to }, record);
  if (!('from' in outcome)) return [];
  const { term } = outcome;
  const isElection = talkKindOf(record.before[from - 1], to) !== 'send';
  const winner = trace.spans.flat().find((span) => span.role === 'leader' && span.term === term && span.from <= time);
  const isTaken = isElection && winner !== undefined;
  const refusal = 'refusal' in outcome ? outcome.refusal : null;
  const next = termOfTalk(record.after[from - 1], to);
  // A later term doesn't help a server whose log is behind or that can't be heard.
  const needsLaterTerm = refusal ? refusal.type === 'voted' || refusal.type === 'laterTerm' : isTaken;
  return [
    ...(isTaken ? [warnings.won(winner.server, term)] : []),
    ...(refusal ? [warnings.refuses(to, refusal, isElection)] : []),
    ...(isElection && needsLaterTerm && next > term ? [warnings.again(to, next)] : []),
  ];
}
