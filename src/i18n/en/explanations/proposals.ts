/** The experiments that the sandbox suggests, each with a sentence about what it showed. */
import type { ProposalTexts } from '../../situation-text-params';

export const proposalTexts: ProposalTexts = {
  cutLeader: [
    'Try cutting off the leader',
    (s) => `The majority elected a new leader, and ${s} had no way to find out.`,
  ],
  fallBehind: [
    'Try writing while a follower is down',
    (s) => `${s} missed two writes, and the leader sent it both afterward.`,
  ],
  readOld: [
    'Try reading from a cut-off leader',
    (s) => `${s} returned a stale value. That’s why a leader has to check with a majority first.`,
  ],
  slowDown: [
    'Try making messages slower than timeouts',
    () => 'While messages were slower than timeouts, no election could finish.',
  ],
  cutLink: [
    'Try cutting just one link',
    (s) => `One broken link was enough to make ${s} time out and force an election.`,
  ],
  crashMajority: [
    'Try writing while most servers are down',
    () => 'Without a majority, the write had to wait. It committed once the servers were back.',
  ],
  cutFollower: [
    'Try cutting off a follower for a while',
    (s) => `${s} kept increasing its term, then forced an unnecessary election when it came back.`,
  ],
  crashAll: [
    'Try crashing every server after a write',
    () => 'Every server crashed, but the committed write survived on disk.',
  ],
  rules: 'Which rules did this run need?',
};
