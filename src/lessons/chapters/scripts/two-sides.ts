import { twoWayPartitionScenario } from '../../scenarios';
import { type Chapter, countCaptionValue, serversCaptionValue } from '../chapter-types';
import type { ClusterAtCue } from '../cluster-at-cue';
import {
  cueOnAction,
  cueOnClientResponse,
  cueOnCommit,
  cueOnElected,
  cueOnEntryAppended,
  cueOnReceive,
  cueOnSend,
  defineCue,
  ms,
  serverHighlightTarget,
} from '../cue-matchers';

const voters = (at: ClusterAtCue, id: number) => [...at.server(id).votesGranted].sort();

export const chapter: Chapter = {
  id: 'majorities',
  captions: 'two-sides',
  logs: false,
  client: false,
  words: true,
  knows: ['role', 'message'],
  acts: [
    {
      scenario: twoWayPartitionScenario,
      cues: [
        defineCue('asking', cueOnSend('RequestVote', 1), '§5.2', {
          part: 'majority',
          pause: 'midway',
          introduces: ['vote'],
          about: { servers: [1] },
          holds: (at) => at.candidates.join() === '1' && at.leaders.length === 0,
        }),
        defineCue('elected', cueOnElected(1), '§5.2', {
          facts: (at) => ({ votes: countCaptionValue(voters(at, 1).length) }),
          about: { servers: [1] },
          holds: (at) => at.leaders.join() === '1' && voters(at, 1).length === at.majority,
          point: serverHighlightTarget(1),
        }),
        defineCue('kept', cueOnCommit(2, 1), '§5.3', {
          facts: (at) => ({
            copies: countCaptionValue(at.ids.filter((id) => at.server(1).matchIndex[id] >= 2).length),
          }),
          holds: (at) =>
            at.value(1, 'x') === 'tea' && at.ids.filter((id) => at.server(1).matchIndex[id] >= 2).length === 3,
        }),
        defineCue('apart', cueOnAction('partition'), '§5.2', {
          part: 'cut',
          facts: () => ({ many: serversCaptionValue(3, 4, 5) }),
          about: { servers: [3, 4, 5, 1] },
          holds: (at) => at.isPartitioned(1, 3) && !at.isPartitioned(1, 2) && at.crashed.length === 0,
        }),
        defineCue('both-lead', cueOnElected(3), '§5.2', {
          facts: (at) => ({ old: serversCaptionValue(at.leaders[1]) }),
          about: { servers: [3, 1] },
          holds: (at) => at.leaders.join() === '3,1',
          point: serverHighlightTarget(3),
        }),
        defineCue('one-vote', cueOnSend('AppendEntries', 3), '§5.2', {
          pause: ms(3),
          facts: (at) => ({ both: serversCaptionValue(...voters(at, 1).filter((id) => voters(at, 3).includes(id))) }),
          about: { servers: [3] },
          holds: (at) => [1, 3].every((id) => voters(at, id).length === at.majority),
        }),
        defineCue('bread', cueOnEntryAppended(3, 2), '§5.3', {
          part: 'sides',
          facts: (at) => ({
            old: serversCaptionValue(1),
            other: serversCaptionValue(2),
            copies: countCaptionValue(at.holders(3, 1).length),
          }),
          about: { servers: [1, 2] },
          holds: (at) => at.holders(3, 1).join() === '1,2' && at.server(1).commitIndex === 2,
        }),
        defineCue('plums', cueOnCommit(4, 3), '§5.3', {
          facts: (at) => ({ copies: countCaptionValue(at.holders(4, 2).length) }),
          about: { servers: [3] },
          holds: (at) => at.value(3, 'x') === 'plums' && at.server(1).commitIndex === 2,
          point: serverHighlightTarget(3),
        }),
        defineCue('neither', cueOnAction('crash', 4), '§5.2', {
          part: 'stop',
          facts: () => ({ dead: serversCaptionValue(4) }),
          about: { servers: [4] },
          holds: (at) =>
            at.crashed.join() === '4' &&
            at.ids.filter((id) => !at.isPartitioned(3, id) && !at.crashed.includes(id)).length === 2,
          point: serverHighlightTarget(4),
        }),
        defineCue('silent', cueOnEntryAppended(5, 5), '§5.3', {
          about: { servers: [3] },
          holds: (at) => at.holders(5, 2).join() === '3,5' && at.server(3).commitIndex === 4,
        }),
        defineCue('milk', cueOnCommit(5, 3), '§5.3', {
          facts: (at) => ({ back: serversCaptionValue(4), copies: countCaptionValue(at.holders(5, 2).length) }),
          about: { servers: [4, 3], disk: true },
          holds: (at) => at.value(3, 'x') === 'milk' && at.crashed.length === 0,
          point: serverHighlightTarget(3),
        }),
        defineCue('odds', cueOnClientResponse(), '§2, §5.2', {
          facts: (at) => ({
            down: countCaptionValue((at.ids.length - 1) / 2),
            more: countCaptionValue(at.ids.length + 1),
            larger: countCaptionValue(at.majority + 1),
          }),
          holds: (at) => at.majority === 3 && at.client.recent.at(-1)?.operation.type === 'put',
        }),
        defineCue('meet', cueOnReceive('AppendEntries', 4, 3), '§5.1', {
          facts: (at) => ({ one: serversCaptionValue(at.leaders[1]), other: serversCaptionValue(at.leaders[0]) }),
          about: { servers: [1, 3] },
          holds: (at) => at.leaders.join() === '3,1' && at.value(4, 'x') === 'milk',
        }),
      ],
    },
  ],
};
