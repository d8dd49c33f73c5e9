/** Works out how a participant voted in a transition, or which votes the coordinator counted. */
import type { Transition } from '../../sim';
import type { ProtocolDecision, VoteState } from '../../trace/decision-evidence';
import type { ProtocolServerView } from '../../trace/frame-types';
import { COORDINATOR_ID, type TwoPhaseCommitTypes } from './server';

export function twoPhaseDecisionOf(
  transition: Transition<TwoPhaseCommitTypes>,
  view: ProtocolServerView,
): ProtocolDecision | null {
  const { before, after, rules, flight } = transition;
  if (before === null || after === null) return null;
  if (rules.includes('voteYes') || rules.includes('voteNo')) {
    const evidence = rules.includes('keyLocked') ? ({ type: 'locked' } as const) : null;
    return { question: { type: 'prepare' }, answer: rules.includes('voteYes') ? 'yes' : 'no', evidence };
  }
  const isUndecided = rules.includes('recover') && after.asked.some(({ decision }) => decision === 'abort');
  if (isUndecided || rules.includes('breakPromise'))
    return {
      question: { type: 'transaction' },
      answer: 'no',
      evidence: { type: isUndecided ? 'noDecision' : 'timeout' },
    };
  const counted = after.asked.find((asked) =>
    before.asked.some((old) => old.transaction === asked.transaction && old.decision === null && old !== asked),
  );
  if (counted === undefined) return null;
  const refuser = rules.includes('abortOnNo') ? flight?.packet.from : undefined;
  const voters = view.configuration.voters.filter((id) => id !== COORDINATOR_ID);
  const votes = voters.map(
    (id): VoteState => (counted.yes.includes(id) ? 'granted' : id === refuser ? 'refused' : 'unknown'),
  );
  return {
    question: { type: 'transaction' },
    answer: counted.decision === null ? 'open' : counted.decision === 'commit' ? 'yes' : 'no',
    evidence: { type: 'count', of: 'votes', rows: [{ voters, votes, majority: voters.length }] },
  };
}
