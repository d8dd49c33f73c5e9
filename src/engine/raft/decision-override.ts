/** Makes a decision by Raft's rules, unless it is overridden. */

import {
  type AnswerWithRule,
  type DecisionAnswerOf,
  type DecisionFunctions,
  type DecisionId,
  type DecisionMessage,
  RAFT_DECISION_FUNCTIONS,
} from './decision-functions';
import type { EffectSink } from './effects';
import { type PersistentState, persistentStateOf, type RaftServer } from './server';

/**
 * Returns Raft's decision, unless `EffectSink.decide` overrides it.
 *
 * @param raft its function in `RAFT_DECISION_FUNCTIONS`; callers pass it, because a lookup here would slow down every
 * message
 */
export function decideWithOverride<D extends DecisionId>(
  decision: D,
  raft: DecisionFunctions[D],
  server: RaftServer,
  message: DecisionMessage<D>,
  out: EffectSink,
): AnswerWithRule<DecisionAnswerOf<D>> {
  const own = raft(server, message);
  if (out.decide === undefined) return own;
  const answer = out.decide(decision, own, server, message);
  if (answer === own.answer) return own;
  out.rule('overruled');
  return { answer, rule: 'overruled' };
}

/** The disk contents after a write, if an override may skip parts of it. Skipped parts keep their old value. */
export function decidePersistedState(
  server: RaftServer,
  disk: Readonly<PersistentState>,
  out: EffectSink,
): PersistentState {
  const { currentTerm, votedFor, log, snapshot } = persistentStateOf(server);
  const isStored = (part: 'storeTerm' | 'storeVote' | 'storeLog') =>
    decideWithOverride(part, RAFT_DECISION_FUNCTIONS[part], server, null, out).answer;
  const hasNewLog = log !== disk.log || snapshot !== disk.snapshot;
  return {
    currentTerm: currentTerm === disk.currentTerm || isStored('storeTerm') ? currentTerm : disk.currentTerm,
    votedFor: votedFor === disk.votedFor || isStored('storeVote') ? votedFor : disk.votedFor,
    ...(hasNewLog && !isStored('storeLog') ? { log: disk.log, snapshot: disk.snapshot } : { log, snapshot }),
  };
}
