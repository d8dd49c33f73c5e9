import { twoWayPartitionScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, serverHighlightTarget } from '../step-builders';

const voters = (at: ClusterAtStep, id: number) => [...at.server(id).votesGranted].sort();

export const chapter: Chapter = {
  id: 'majorities',
  captions: 'two-sides',
  showsAll: true,
  logs: false,
  client: false,
  words: true,
  knows: ['role', 'message'],
  acts: [
    {
      scenario: twoWayPartitionScenario,
      steps: [
        defineStep('asking', on.send('RequestVote', 1), '§5.2', {
          part: 'majority',
          pause: 'midway',
          introduces: ['vote'],
          about: { servers: [1] },
          holds: (at) => at.candidates.join() === '1' && at.leaders.length === 0,
        }),
        defineStep('elected', on.elected(1), '§5.2', {
          facts: (at) => ({ votes: fact.count(voters(at, 1).length) }),
          about: { servers: [1] },
          holds: (at) => at.leaders.join() === '1' && voters(at, 1).length === at.majority,
          point: serverHighlightTarget(1),
        }),
        defineStep('kept', on.commit(2, 1), '§5.3', {
          facts: (at) => ({
            copies: fact.count(at.ids.filter((id) => at.server(1).matchIndex[id] >= 2).length),
          }),
          holds: (at) =>
            at.value(1, 'x') === 'tea' && at.ids.filter((id) => at.server(1).matchIndex[id] >= 2).length === 3,
        }),
        defineStep('apart', on.action('partition'), '§5.2', {
          part: 'cut',
          facts: () => ({ many: fact.servers(3, 4, 5) }),
          about: { servers: [3, 4, 5, 1] },
          holds: (at) => at.isPartitioned(1, 3) && !at.isPartitioned(1, 2) && at.crashed.length === 0,
        }),
        defineStep('both-lead', on.elected(3), '§5.2', {
          facts: (at) => ({ old: fact.servers(at.leaders[1]) }),
          about: { servers: [3, 1] },
          holds: (at) => at.leaders.join() === '3,1',
          point: serverHighlightTarget(3),
        }),
        defineStep('one-vote', on.send('AppendEntries', 3), '§5.2', {
          pause: ms(3),
          facts: (at) => ({ both: fact.servers(...voters(at, 1).filter((id) => voters(at, 3).includes(id))) }),
          about: {
            messages: false,
            servers: [3],
            claim: { type: 'overlap', of: [{ candidate: 1 }, { candidate: 3 }] },
          },
          introduces: ['term'],
          holds: (at) => [1, 3].every((id) => voters(at, id).length === at.majority),
        }),
        defineStep('bread', on.append(3, 2), '§5.3', {
          part: 'sides',
          // The client is hidden, because it is already waiting for the next step's write ("plums").
          without: ['client'],
          facts: (at) => ({
            old: fact.servers(1),
            other: fact.servers(2),
            copies: fact.count(at.holders(3, 1).length),
          }),
          about: { servers: [1, 2], claim: { type: 'copies', server: 1, index: 3 } },
          holds: (at) => at.holders(3, 1).join() === '1,2' && at.server(1).commitIndex === 2,
        }),
        defineStep('plums', on.commit(4, 3), '§5.3', {
          facts: (at) => ({ copies: fact.count(at.holders(4, 2).length) }),
          about: { servers: [3] },
          holds: (at) => at.value(3, 'x') === 'plums' && at.server(1).commitIndex === 2,
          point: serverHighlightTarget(3),
        }),
        defineStep('neither', on.action('crash', 4), '§5.2', {
          part: 'stop',
          facts: () => ({ dead: fact.servers(4) }),
          about: { servers: [4] },
          holds: (at) =>
            at.crashed.join() === '4' &&
            at.ids.filter((id) => !at.isPartitioned(3, id) && !at.crashed.includes(id)).length === 2,
          point: serverHighlightTarget(4),
        }),
        defineStep('silent', on.append(5, 5), '§5.3', {
          about: { servers: [3] },
          holds: (at) => at.holders(5, 2).join() === '3,5' && at.server(3).commitIndex === 4,
        }),
        defineStep('milk', on.commit(5, 3), '§5.3', {
          facts: (at) => ({ back: fact.servers(4), copies: fact.count(at.holders(5, 2).length) }),
          about: { servers: [4, 3], disk: true },
          holds: (at) => at.value(3, 'x') === 'milk' && at.crashed.length === 0,
          point: serverHighlightTarget(3),
        }),
        defineStep('odds', on.clientResponse(), '§2, §5.2', {
          facts: (at) => ({
            down: fact.count((at.ids.length - 1) / 2),
            more: fact.count(at.ids.length + 1),
            larger: fact.count(at.majority + 1),
          }),
          holds: (at) => at.majority === 3 && at.client.recent.at(-1)?.operation.type === 'put',
        }),
        defineStep('meet', on.receive('AppendEntries', 4, 3), '§5.1', {
          facts: (at) => ({ one: fact.servers(at.leaders[1]), other: fact.servers(at.leaders[0]) }),
          about: { servers: [1, 3] },
          holds: (at) => at.leaders.join() === '3,1' && at.value(4, 'x') === 'milk',
        }),
      ],
    },
  ],
};
