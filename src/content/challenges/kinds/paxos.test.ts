import { expect, test } from 'vitest';
import type { AcceptedProposal, PaxosServer, PromiseResponse } from '../../../engine/protocols/paxos/server';
import { createTrace, transitionsBetween } from '../../../engine/trace/trace-operations';
import { type ChallengeInstance, challengeInstanceOf } from '..';
import { traceStateAt } from '../plan-run-helpers';
import { paxosChosenValueChallenge, paxosDuelingProposersChallenge, paxosSurvivingWritesChallenge } from './paxos';

const slots = (accepted: readonly AcceptedProposal[]) => [...new Set(accepted.map(({ slot }) => slot))].sort().join();

/**
 * For each proposal number, the sets of slots that its proposer may learn of after the question is asked, from its own
 * log and the promises of any two other servers.
 */
function learnt({ run, instant, play }: ChallengeInstance) {
  const trace = createTrace(run);
  const promises = new Map<number, PromiseResponse[]>();
  const found = new Map<number, Set<string>>();
  for (const { at: time, events } of transitionsBetween(trace, 0, play.until)) {
    for (const event of events) {
      if (event.type !== 'send') continue;
      const { packet, arrivesAt, dropReason } = event.flight;
      if (packet.type !== 'Promise' || arrivesAt <= instant || dropReason !== null) continue;
      const promise = packet as unknown as PromiseResponse;
      const { ballot, to, accepted } = promise;
      const own = (traceStateAt(trace, time).cluster.hosts[to - 1].server as unknown as PaxosServer).found;
      const before = promises.get(ballot) ?? [];
      const all = found.get(ballot) ?? new Set();
      for (const other of before) all.add(slots([...own, ...accepted, ...other.accepted]));
      promises.set(ballot, [...before, promise]);
      found.set(ballot, all);
    }
  }
  return [...found.values()];
}

test.each([paxosDuelingProposersChallenge, paxosChosenValueChallenge, paxosSurvivingWritesChallenge])(
  '$id: the answer is the same whoever promises first',
  (challenge) => {
    for (let variant = 1; variant <= 40; variant++) {
      for (const ways of learnt(challengeInstanceOf(challenge, variant))) {
        expect([...ways].length, `variant ${variant}: ${[...ways].join(' or ')}`).toBeLessThan(2);
      }
    }
  },
);
