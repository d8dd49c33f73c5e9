/** The safety checks of two-phase commit. */
import type { ServerId } from '../../cluster-model';
import { createAgreementCheck, decideEventsOf, type ProtocolSafetyCheck } from '../protocol-definition';
import { COORDINATOR_ID, type TwoPhaseCommitTypes } from './server';

type Check = ProtocolSafetyCheck<TwoPhaseCommitTypes>;

export const createTwoPhaseChecks = (servers: number): readonly Check[] => [
  createAgreementCheck((id) => `Transaction ${id}`),
  unanimity(servers),
  checkPreparedTransactionSurvives(),
];

/** Checks that no server commits before every participant has voted yes. */
function unanimity(servers: number): Check {
  const yes = new Map<string, Set<ServerId>>();
  return {
    id: 'unanimity',
    check(transition) {
      for (const event of transition.events) {
        if (event.type !== 'send' || event.flight.packet.type !== 'Vote' || !event.flight.packet.yes) continue;
        const { transaction, from } = event.flight.packet;
        const voters = yes.get(String(transaction)) ?? new Set();
        yes.set(String(transaction), voters.add(from));
      }
      for (const { id, value } of decideEventsOf(transition)) {
        const count = yes.get(id)?.size ?? 0;
        if (value === 'commit' && count < servers - 1) {
          return `Transaction ${id}: S${transition.server} committed when ${count} of ${servers - 1} had said yes.`;
        }
      }
      return null;
    },
  };
}

/** Checks that a participant that voted yes still has the transaction when the commit arrives. */
function checkPreparedTransactionSurvives(): Check {
  return {
    id: 'kept',
    check(transition) {
      const { server, before } = transition;
      if (server === COORDINATOR_ID || before === null) return null;
      for (const { id, value } of decideEventsOf(transition)) {
        const remembers = before.promised.some(({ transaction }) => String(transaction) === id);
        if (value === 'commit' && !remembers) return `Transaction ${id}: S${server} had forgotten its promise.`;
      }
      return null;
    },
  };
}
