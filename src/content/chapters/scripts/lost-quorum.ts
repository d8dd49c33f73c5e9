import { quorumRestoredScenario, rebuildFromSurvivorScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells, serverHighlightTarget } from '../step-builders';

const members = (at: ClusterAtStep, id: number) => at.server(id).configuration.voters;

export const chapter: Chapter = {
  id: 'lost-quorum',
  logs: true,
  client: true,
  acts: [
    {
      scenario: quorumRestoredScenario,
      steps: [
        defineStep('stored', on.clientResponse(), '§5.3', {
          part: 'gone',
          facts: (at) => ({
            value: fact.text(at.lastReply()),
            holders: fact.servers(2, 3),
            away: fact.servers(1),
          }),
          about: { servers: [2, 3, 1], cells: [logCells([2, 3], 4)], client: true },
          holds: (at) => at.holders(4, 2).join() === '2,3' && at.crashed.join() === '1',
        }),
        defineStep('gone', on.action('crash', 3), '§5.4', {
          facts: () => ({ dead: fact.servers(2, 3) }),
          about: { servers: [2, 3, 1], claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => at.crashed.join() === '1,2,3',
        }),
        defineStep('back', on.action('restart', 1), '§5.4', {
          facts: () => ({ back: fact.servers(1) }),
          about: { servers: [1], claim: { type: 'members', of: [1], count: 'running' } },
          holds: (at) => at.crashed.join() === '2,3' && at.log(1).length === 3,
        }),
        defineStep('alone', on.electionStart(1), '§5.2', {
          question: 'quorum-lost',
          about: { servers: [1] },
          holds: (at) => at.crashed.join() === '2,3' && at.log(1).length === 3 && at.majority === 2,
          point: serverHighlightTarget(1),
        }),
        defineStep('repaired', on.elected(3), '§5.4.1', {
          about: { servers: [3], cells: [logCells([3], 4)] },
          holds: (at) => at.leaders.join() === '3' && at.log(3).join() === '1,1,1,2' && at.crashed.join() === '2',
          point: serverHighlightTarget(3),
        }),
        defineStep('kept', on.clientResponse(), '§5.4', {
          facts: (at) => ({ value: fact.text(at.lastReply()) }),
          about: { client: true },
          holds: (at) => at.client.recent.at(-1)?.value === '2' && at.leaders.join() === '3',
        }),
      ],
    },
    {
      scenario: rebuildFromSurvivorScenario,
      steps: [
        defineStep('survivor', on.elected(1), '§5.2', {
          part: 'survivor',
          question: 'quorum-lost',
          about: { servers: [1], claim: { type: 'members', of: [1], count: 'votes' } },
          holds: (at) => members(at, 1).join() === '1' && at.log(1).join() === '1,1,1' && at.leaders.join() === '1',
          point: serverHighlightTarget(1),
        }),
        defineStep('lacks', on.commit(4, 1), '§5.4', {
          facts: (at) => ({ value: fact.text(at.value(1, 'x') ?? '') }),
          about: { servers: [1], cells: [logCells([1], 3)], messages: false },
          holds: (at) => at.value(1, 'x') === '1' && members(at, 1).length === 1,
        }),
        defineStep(
          'grown',
          on.allOf(on.commit(6, 1), ({ after }) => after?.configuration.voters.length === 3),
          'D§4.1',
          {
            question: 'quorum-lost',
            facts: (at) => ({ fresh: fact.servers(2, 3), count: fact.count(members(at, 1).length) }),
            about: { servers: [2, 3], cells: [logCells([1], 5, 6)], claim: { type: 'members', of: [1] } },
            holds: (at) => members(at, 1).length === 3 && at.value(2, 'x') === '1',
            point: serverHighlightTarget(1),
          },
        ),
        defineStep('never', on.clientResponse(), '§5.4', {
          tryAt: 'kept',
          question: 'quorum-lost',
          facts: (at) => ({ value: fact.text(at.lastReply()) }),
          holds: (at) => at.client.recent.at(-1)?.value === '3' && members(at, 1).length === 3,
        }),
      ],
    },
  ],
};
