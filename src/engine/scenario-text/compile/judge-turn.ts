/** Compares a lesson's decisions with Raft's, so that no `turn` question marks the wrong option as right. */
import type { Microseconds, Run } from '../../sim';
import { type DueDecision, isRaftsAnswer, nextDueDecision } from '../../sim/due-decision';
import { refuse } from '../scenario-errors';

interface Outcome {
  readonly run: Run;
  readonly from: Microseconds;
  readonly at: Microseconds;
}

/**
 * Rejects an option that's marked right but differs from Raft's answer, or is marked wrong but matches it. The first
 * decision in the option's step is the reader's choice, and the server must face that decision within the step.
 */
export function judgeOption({ run, from, at }: Outcome, isRight: boolean, names: readonly string[]): void {
  const made = run.actions.find((one) => one.action.type === 'decide' && one.at >= from && one.at <= at);
  if (made?.action.type !== 'decide') return;
  const { server: id, decision } = made.action;
  const server = names[id - 1];
  const actions = run.actions.filter((one) => one !== made);
  const faced: DueDecision[] = [];
  nextDueDecision({ ...run, actions }, at, (one) => {
    if (one.by === id && one.decision === decision.type && one.at >= made.at) faced.push(one);
    return false;
  });
  const first = faced.at(0) ?? refuse({ type: 'neverDecides', server });
  // A leader recounts on each reply. Committing early isn't a mistake if Raft gets as far within the step.
  const isCaughtUp =
    decision.type === 'commitEntries' &&
    decision.answer > Number(first.raftAnswer.answer) &&
    faced.some(({ raftAnswer }) => Number(raftAnswer.answer) >= decision.answer);
  const isRafts = isRaftsAnswer(first, decision.answer) || (!isRight && isCaughtUp);
  if (isRafts !== isRight) refuse({ type: isRight ? 'notAsRaft' : 'asRaft', server });
}
