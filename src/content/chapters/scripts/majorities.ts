import { partitionOrCrashScenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import { defineStep, serverHighlightTarget } from '../step-builders';

export const chapter: Chapter = {
  id: 'majorities',
  showsAll: true,
  logs: true,
  client: true,
  acts: [
    {
      scenario: partitionOrCrashScenario,
      steps: [
        defineStep('votes', on.elected(1), '§5.2', {
          part: 'majority',
          facts: (at) => ({ voters: fact.servers(...[...at.server(1).votesGranted].sort()) }),
          about: { servers: [1, 2, 3] },
          holds: (at) => at.leaders.join() === '1' && at.server(1).votesGranted.length === at.majority,
          point: serverHighlightTarget(1),
        }),
        defineStep('stored', on.commit(2, 1), '§5.3', {
          facts: (at) => ({
            holders: fact.servers(...at.ids.filter((id) => at.server(1).matchIndex[id] >= 2)),
            command: fact.text('x←1'),
          }),
          about: { servers: [1, 2, 4] },
          holds: (at) => at.ids.filter((id) => at.server(1).matchIndex[id] >= 2).length === at.majority,
        }),
        defineStep('cut', on.action('partition'), '§5.2', {
          part: 'cut',
          facts: () => ({ few: fact.servers(1, 2), many: fact.servers(3, 4, 5) }),
          about: { servers: [1, 2, 3, 4, 5] },
          holds: (at) => at.isPartitioned(1, 3) && !at.isPartitioned(1, 2) && at.crashed.length === 0,
        }),
        defineStep('two', on.elected(3), '§5.2', {
          facts: (at) => ({ old: fact.servers(at.leaders[1]) }),
          about: { servers: [3, 1] },
          holds: (at) => at.leaders.join() === '3,1',
          point: serverHighlightTarget(3),
        }),
        defineStep('shared', on.send('AppendEntries', 3), '§5.2', {
          pause: ms(3),
          facts: (at) => {
            const sets = [1, 3].map((id) => [...at.server(id).votesGranted].sort());
            return {
              old: fact.servers(1),
              one: fact.servers(...sets[0]),
              other: fact.servers(...sets[1]),
              both: fact.servers(...sets[0].filter((id) => sets[1].includes(id))),
            };
          },
          about: { servers: [1, 2, 3, 4, 5] },
          holds: (at) => [1, 3].every((id) => at.server(id).votesGranted.length === at.majority),
        }),
        defineStep('few', on.append(3, 2), '§5.3', {
          part: 'sides',
          facts: () => ({
            old: fact.servers(1),
            other: fact.servers(2),
            command: fact.text('x←2'),
            copies: fact.count(2),
          }),
          about: { servers: [1, 2], client: true },
          holds: (at) => at.holders(3, 1).join() === '1,2' && at.server(1).commitIndex === 2,
          point: serverHighlightTarget(1),
        }),
        defineStep('many', on.commit(4, 3), '§5.3', {
          facts: (at) => ({
            command: fact.text('x←3'),
            copies: fact.count(at.holders(4, 2).length),
          }),
          about: { servers: [3] },
          holds: (at) => at.value(3, 'x') === '3' && at.server(1).commitIndex === 2,
          point: serverHighlightTarget(3),
        }),
        defineStep('crash', on.action('crash', 4), '§5.2', {
          part: 'stop',
          facts: (at) => ({
            dead: fact.servers(4),
            left: fact.count(2),
            leader: fact.servers(at.leaders[0]),
            other: fact.servers(5),
          }),
          about: { servers: [4, 3, 5] },
          holds: (at) =>
            at.crashed.join() === '4' &&
            at.ids.filter((id) => !at.isPartitioned(3, id) && !at.crashed.includes(id)).length === 2,
          point: serverHighlightTarget(4),
        }),
        defineStep('stuck', on.append(5, 5), '§5.3', {
          facts: (at) => ({ command: fact.text('y←4'), copies: fact.count(at.holders(5, 2).length) }),
          about: { client: true },
          holds: (at) => at.holders(5, 2).join() === '3,5' && at.server(3).commitIndex === 4,
        }),
        defineStep('restart', on.action('restart', 4), '§5.1', {
          about: { servers: [4], disk: true },
          holds: (at) => at.crashed.length === 0 && at.server(3).commitIndex === 4 && at.log(4).length === 4,
          point: serverHighlightTarget(4),
        }),
        defineStep('on', on.commit(5, 3), '§5.3', {
          facts: () => ({ command: fact.text('y←4') }),
          about: { servers: [3] },
          holds: (at) => at.value(3, 'y') === '4',
          point: serverHighlightTarget(3),
        }),
        defineStep('odd', on.clientResponse(), '§2, §5.2', {
          facts: (at) => ({
            down: fact.count((at.ids.length - 1) / 2),
            more: fact.count(at.ids.length + 1),
            larger: fact.count(at.majority + 1),
            command: fact.text('y←4'),
          }),
          about: { client: true },
          holds: (at) =>
            at.log(3).length === 6 && at.majority === 3 && at.client.recent.at(-1)?.operation.type === 'put',
        }),
      ],
    },
  ],
};
