/** What free play proposes to try, and what that showed. */
import type { ProposalTexts } from '../../situation-text-params';

export const proposalTexts: ProposalTexts = {
  cutLeader: ['Try cutting off the leader', (s) => `The majority elected a new leader. ${s} could not hear of it.`],
  fallBehind: [
    'Try letting a follower fall behind',
    (s) => `${s} missed two writes, and got both from the leader afterwards.`,
  ],
  readOld: [
    'Try reading from the old leader',
    (s) => `${s} asked nobody, and answered with an old value. So leaders must check.`,
  ],
  slowDown: [
    'Try making messages slower than timeouts',
    () => 'While messages were slower than timeouts, no election could finish.',
  ],
  cutLink: ['Try cutting one link only', (s) => `One broken link was enough: ${s} timed out, and forced an election.`],
  crashMajority: [
    'Try crashing a majority',
    () => 'Without a majority, the write had to wait. It committed once they were back.',
  ],
  cutFollower: [
    'Try cutting off a follower for a while',
    (s) => `${s} raised its term alone, and its return forced a needless election.`,
  ],
  crashAll: [
    'Try crashing all servers at once',
    () => 'Every server crashed, and the committed write survived on their disks.',
  ],
  puzzles: 'Try to break Raft yourself, in the puzzles',
};
