import { replicatedStateScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, serverHighlightTarget } from '../step-builders';

const allServersHave = (at: ClusterAtStep, key: string, value: string) =>
  at.ids.every((id) => at.value(id, key) === value);

export const chapter: Chapter = {
  id: 'replicated-state',
  showsAll: true,
  logs: true,
  client: true,
  acts: [
    {
      scenario: replicatedStateScenario,
      steps: [
        defineStep('alone', on.start, '§2', {
          part: 'copies',
          holds: (at) => at.ids.length === 3 && at.ids.every((id) => at.log(id).length === 0),
        }),
        defineStep('asks', on.action('clientRequest'), '§2, §5.3', {
          pause: 'midway',
          facts: () => ({ command: fact.text('x←1') }),
          about: { servers: [1], client: true },
          holds: (at) => at.leaders.join() === '1' && at.client.pending[0].target === 1,
        }),
        defineStep('log', on.append(2, 1), '§2, §5.3', {
          about: { servers: [1] },
          holds: (at) => at.value(1, 'x') === null && at.log(1).length === 2 && at.log(2).length === 1,
          point: serverHighlightTarget(1),
        }),
        defineStep('send', on.send('AppendEntries', 1), '§5.3', {
          pause: 'midway',
          facts: (at) => ({ others: fact.servers(...at.entryFlights().map(({ packet }) => packet.to)) }),
          about: { servers: [2, 3] },
          holds: (at) => at.entryFlights().length === 2,
          point: (at) => ({ type: 'message', key: at.entryFlights()[0].key }),
        }),
        defineStep('safe', on.commit(2, 1), '§5.3', {
          facts: (at) => ({
            copies: fact.count(at.ids.filter((id) => at.server(1).matchIndex[id] >= 2).length),
            value: fact.text(at.value(1, 'x') ?? ''),
          }),
          about: { servers: [1] },
          holds: (at) =>
            at.server(1).matchIndex.filter((index) => index >= 2).length === 2 && !allServersHave(at, 'x', '1'),
          point: serverHighlightTarget(1),
        }),
        defineStep(
          'follow',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.lastApplied >= 2)),
          '§5.3',
          {
            facts: (at) => ({ value: fact.text(at.value(3, 'x') ?? '') }),
            holds: (at) => allServersHave(at, 'x', '1'),
          },
        ),
        defineStep('order', on.append(4, 1), '§2', {
          part: 'order',
          facts: () => ({ first: fact.text('y←2'), second: fact.text('x←3') }),
          holds: (at) => at.log(1).length === 4 && at.client.pending.length === 2 && at.value(1, 'y') === null,
          point: serverHighlightTarget(1),
        }),
        defineStep(
          'same',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.lastApplied >= 4)),
          '§2',
          {
            facts: (at) => ({
              x: fact.text(at.value(2, 'x') ?? ''),
              y: fact.text(at.value(2, 'y') ?? ''),
            }),
            holds: (at) => allServersHave(at, 'x', '3') && allServersHave(at, 'y', '2'),
          },
        ),
        defineStep('crash', on.action('crash', 1), '§2, §5.2', {
          part: 'crash',
          facts: () => ({ dead: fact.servers(1), rest: fact.servers(2, 3) }),
          about: { servers: [1, 2, 3] },
          holds: (at) => at.crashed.join() === '1' && [2, 3].every((id) => at.value(id, 'x') === '3'),
          point: serverHighlightTarget(1),
        }),
        defineStep('lead', on.elected(2), '§5.2', {
          about: { servers: [2] },
          holds: (at) => at.leaders.join() === '2' && at.server(2).votesGranted.length === 2,
          point: serverHighlightTarget(2),
        }),
        defineStep('read', on.action('clientRequest'), '§8', {
          pause: ms(6),
          facts: (at) => ({ target: fact.servers(at.client.pending[0].target) }),
          about: { servers: [2], client: true },
          holds: (at) => at.client.pending[0].operation.type === 'get' && at.client.pending[0].target === 2,
        }),
        defineStep('answer', on.clientResponse(), '§2, §8', {
          facts: (at) => ({ value: fact.text(at.client.recent.at(-1)?.value ?? '') }),
          holds: (at) => at.client.recent.at(-1)?.value === '3' && at.client.pending.length === 0,
        }),
      ],
    },
  ],
};
