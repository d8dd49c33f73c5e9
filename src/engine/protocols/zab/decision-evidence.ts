/** Works out which votes or epochs a server compared in a transition, or which acknowledgments a leader counted. */
import type { Transition } from '../../sim';
import { numberComparisonEvidence, type ProtocolDecision, quorumCountOf } from '../../trace/decision-evidence';
import type { ProtocolServerView } from '../../trace/frame-types';
import { formatZxid, isSameZabVote, lastZxidOf, transactionsUpTo, type ZabTypes, type ZabVote } from './server';

export function zabDecisionOf(transition: Transition<ZabTypes>, view: ProtocolServerView): ProtocolDecision | null {
  const { server, before, after, rules, flight } = transition;
  const packet = flight?.packet;
  if (server === null || before === null || after === null) return null;
  if (rules.includes('quorumLost')) {
    return { question: { type: 'stepDown' }, answer: 'no', evidence: { type: 'noQuorum' } };
  }
  if (rules.includes('elected')) {
    const voters = before.counted.votes.flatMap((vote) => (isSameZabVote(vote, before.counted) ? vote.from : []));
    const evidence = quorumCountOf('votes', view.configuration, [server, ...voters]);
    return { question: { type: 'lead' }, answer: 'yes', evidence };
  }
  if (packet?.type === 'Notification' && rules.includes('betterVote')) {
    const question = { type: 'vote', candidate: packet.leader, isPreVote: false } as const;
    const { vote } = before.counted;
    const rival = vote.leader === server ? undefined : vote.leader;
    return { question, answer: 'yes', evidence: { ...compareVotes(packet, vote), rival } };
  }
  if (packet?.type === 'NewEpoch' && (rules.includes('acceptEpoch') || rules.includes('look'))) {
    const evidence = numberComparisonEvidence('epoch', packet.epoch, before.acceptedEpoch);
    return { question: { type: 'promise' }, answer: rules.includes('look') ? 'no' : 'yes', evidence };
  }
  const isAck = packet?.type === 'Ack' && after.state === 'leading' && packet.zxid > lastZxidOf(before.delivered);
  const counted = isAck
    ? transactionsUpTo(after.history, packet.zxid)
    : rules.includes('propose')
      ? after.history
      : null;
  if (counted === null) return null;
  const holders = after.counted.followers.filter(({ acked }) => (acked ?? 0) >= counted.zxid).map(({ id }) => id);
  return {
    question: { type: 'commit', index: counted.index },
    answer: lastZxidOf(after.delivered) >= counted.zxid ? 'yes' : 'open',
    evidence: quorumCountOf('copies', view.configuration, [server, ...holders]),
  };
}

/** Compares two votes by the first field in which they differ. */
function compareVotes(theirs: ZabVote, own: ZabVote) {
  if (theirs.epoch !== own.epoch) return numberComparisonEvidence('epoch', theirs.epoch, own.epoch);
  if (theirs.zxid !== own.zxid) return numberComparisonEvidence('zxid', theirs.zxid, own.zxid, formatZxid);
  return numberComparisonEvidence('id', theirs.leader, own.leader);
}
