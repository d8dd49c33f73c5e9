/** Facts about the decisions that the reader, or the reader's code, made for a server. */
import { termAt } from '../../cluster-model';
import type { Run, Transition } from '../../sim';
import type { PartialTransitionFacts } from './transition-fact-types';
import type { ExplanationTopic } from './transition-topics';

const hasUserDecisions = ({ actions }: Pick<Run, 'actions'>): boolean =>
  actions.some(({ action }) => action.type === 'decide');

export function userDecisionFacts(transition: Transition, topic: ExplanationTopic, run: Run): PartialTransitionFacts {
  if (!hasUserDecisions(run)) return {};
  return { hasDecisions: true, ...(topic === 'overruled' ? overruledFacts(transition, run) : {}) };
}

/**
 * Facts about an overridden decision. `from` and `count` give the entries that were deleted needlessly, and `index`
 * gives a conflicting entry that was kept.
 */
function overruledFacts({ at, server, before, flight }: Transition, { actions }: Run): PartialTransitionFacts {
  // Assume that the server's latest recorded decision is the one for this step.
  const action = actions.findLast(
    (one) => one.at <= at && one.action.type === 'decide' && one.action.server === server,
  )?.action;
  if (action?.type !== 'decide') return {};
  const { decision } = action;
  if (decision.type !== 'keepEntries' || before === null || flight?.packet.type !== 'AppendEntries')
    return { decision };
  const conflict = flight.packet.entries.find(({ index, term }) => ![-1, term].includes(termAt(before.log, index)));
  if (conflict !== undefined && conflict.index <= decision.answer) return { decision, index: conflict.index };
  return { decision, from: decision.answer + 1, count: Math.max(0, before.log.index - decision.answer) };
}
