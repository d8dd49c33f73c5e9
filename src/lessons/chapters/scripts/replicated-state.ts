import { replicatedStateScenario } from '../../scenarios';
import { type Chapter, countCaptionValue, serversCaptionValue, textCaptionValue } from '../chapter-types';
import type { ClusterAtCue } from '../cluster-at-cue';
import {
  cueAtRunStart,
  cueOnAction,
  cueOnClientResponse,
  cueOnCommit,
  cueOnCondition,
  cueOnElected,
  cueOnEntryAppended,
  cueOnSend,
  defineCue,
  ms,
  serverHighlightTarget,
} from '../cue-matchers';

const allServersHave = (at: ClusterAtCue, key: string, value: string) =>
  at.ids.every((id) => at.value(id, key) === value);

export const chapter: Chapter = {
  id: 'replicated-state',
  logs: true,
  client: true,
  acts: [
    {
      scenario: replicatedStateScenario,
      cues: [
        defineCue('alone', cueAtRunStart, '§2', {
          part: 'copies',
          holds: (at) => at.ids.length === 3 && at.ids.every((id) => at.log(id).length === 0),
        }),
        defineCue('asks', cueOnAction('clientRequest'), '§2, §5.3', {
          pause: 'midway',
          facts: () => ({ command: textCaptionValue('x←1') }),
          about: { servers: [1], client: true },
          holds: (at) => at.leaders.join() === '1' && at.client.pending[0].target === 1,
        }),
        defineCue('log', cueOnEntryAppended(2, 1), '§2, §5.3', {
          about: { servers: [1] },
          holds: (at) => at.value(1, 'x') === null && at.log(1).length === 2 && at.log(2).length === 1,
          point: serverHighlightTarget(1),
        }),
        defineCue('send', cueOnSend('AppendEntries', 1), '§5.3', {
          pause: 'midway',
          facts: (at) => ({ others: serversCaptionValue(...at.entryFlights().map(({ packet }) => packet.to)) }),
          about: { servers: [2, 3] },
          holds: (at) => at.entryFlights().length === 2,
          point: (at) => ({ type: 'message', key: at.entryFlights()[0].key }),
        }),
        defineCue('safe', cueOnCommit(2, 1), '§5.3', {
          facts: (at) => ({
            copies: countCaptionValue(at.ids.filter((id) => at.server(1).matchIndex[id] >= 2).length),
            value: textCaptionValue(at.value(1, 'x') ?? ''),
          }),
          about: { servers: [1] },
          holds: (at) =>
            at.server(1).matchIndex.filter((index) => index >= 2).length === 2 && !allServersHave(at, 'x', '1'),
          point: serverHighlightTarget(1),
        }),
        defineCue(
          'follow',
          cueOnCondition(({ hosts }) => hosts.every(({ server }) => server.lastApplied >= 2)),
          '§5.3',
          {
            facts: (at) => ({ value: textCaptionValue(at.value(3, 'x') ?? '') }),
            holds: (at) => allServersHave(at, 'x', '1'),
          },
        ),
        defineCue('order', cueOnEntryAppended(4, 1), '§2', {
          part: 'order',
          facts: () => ({ first: textCaptionValue('y←2'), second: textCaptionValue('x←3') }),
          holds: (at) => at.log(1).length === 4 && at.client.pending.length === 2 && at.value(1, 'y') === null,
          point: serverHighlightTarget(1),
        }),
        defineCue(
          'same',
          cueOnCondition(({ hosts }) => hosts.every(({ server }) => server.lastApplied >= 4)),
          '§2',
          {
            facts: (at) => ({
              x: textCaptionValue(at.value(2, 'x') ?? ''),
              y: textCaptionValue(at.value(2, 'y') ?? ''),
            }),
            holds: (at) => allServersHave(at, 'x', '3') && allServersHave(at, 'y', '2'),
          },
        ),
        defineCue('crash', cueOnAction('crash', 1), '§2, §5.2', {
          part: 'crash',
          facts: () => ({ dead: serversCaptionValue(1), rest: serversCaptionValue(2, 3) }),
          about: { servers: [1, 2, 3] },
          holds: (at) => at.crashed.join() === '1' && [2, 3].every((id) => at.value(id, 'x') === '3'),
          point: serverHighlightTarget(1),
        }),
        defineCue('lead', cueOnElected(2), '§5.2', {
          about: { servers: [2] },
          holds: (at) => at.leaders.join() === '2' && at.server(2).votesGranted.length === 2,
          point: serverHighlightTarget(2),
        }),
        defineCue('read', cueOnAction('clientRequest'), '§8', {
          pause: ms(6),
          facts: (at) => ({ target: serversCaptionValue(at.client.pending[0].target) }),
          about: { servers: [2], client: true },
          holds: (at) => at.client.pending[0].operation.type === 'get' && at.client.pending[0].target === 2,
        }),
        defineCue('answer', cueOnClientResponse(), '§2, §8', {
          facts: (at) => ({ value: textCaptionValue(at.client.recent.at(-1)?.value ?? '') }),
          holds: (at) => at.client.recent.at(-1)?.value === '3' && at.client.pending.length === 0,
        }),
      ],
    },
  ],
};
