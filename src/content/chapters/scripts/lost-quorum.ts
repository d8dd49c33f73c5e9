import { quorumRestoredScenario, rebuildFromSurvivorScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { raftGroupClusterAt } from '../locate-steps';
import { defineStep, logCells } from '../step-builders';

const members = (at: ClusterAtStep, id: number) => at.server(id).configuration.voters;

/** The write that only the failed servers had. The new cluster's run knows nothing about it. */
const LOST = { server: 1, entry: raftGroupClusterAt(quorumRestoredScenario.run, 1, ms(250)).server(2).log };

export const chapter: Chapter = {
  id: 'lost-quorum',
  basics: 'tour/kept',
  without: ['terms', 'indexes'],
  acts: [
    {
      scenario: quorumRestoredScenario,
      steps: [
        defineStep('stored', on.clientResponse(), '§5.3', {
          part: 'gone',
          facts: (at) => ({ value: fact.text(at.lastReply()), away: fact.servers(1) }),
          about: { servers: [1], cells: [logCells([2, 3], 4)], client: true, messages: false },
          holds: (at) => at.holders(4, 2).join() === '2,3' && at.crashed.join() === '1',
        }),
        defineStep('gone', on.action('crash', 3), '§5.4', {
          aside: true,
          facts: () => ({ dead: fact.servers(2, 3) }),
          about: { servers: [2, 3] },
          holds: (at) => at.crashed.join() === '1,2,3',
        }),
        defineStep('back', on.action('restart', 1), '§5.4', {
          aside: true,
          facts: () => ({ back: fact.servers(1) }),
          about: { servers: [1] },
          holds: (at) => at.crashed.join() === '2,3' && at.log(1).length === 3,
        }),
        defineStep('alone', on.electionStart(1), 'D§3.8', {
          question: 'quorum-lost',
          about: { servers: [1] },
          shows: ['tallies'],
          holds: (at) => at.crashed.join() === '2,3' && at.log(1).length === 3 && at.majority === 2,
        }),
        defineStep('mended', on.action('restart', 3), 'D§3.8', {
          facts: () => ({ back: fact.servers(3) }),
          about: { servers: [3], cells: [logCells([3], 4)] },
          holds: (at) => at.crashed.join() === '2' && at.holders(4, 2).includes(3),
        }),
        defineStep('repaired', on.elected(3), '§5.4.1', {
          about: { servers: [3], cells: [logCells([3], 4)] },
          holds: (at) => at.leaders.join() === '3' && at.log(3).join() === '1,1,1,2' && at.crashed.join() === '2',
        }),
        defineStep('kept', on.clientResponse(), '§5.4', {
          facts: (at) => ({ value: fact.text(at.lastReply()) }),
          about: { cells: [logCells([1, 3], 4)], client: true, messages: false },
          holds: (at) => at.lastReply() === '2' && at.leaders.join() === '3',
        }),
      ],
    },
    {
      scenario: rebuildFromSurvivorScenario,
      steps: [
        defineStep('survivor', on.elected(1), 'D§3.8', {
          part: 'survivor',
          question: 'quorum-lost',
          about: { servers: [1], claim: { type: 'members', of: [1], count: 'votes' } },
          focus: { servers: [1] },
          holds: (at) => members(at, 1).join() === '1' && at.log(1).join() === '1,1,1' && at.leaders.join() === '1',
        }),
        defineStep('lacks', on.commit(4, 1), 'D§3.8', {
          facts: () => ({ lost: fact.text('2') }),
          about: { servers: [1], lost: LOST },
          focus: { servers: [1] },
          holds: (at) => at.value(1, 'x') === '1' && members(at, 1).length === 1,
        }),
        defineStep(
          'grown',
          on.allOf(on.commit(6, 1), ({ after }) => after?.configuration.voters.length === 3),
          'D§4.1',
          {
            question: 'quorum-lost',
            facts: () => ({ names: fact.servers(2, 3) }),
            about: { servers: [2, 3], cells: [logCells([1], 5, 6)] },
            holds: (at) => members(at, 1).length === 3 && at.value(2, 'x') === '1',
          },
        ),
        defineStep('never', on.clientResponse(), '§6', {
          question: 'quorum-lost',
          tryAt: 'kept',
          about: { cells: [logCells([1], 7)], client: true, messages: false },
          holds: (at) => at.lastReply() === '3' && members(at, 1).length === 3,
        }),
      ],
    },
  ],
};
