/**
 * Works out which views a replica compared in a transition, or which acknowledgments, logs, or responses it counted.
 */
import type { ServerId } from '../../cluster-model';
import type { Transition } from '../../sim';
import {
  numberComparisonEvidence,
  type ProtocolDecision,
  type QuorumCount,
  quorumCountOf,
} from '../../trace/decision-evidence';
import type { ProtocolServerView } from '../../trace/frame-types';
import { opNumberOf, type ViewstampedTypes, withoutPreCrashMessages } from './server';

export function viewstampedDecisionOf(
  transition: Transition<ViewstampedTypes>,
  view: ProtocolServerView,
): ProtocolDecision | null {
  const { server, before, after, rules, flight } = transition;
  const packet = flight?.packet;
  if (server === null || before === null || after === null) return null;
  if (packet?.type === 'Prepare' && (packet.view < before.view || rules.includes('prepareOk'))) {
    return {
      question: { type: 'append', from: packet.op, to: packet.op },
      answer: packet.view < before.view ? 'no' : 'yes',
      evidence: numberComparisonEvidence('view', packet.view, before.view),
    };
  }
  const change = viewChangeDecisionOf(transition, view);
  if (change !== null) return change;
  const isReply = packet?.type === 'PrepareOk' && after.prepared !== before.prepared;
  const index = isReply ? packet.op : rules.includes('advanceOp') ? opNumberOf(after.entries) : 0;
  if (index === 0) return null;
  const holders = view.configuration.voters.filter((id) => id === server || (after.prepared[id] ?? 0) >= index);
  return {
    question: { type: 'commit', index },
    answer: after.commit >= index ? 'yes' : 'open',
    evidence: quorumCountOf('copies', view.configuration, holders),
  };
}

/** The decision in a step of a view change or a recovery. */
function viewChangeDecisionOf(
  { server, before, after, rules, flight }: Transition<ViewstampedTypes>,
  { configuration }: ProtocolServerView,
): ProtocolDecision | null {
  if (server === null || before === null || after === null) return null;
  const { view } = after;
  const packet = flight?.packet;
  if (rules.includes('startViewChange')) {
    return { question: { type: 'callView', view }, answer: 'open', evidence: { type: 'timeout' } };
  }
  if (packet === undefined || !('view' in packet)) return null;
  const count = (of: QuorumCount['of'], ids: readonly ServerId[]) => quorumCountOf(of, configuration, ids);
  // A server clears its reply lists at a quorum, so the count is the previous list plus this message.
  const { doViewChanges, responses } = before.counted;
  const senders = (messages: Parameters<typeof withoutPreCrashMessages>[0]) =>
    (rules.includes('ignoreForgotten') ? withoutPreCrashMessages(messages) : messages).map(({ from }) => from);
  if (packet.type === 'RecoveryResponse' && after.counted.responses !== responses) {
    const evidence = count('answers', senders([...responses, packet]));
    return { question: { type: 'recover' }, answer: rules.includes('recovered') ? 'yes' : 'open', evidence };
  }
  if (rules.includes('startView')) {
    const logs = [...(view === before.view ? doViewChanges : []), ...(packet.type === 'DoViewChange' ? [packet] : [])];
    return {
      question: { type: 'startView', view },
      answer: 'yes',
      evidence: count('logs', [server, ...senders(logs)]),
    };
  }
  if (rules.includes('doViewChange')) {
    const evidence = count('calls', [server, ...after.counted.startViewChanges]);
    return { question: { type: 'sendLog', view }, answer: 'yes', evidence };
  }
  if (rules.includes('joinViewChange')) {
    return {
      question: { type: 'callView', view },
      answer: 'yes',
      evidence: numberComparisonEvidence('view', view, before.view),
    };
  }
  if (after.phase === 'viewChange' && after.counted.doViewChanges !== doViewChanges) {
    const evidence = count('logs', senders(after.counted.doViewChanges));
    return { question: { type: 'startView', view }, answer: 'open', evidence };
  }
  if (!rules.includes('enterView')) return null;
  return {
    question: { type: 'enterView', view },
    answer: 'yes',
    evidence: numberComparisonEvidence('view', view, before.view),
  };
}
