/** Works out what an acceptor compared or a proposer counted in a transition. */
import type { Transition } from '../../sim';
import { numberComparisonEvidence, type ProtocolDecision, quorumCountOf } from '../../trace/decision-evidence';
import type { ProtocolServerView } from '../../trace/frame-types';
import { formatSlotValue, type PaxosTypes } from './server';

export function paxosDecisionOf(
  { before, after, rules, flight }: Transition<PaxosTypes>,
  view: ProtocolServerView,
): ProtocolDecision | null {
  const packet = flight?.packet;
  if (before === null || after === null || packet === undefined) return null;
  if (packet.type === 'Prepare' || packet.type === 'Accept') {
    return {
      question: { type: packet.type === 'Prepare' ? 'promise' : 'accept' },
      answer: rules.includes('refuse') ? 'no' : 'yes',
      evidence: numberComparisonEvidence('ballot', packet.ballot, before.promised),
    };
  }
  if (packet.type === 'Refuse' && (rules.includes('stepDown') || rules.includes('tryAgain'))) {
    const evidence = numberComparisonEvidence('ballot', packet.promised, packet.ballot);
    return { question: { type: 'stepDown' }, answer: 'no', evidence };
  }
  if (packet.type === 'Heartbeat' && rules.includes('stepDown')) {
    const evidence = numberComparisonEvidence('ballot', packet.ballot, before.ballot);
    return { question: { type: 'stepDown' }, answer: 'no', evidence };
  }
  if (packet.type === 'Promise' && after.counted.promises !== before.counted.promises) {
    const promised = [...before.counted.promises, packet.from];
    const answer = promised.length >= view.majority ? 'yes' : 'open';
    const evidence = quorumCountOf('promises', view.configuration, promised);
    if (!rules.includes('adoptValue')) return { question: { type: 'propose' }, answer, evidence };
    const value = formatSlotValue(after.counted.running.findLast((one) => one.value !== null)?.value ?? null);
    const own = formatSlotValue(before.counted.waiting.at(0) ?? null);
    // A leader's own value is never displaced, because the leader proposes it in the next slot.
    const isDisplaced = after.isProposing && value !== '' && own !== '' && own !== value;
    return { question: isDisplaced ? { type: 'adopt', value, own } : { type: 'propose' }, answer, evidence };
  }
  if (packet.type !== 'Accepted' || after.counted.running === before.counted.running) return null;
  const accepted = [
    ...(before.counted.running.find(({ slot }) => slot === packet.slot)?.acceptedBy ?? []),
    packet.from,
  ];
  return {
    question: { type: 'choose', index: packet.slot },
    answer: accepted.length >= view.majority ? 'yes' : 'open',
    evidence: quorumCountOf('copies', view.configuration, accepted),
  };
}
