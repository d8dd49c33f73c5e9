import { figure7Scenario, staleCandidateScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells } from '../step-builders';

const lastTerm = (at: ClusterAtStep, id: number) => fact.number(at.log(id).at(-1) ?? 0);

export const chapter: Chapter = {
  id: 'election-restriction',
  basics: 'tour-2/longest',
  acts: [
    {
      scenario: staleCandidateScenario,
      steps: [
        defineStep('away', on.action('crash', 5), '§5.4.1', {
          part: 'short',
          aside: true,
          facts: () => ({ dead: fact.servers(5) }),
          about: { servers: [5] },
          holds: (at) => at.crashed.join() === '5' && at.log(5).length === 1,
        }),
        defineStep('commit', on.commit(3, 1), '§5.4.1', {
          aside: true,
          facts: () => ({ away: fact.servers(5) }),
          about: { servers: [1, 5], cells: [logCells([1], 3)], claim: { type: 'copies', server: 1, index: 3 } },
          holds: (at) => at.holders(3, 1).join() === '1,2,3,4' && at.log(5).length === 1,
        }),
        defineStep('crash', on.action('restart', 5), '§5.4.1', {
          aside: true,
          facts: () => ({ back: fact.servers(5) }),
          about: { servers: [1, 5], cells: [logCells([5], 1)] },
          holds: (at) => at.crashed.join() === '1' && at.log(5).length === 1 && at.log(2).length === 3,
        }),
        defineStep('stands', on.electionStart(5), '§5.4.1', {
          part: 'refused',
          aside: true,
          facts: () => ({ committed: fact.number(3) }),
          about: { servers: [5], cells: [logCells([1, 2, 3, 4], 3)] },
          holds: (at) => at.candidates.join() === '5' && at.log(5).length === 1,
        }),
        defineStep('asks', on.send('RequestVote', 5), '§5.4.1', {
          aside: true,
          pause: 'midway',
          about: { servers: [5], cells: [logCells([5], 1)] },
          holds: (at) =>
            at.flights('RequestVote', { from: 5 }).length === 4 &&
            at
              .flights('RequestVote', { from: 5 })
              .every(({ packet }) => packet.type === 'RequestVote' && packet.lastLogIndex === 1),
        }),
        defineStep('refuse', on.rule('refuseStaleLog'), '§5.4.1', {
          aside: true,
          about: { servers: [4, 5], cells: [logCells([4], 3), logCells([5], 1)] },
          shows: ['verdicts'],
          holds: (at) => at.log(at.transition.server ?? 1).length === 3 && at.log(5).length === 1,
        }),
        defineStep(
          'alone',
          on.condition(({ hosts }) => hosts[4].server.votesRefused.length === 3),
          '§5.4.1',
          {
            aside: true,
            facts: () => ({ candidate: fact.servers(5) }),
            about: { servers: [5] },
            shows: ['tallies'],
            holds: (at) => at.server(5).votesGranted.length === 1 && at.leaders.length === 0,
          },
        ),
        defineStep('other', on.electionStart(3), '§5.4.1', {
          part: 'elected',
          aside: true,
          about: { servers: [3], cells: [logCells([3], 3)] },
          holds: (at) => at.server(3).currentTerm === 3 && at.log(3).length === 3,
        }),
        defineStep('even', on.rule('grantVote', 5), '§5.4.1', {
          aside: true,
          facts: () => ({ candidate: fact.servers(3) }),
          about: { servers: [5, 3], cells: [logCells([3], 3), logCells([5], 1)] },
          shows: ['verdicts'],
          holds: (at) => at.server(5).votedFor === 3 && at.log(3).length > at.log(5).length,
        }),
        defineStep('wins', on.elected(3), '§5.4.1, §5.4.3', {
          aside: true,
          facts: () => ({ index: fact.number(3) }),
          about: {
            servers: [3],
            cells: [logCells([1, 2, 3, 4], 3)],
            claim: { type: 'overlap', of: [{ server: 3, index: 3 }, { candidate: 3 }] },
          },
          holds: (at) => at.leaders.join() === '3' && at.log(3).length >= 3,
        }),
        defineStep('filled', on.append(3, 5), '§5.3', {
          aside: true,
          about: { servers: [5], cells: [logCells([5], 2, 4)] },
          holds: (at) => at.log(5).join() === at.log(3).join(),
        }),
      ],
    },
    {
      scenario: figure7Scenario,
      hidesCommands: true,
      without: ['commit'],
      steps: [
        defineStep('compare', on.send('RequestVote', 1), '§5.4.1, Figure 7', {
          part: 'compare',
          pause: ms(5),
          facts: () => ({ candidate: fact.servers(1) }),
          about: { servers: [1], cells: [logCells([1], 10)], messages: false },
          shows: ['tallies'],
          holds: (at) => at.flights('RequestVote').length === 6 && at.log(1).length === 10,
        }),
        defineStep('longer', on.rule('refuseStaleLog', 4), '§5.4.1', {
          facts: (at) => ({ lastTerm: lastTerm(at, 4) }),
          about: { servers: [4], cells: [logCells([1], 10), logCells([4], 11)] },
          shows: ['verdicts'],
          holds: (at) => at.log(4).at(-1) === at.log(1).at(-1) && at.log(4).length > at.log(1).length,
        }),
        defineStep('newer', on.rule('refuseStaleLog', 5), '§5.4.1', {
          facts: () => ({ next: fact.servers(7) }),
          about: { servers: [5, 7], cells: [logCells([1], 10), logCells([5], 12), logCells([7], 11)] },
          shows: ['verdicts'],
          holds: (at) => (at.log(5).at(-1) ?? 0) > (at.log(1).at(-1) ?? 0),
        }),
        defineStep('older', on.rule('grantVote', 7), '§5.4.1', {
          facts: (at) => ({ ownTerm: lastTerm(at, 7) }),
          about: { servers: [7], cells: [logCells([1], 10), logCells([7], 11)] },
          shows: ['verdicts'],
          holds: (at) => at.log(7).length > at.log(1).length && at.server(7).votedFor === 1,
        }),
        defineStep('result', on.receive('RequestVoteResponse', 1, 6), '§5.4.1', {
          facts: (at) => ({ votes: fact.count(at.server(1).votesGranted.length), late: fact.servers(7) }),
          about: { servers: [1, 7] },
          shows: ['tallies'],
          holds: (at) => at.leaders.join() === '1' && at.flights('RequestVoteResponse', { from: 7 }).length === 1,
        }),
      ],
    },
  ],
};
