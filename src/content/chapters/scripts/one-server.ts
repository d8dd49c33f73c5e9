import { oneServerScenario, threeServersScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells, serverHighlightTarget } from '../step-builders';

const everybody = (at: ClusterAtStep, word: string) => at.ids.every((id) => at.value(id, 'x') === word);

export const chapter: Chapter = {
  id: 'replicated-state',
  captions: 'one-server',
  showsAll: true,
  logs: false,
  client: false,
  words: true,
  knows: [],
  acts: [
    {
      scenario: oneServerScenario,
      steps: [
        defineStep('one', on.commit(1, 1), '§2', {
          part: 'one',
          focus: { servers: [1] },
          without: ['logs'],
          pause: ms(20),
          holds: (at) => at.value(1, 'x') === 'tea' && at.log(2).length === 0,
        }),
        defineStep('lost', on.action('crash', 1), '§2', {
          focus: { servers: [1] },
          without: ['logs'],
          holds: (at) => at.crashed.join() === '1' && at.value(2, 'x') === null,
        }),
      ],
    },
    {
      scenario: threeServersScenario,
      steps: [
        defineStep(
          'three',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.lastApplied >= 1)),
          '§2',
          {
            part: 'three',
            without: ['logs', 'client'],
            pause: ms(10),
            holds: (at) => everybody(at, 'tea') && at.crashed.length === 0,
          },
        ),
        defineStep('still', on.action('crash', 3), '§2', {
          without: ['logs', 'client'],
          facts: () => ({ dead: fact.servers(3), rest: fact.servers(1, 2) }),
          about: { servers: [3, 1, 2] },
          holds: (at) => at.crashed.join() === '3' && [1, 2].every((id) => at.value(id, 'x') === 'tea'),
        }),
        defineStep('charge', on.action('clientRequest'), '§5.3', {
          part: 'leader',
          pause: ms(-30),
          introduces: ['role'],
          without: ['logs', 'client'],
          facts: () => ({ dead: fact.servers(3) }),
          about: { servers: [3, 1] },
          holds: (at) => at.leaders.join() === '1' && at.crashed.length === 0 && everybody(at, 'tea'),
          point: serverHighlightTarget(1),
        }),
        defineStep('noted', on.append(2, 1), '§5.3', {
          about: { servers: [1] },
          holds: (at) => at.log(1).length === 2 && at.log(2).length === 1 && at.value(1, 'x') === 'tea',
          point: serverHighlightTarget(1),
        }),
        defineStep('copies', on.send('AppendEntries', 1), '§5.3', {
          pause: 'midway',
          introduces: ['message'],
          facts: () => ({ others: fact.servers(2, 3) }),
          about: { servers: [1, 2, 3] },
          holds: (at) => at.flights('AppendEntries', { from: 1 }).length === 2 && at.log(1).length === 2,
        }),
        defineStep('promise', on.commit(2, 1), '§5.3', {
          about: { servers: [1] },
          holds: (at) => at.value(1, 'x') === 'bread' && at.value(2, 'x') === 'tea',
          point: serverHighlightTarget(1),
        }),
        defineStep(
          'list',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.lastApplied >= 2)),
          '§2',
          {
            part: 'list',
            stage: 'logs',
            holds: (at) => everybody(at, 'bread') && at.ids.every((id) => at.log(id).length === 2),
          },
        ),
        defineStep('race', on.append(4, 1), '§2', {
          stage: 'logs',
          about: { servers: [1], cells: [logCells([1], 3, 4)] },
          holds: (at) => at.log(1).length === 4 && at.client.pending.length === 2,
          point: serverHighlightTarget(1),
        }),
        defineStep(
          'plums',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.lastApplied >= 4)),
          '§2',
          { stage: 'logs', holds: (at) => everybody(at, 'plums') },
        ),
        defineStep('enough', on.receive('AppendEntries', 2), '§5.2', {
          stage: 'logs',
          about: { servers: [1] },
          holds: (at) => everybody(at, 'plums') && at.transition.server === 2,
        }),
      ],
    },
  ],
};
