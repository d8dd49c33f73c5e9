import { writesDuringPartitionScenario } from '../../scenarios';
import {
  type Chapter,
  countCaptionValue,
  numberCaptionValue,
  serversCaptionValue,
  textCaptionValue,
} from '../chapter-types';
import type { ClusterAtCue } from '../cluster-at-cue';
import {
  cueOnAction,
  cueOnClientResponse,
  cueOnCommit,
  cueOnCondition,
  cueOnElected,
  cueOnElectionStart,
  cueOnEntryAppended,
  cueOnReceive,
  cueOnRule,
  defineCue,
  logCells,
  serverHighlightTarget,
} from '../cue-matchers';

const pending = (at: ClusterAtCue, client: number) => at.cluster.clients[client - 1].pending;

export const chapter: Chapter = {
  id: 'partition',
  logs: true,
  client: true,
  acts: [
    {
      scenario: writesDuringPartitionScenario,
      cues: [
        defineCue('cut', cueOnAction('partition'), '§5.2', {
          part: 'cut',
          facts: () => ({ few: serversCaptionValue(1, 2), many: serversCaptionValue(3, 4, 5) }),
          about: { servers: [1, 2, 3, 4, 5] },
          holds: (at) =>
            at.leaders.join() === '1' && at.isPartitioned(1, 3) && at.isPartitioned(2, 5) && !at.isPartitioned(1, 2),
        }),
        defineCue('asks', cueOnAction('clientRequest'), '§8', {
          pause: 'midway',
          facts: () => ({ command: textCaptionValue('x←7'), client: numberCaptionValue(1) }),
          about: { servers: [1], client: true },
          holds: (at) => pending(at, 1)[0]?.target === 1 && at.leaders.join() === '1',
        }),
        defineCue('few', cueOnEntryAppended(3, 2), '§5.3', {
          facts: (at) => ({ copies: countCaptionValue(at.holders(3, 1).length) }),
          about: { servers: [1, 2] },
          holds: (at) => at.holders(3, 1).join() === '1,2' && at.server(1).commitIndex === 2,
          point: serverHighlightTarget(2),
        }),
        defineCue('stands', cueOnElectionStart(4), '§5.2', {
          part: 'leaders',
          facts: () => ({ old: serversCaptionValue(1) }),
          about: { servers: [4, 1] },
          holds: (at) => at.server(4).currentTerm === 2 && at.server(1).role === 'leader',
          point: serverHighlightTarget(4),
        }),
        defineCue('two', cueOnElected(4), '§5.2', {
          facts: (at) => ({
            old: serversCaptionValue(1),
            oldTerm: numberCaptionValue(at.server(1).currentTerm),
            votes: countCaptionValue(at.server(4).votesGranted.length),
          }),
          about: { servers: [4, 1] },
          holds: (at) => at.leaders.join() === '4,1' && at.server(4).votesGranted.length === 3,
          point: serverHighlightTarget(4),
        }),
        defineCue('asks-too', cueOnAction('clientRequest'), '§8', {
          pause: 'midway',
          facts: () => ({ command: textCaptionValue('x←9'), client: numberCaptionValue(2) }),
          about: { servers: [4], client: true },
          holds: (at) => pending(at, 2)[0]?.target === 4 && pending(at, 1).length === 1,
        }),
        defineCue('many', cueOnCommit(4, 4), '§5.3', {
          facts: (at) => ({
            command: textCaptionValue('x←9'),
            copies: countCaptionValue(at.ids.filter((id) => at.server(4).matchIndex[id] >= 4).length),
          }),
          about: { servers: [4] },
          holds: (at) => at.value(4, 'x') === '9' && at.server(4).matchIndex.filter((index) => index >= 4).length === 3,
          point: serverHighlightTarget(4),
        }),
        defineCue('told', cueOnClientResponse(), '§8', {
          facts: () => ({ told: numberCaptionValue(2), waiting: numberCaptionValue(1), old: serversCaptionValue(1) }),
          about: { servers: [1], client: true },
          holds: (at) => pending(at, 2).length === 0 && pending(at, 1).length === 1 && at.server(1).role === 'leader',
        }),
        defineCue('heal', cueOnAction('heal'), '§5.1', {
          part: 'heal',
          facts: (at) => ({ old: serversCaptionValue(1), oldTerm: numberCaptionValue(at.server(1).currentTerm) }),
          about: { servers: [1] },
          holds: (at) => !at.isPartitioned(1, 3) && at.leaders.join() === '4,1',
        }),
        defineCue('refuse', cueOnRule('refuseOlderTerm'), '§5.1', {
          facts: (at) => ({ old: serversCaptionValue(1), oldTerm: numberCaptionValue(at.server(1).currentTerm) }),
          about: { servers: [4, 1] },
          holds: (at) => at.server(1).currentTerm === 1 && at.server(1).role === 'leader',
          point: (at) => ({ type: 'server', id: at.transition.server ?? 3 }),
        }),
        defineCue('down', cueOnRule('leaderStepsDown', 1), '§5.1', {
          about: { servers: [1] },
          holds: (at) => at.server(1).role === 'follower' && at.leaders.join() === '4',
          point: serverHighlightTarget(1),
        }),
        defineCue(
          'gone',
          cueOnCondition(({ hosts }) => [0, 1].every((i) => hosts[i].server.log.index === 4)),
          '§5.3',
          {
            stage: 'logs',
            facts: () => ({
              few: serversCaptionValue(1, 2),
              command: textCaptionValue('x←7'),
              entry: numberCaptionValue(3),
            }),
            about: { servers: [1, 2, 4], cells: [logCells([1, 2, 4], 3)] },
            holds: (at) => at.ids.every((id) => at.log(id).join() === at.log(4).join()) && at.log(1)[2] === 2,
          },
        ),
        defineCue('retry', cueOnReceive('ClientRequest', 1), '§8', {
          part: 'again',
          facts: () => ({
            command: textCaptionValue('x←7'),
            client: numberCaptionValue(1),
            old: serversCaptionValue(1),
          }),
          about: { servers: [1, 4], client: true },
          holds: (at) => pending(at, 1)[0]?.attempts > 1 && at.server(1).leader === 4,
          point: serverHighlightTarget(1),
        }),
        defineCue('end', cueOnClientResponse(), '§8', {
          facts: (at) => ({
            command: textCaptionValue('x←7'),
            index: numberCaptionValue(at.cluster.clients[0].recent.at(-1)?.index ?? 0),
            client: numberCaptionValue(1),
          }),
          about: { client: true },
          holds: (at) => at.value(4, 'x') === '7' && at.cluster.clients.every((client) => client.pending.length === 0),
        }),
      ],
    },
  ],
};
