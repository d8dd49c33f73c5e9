import { figure7Scenario, staleCandidateScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells, serverHighlightTarget } from '../step-builders';

const last = (at: ClusterAtStep, id: number) => fact.number(at.log(id).length);
const lastTerm = (at: ClusterAtStep, id: number) => fact.number(at.log(id).at(-1) ?? 0);

export const chapter: Chapter = {
  id: 'election-restriction',
  logs: true,
  client: false,
  acts: [
    {
      scenario: staleCandidateScenario,
      steps: [
        defineStep('away', on.action('crash', 5), '§5.4.1', {
          part: 'short',
          facts: (at) => ({ dead: fact.servers(5), last: last(at, 5) }),
          about: { servers: [5], cells: [logCells([5], 1)] },
          without: ['tallies'],
          holds: (at) => at.crashed.join() === '5' && at.log(5).length === 1,
          point: serverHighlightTarget(5),
        }),
        defineStep('commit', on.commit(3, 1), '§5.4.1', {
          facts: (at) => ({ holders: fact.servers(...at.holders(3, 1)), away: fact.servers(5) }),
          about: {
            servers: [1, 2, 3, 4, 5],
            cells: [logCells([1, 2, 3, 4], 3)],
            claim: { type: 'copies', server: 1, index: 3 },
          },
          holds: (at) => at.holders(3, 1).join() === '1,2,3,4' && at.log(5).length === 1,
          point: serverHighlightTarget(1),
        }),
        defineStep('crash', on.action('restart', 5), '§5.4.1', {
          facts: (at) => ({
            dead: fact.servers(1),
            back: fact.servers(5),
            own: last(at, 5),
            others: last(at, 2),
          }),
          about: { servers: [1, 5], cells: [logCells([1, 2, 3, 4], 3), logCells([5], 1)] },
          holds: (at) => at.crashed.join() === '1' && at.log(5).length === 1 && at.log(2).length === 3,
          point: serverHighlightTarget(5),
        }),
        defineStep('stands', on.electionStart(5), '§5.4.1', {
          part: 'refused',
          facts: () => ({ committed: fact.number(3) }),
          about: { servers: [5], cells: [logCells([1, 2, 3, 4], 3)] },
          holds: (at) => at.candidates.join() === '5' && at.log(5).length === 1,
          point: serverHighlightTarget(5),
        }),
        defineStep('asks', on.send('RequestVote', 5), '§5.4.1', {
          pause: 'midway',
          facts: (at) => ({ candidate: fact.servers(5), last: last(at, 5), lastTerm: lastTerm(at, 5) }),
          about: { servers: [5], cells: [logCells([5], 1)] },
          holds: (at) =>
            at.flights('RequestVote', { from: 5 }).length === 4 &&
            at
              .flights('RequestVote', { from: 5 })
              .every(({ packet }) => packet.type === 'RequestVote' && packet.lastLogIndex === 1),
          point: (at) => ({ type: 'message', key: at.flights('RequestVote')[0].key }),
        }),
        defineStep('refuse', on.rule('refuseStaleLog'), '§5.4.1', {
          facts: (at) => ({
            candidate: fact.servers(5),
            own: last(at, at.transition.server ?? 1),
            theirs: last(at, 5),
            both: lastTerm(at, 5),
          }),
          about: { servers: [4, 5], cells: [logCells([4], 3), logCells([5], 1)] },
          holds: (at) => at.log(at.transition.server ?? 1).length === 3 && at.log(5).length === 1,
          point: (at) => ({ type: 'server', id: at.transition.server ?? 1 }),
        }),
        defineStep(
          'alone',
          on.condition(({ hosts }) => hosts[4].server.votesRefused.length === 3),
          '§5.4.1',
          {
            facts: (at) => ({
              candidate: fact.servers(5),
              votes: fact.count(at.server(5).votesGranted.length),
            }),
            about: { servers: [5] },
            holds: (at) => at.server(5).votesGranted.length === 1 && at.leaders.length === 0,
            point: serverHighlightTarget(5),
          },
        ),
        defineStep('other', on.electionStart(3), '§5.4.1', {
          part: 'elected',
          facts: (at) => ({ last: last(at, 3) }),
          about: { servers: [3], cells: [logCells([3], 3)] },
          holds: (at) => at.server(3).currentTerm === 3 && at.log(3).length === 3,
          point: serverHighlightTarget(3),
        }),
        defineStep('even', on.rule('grantVote', 5), '§5.4.1', {
          facts: () => ({ candidate: fact.servers(3) }),
          about: { servers: [5, 3], cells: [logCells([3], 3), logCells([5], 1)] },
          without: ['tallies'],
          holds: (at) => at.server(5).votedFor === 3 && at.log(3).length > at.log(5).length,
          point: serverHighlightTarget(5),
        }),
        defineStep('wins', on.elected(3), '§5.4.1, §5.4.3', {
          facts: () => ({ index: fact.number(3) }),
          about: {
            servers: [3],
            cells: [logCells([1, 2, 3, 4], 3)],
            claim: { type: 'overlap', of: [{ server: 3, index: 3 }, { candidate: 3 }] },
          },
          holds: (at) => at.leaders.join() === '3' && at.log(3).length >= 3,
          point: serverHighlightTarget(3),
        }),
        defineStep('filled', on.append(3, 5), '§5.3', {
          about: { servers: [3, 5], cells: [logCells([3, 5], 2, 4)] },
          holds: (at) => at.log(5).join() === at.log(3).join(),
          point: serverHighlightTarget(5),
        }),
      ],
    },
    {
      scenario: figure7Scenario,
      hidesCommands: true,
      steps: [
        defineStep('compare', on.send('RequestVote', 1), '§5.4.1, Figure 7', {
          part: 'compare',
          pause: ms(5),
          facts: (at) => ({ candidate: fact.servers(1), last: last(at, 1), lastTerm: lastTerm(at, 1) }),
          about: { servers: [1], cells: [logCells([1], 10)] },
          holds: (at) => at.flights('RequestVote').length === 6 && at.log(1).length === 10,
        }),
        defineStep('longer', on.rule('refuseStaleLog', 4), '§5.4.1', {
          facts: (at) => ({ lastTerm: lastTerm(at, 4), own: last(at, 4), theirs: last(at, 1) }),
          about: { servers: [4], cells: [logCells([1], 10), logCells([4], 11)] },
          without: ['tallies'],
          holds: (at) => at.log(4).at(-1) === at.log(1).at(-1) && at.log(4).length > at.log(1).length,
          point: serverHighlightTarget(4),
        }),
        defineStep('newer', on.rule('refuseStaleLog', 5), '§5.4.1', {
          facts: (at) => ({ candidate: fact.servers(1), own: lastTerm(at, 5), theirs: lastTerm(at, 1) }),
          about: { servers: [5, 1], cells: [logCells([1], 10), logCells([5], 12)] },
          without: ['tallies'],
          holds: (at) => (at.log(5).at(-1) ?? 0) > (at.log(1).at(-1) ?? 0),
          point: serverHighlightTarget(5),
        }),
        defineStep('older', on.rule('grantVote', 7), '§5.4.1', {
          facts: (at) => ({
            own: last(at, 7),
            ownTerm: lastTerm(at, 7),
            theirs: last(at, 1),
            theirTerm: lastTerm(at, 1),
          }),
          about: { servers: [7], cells: [logCells([1], 10), logCells([7], 11)] },
          without: ['tallies'],
          holds: (at) => at.log(7).length > at.log(1).length && at.server(7).votedFor === 1,
          point: serverHighlightTarget(7),
        }),
        defineStep('result', on.receive('RequestVoteResponse', 1, 6), '§5.4.1', {
          facts: (at) => ({ votes: fact.count(at.server(1).votesGranted.length) }),
          about: { servers: [1] },
          holds: (at) => at.leaders.join() === '1' && at.server(1).votesGranted.length === 4,
          point: serverHighlightTarget(1),
        }),
      ],
    },
  ],
};
