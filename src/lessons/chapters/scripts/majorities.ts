import { partitionOrCrashScenario } from '../../scenarios';
import { type Chapter, countCaptionValue, serversCaptionValue, textCaptionValue } from '../chapter-types';
import {
  cueOnAction,
  cueOnClientResponse,
  cueOnCommit,
  cueOnElected,
  cueOnEntryAppended,
  cueOnSend,
  defineCue,
  ms,
  serverHighlightTarget,
} from '../cue-matchers';

export const chapter: Chapter = {
  id: 'majorities',
  logs: true,
  client: true,
  acts: [
    {
      scenario: partitionOrCrashScenario,
      cues: [
        defineCue('votes', cueOnElected(1), '§5.2', {
          part: 'majority',
          facts: (at) => ({ voters: serversCaptionValue(...[...at.server(1).votesGranted].sort()) }),
          about: { servers: [1, 2, 3] },
          holds: (at) => at.leaders.join() === '1' && at.server(1).votesGranted.length === at.majority,
          point: serverHighlightTarget(1),
        }),
        defineCue('stored', cueOnCommit(2, 1), '§5.3', {
          facts: (at) => ({
            holders: serversCaptionValue(...at.ids.filter((id) => at.server(1).matchIndex[id] >= 2)),
            command: textCaptionValue('x←1'),
          }),
          about: { servers: [1, 2, 4] },
          holds: (at) => at.ids.filter((id) => at.server(1).matchIndex[id] >= 2).length === at.majority,
        }),
        defineCue('cut', cueOnAction('partition'), '§5.2', {
          part: 'cut',
          facts: () => ({ few: serversCaptionValue(1, 2), many: serversCaptionValue(3, 4, 5) }),
          about: { servers: [1, 2, 3, 4, 5] },
          holds: (at) => at.isPartitioned(1, 3) && !at.isPartitioned(1, 2) && at.crashed.length === 0,
        }),
        defineCue('two', cueOnElected(3), '§5.2', {
          facts: (at) => ({ old: serversCaptionValue(at.leaders[1]) }),
          about: { servers: [3, 1] },
          holds: (at) => at.leaders.join() === '3,1',
          point: serverHighlightTarget(3),
        }),
        defineCue('shared', cueOnSend('AppendEntries', 3), '§5.2', {
          pause: ms(3),
          facts: (at) => {
            const sets = [1, 3].map((id) => [...at.server(id).votesGranted].sort());
            return {
              old: serversCaptionValue(1),
              one: serversCaptionValue(...sets[0]),
              other: serversCaptionValue(...sets[1]),
              both: serversCaptionValue(...sets[0].filter((id) => sets[1].includes(id))),
            };
          },
          about: { servers: [1, 2, 3, 4, 5] },
          holds: (at) => [1, 3].every((id) => at.server(id).votesGranted.length === at.majority),
        }),
        defineCue('few', cueOnEntryAppended(3, 2), '§5.3', {
          part: 'sides',
          facts: () => ({
            old: serversCaptionValue(1),
            other: serversCaptionValue(2),
            command: textCaptionValue('x←2'),
            copies: countCaptionValue(2),
          }),
          about: { servers: [1, 2], client: true },
          holds: (at) => at.holders(3, 1).join() === '1,2' && at.server(1).commitIndex === 2,
          point: serverHighlightTarget(1),
        }),
        defineCue('many', cueOnCommit(4, 3), '§5.3', {
          facts: (at) => ({
            command: textCaptionValue('x←3'),
            copies: countCaptionValue(at.holders(4, 2).length),
          }),
          about: { servers: [3] },
          holds: (at) => at.value(3, 'x') === '3' && at.server(1).commitIndex === 2,
          point: serverHighlightTarget(3),
        }),
        defineCue('crash', cueOnAction('crash', 4), '§5.2', {
          part: 'stop',
          facts: (at) => ({
            dead: serversCaptionValue(4),
            left: countCaptionValue(2),
            leader: serversCaptionValue(at.leaders[0]),
            other: serversCaptionValue(5),
          }),
          about: { servers: [4, 3, 5] },
          holds: (at) =>
            at.crashed.join() === '4' &&
            at.ids.filter((id) => !at.isPartitioned(3, id) && !at.crashed.includes(id)).length === 2,
          point: serverHighlightTarget(4),
        }),
        defineCue('stuck', cueOnEntryAppended(5, 5), '§5.3', {
          facts: (at) => ({ command: textCaptionValue('y←4'), copies: countCaptionValue(at.holders(5, 2).length) }),
          about: { client: true },
          holds: (at) => at.holders(5, 2).join() === '3,5' && at.server(3).commitIndex === 4,
        }),
        defineCue('restart', cueOnAction('restart', 4), '§5.1', {
          about: { servers: [4], disk: true },
          holds: (at) => at.crashed.length === 0 && at.server(3).commitIndex === 4 && at.log(4).length === 4,
          point: serverHighlightTarget(4),
        }),
        defineCue('on', cueOnCommit(5, 3), '§5.3', {
          facts: () => ({ command: textCaptionValue('y←4') }),
          about: { servers: [3] },
          holds: (at) => at.value(3, 'y') === '4',
          point: serverHighlightTarget(3),
        }),
        defineCue('odd', cueOnClientResponse(), '§2, §5.2', {
          facts: (at) => ({
            down: countCaptionValue((at.ids.length - 1) / 2),
            more: countCaptionValue(at.ids.length + 1),
            larger: countCaptionValue(at.majority + 1),
            command: textCaptionValue('y←4'),
          }),
          about: { client: true },
          holds: (at) =>
            at.log(3).length === 6 && at.majority === 3 && at.client.recent.at(-1)?.operation.type === 'put',
        }),
      ],
    },
  ],
};
