import { quorumRestoredScenario, rebuildFromSurvivorScenario } from '../../scenarios';
import { type Chapter, countCaptionValue, serversCaptionValue, textCaptionValue } from '../chapter-types';
import type { ClusterAtCue } from '../cluster-at-cue';
import {
  cueOnAction,
  cueOnAllOf,
  cueOnClientResponse,
  cueOnCommit,
  cueOnElected,
  cueOnElectionStart,
  defineCue,
  serverHighlightTarget,
} from '../cue-matchers';

const members = (at: ClusterAtCue, id: number) => at.server(id).configuration.voters;

export const chapter: Chapter = {
  id: 'lost-quorum',
  logs: true,
  client: true,
  acts: [
    {
      scenario: quorumRestoredScenario,
      cues: [
        defineCue('stored', cueOnClientResponse(), '§5.3', {
          part: 'gone',
          facts: (at) => ({
            value: textCaptionValue(at.lastReply()),
            holders: serversCaptionValue(2, 3),
            away: serversCaptionValue(1),
          }),
          about: { servers: [2, 3, 1], client: true },
          holds: (at) => at.holders(4, 2).join() === '2,3' && at.crashed.join() === '1',
        }),
        defineCue('gone', cueOnAction('crash', 3), '§5.4', {
          facts: () => ({ dead: serversCaptionValue(2, 3), back: serversCaptionValue(1) }),
          about: { servers: [2, 3, 1] },
          holds: (at) => at.crashed.join() === '1,2,3',
        }),
        defineCue('alone', cueOnElectionStart(1), '§5.2', {
          question: 'quorum-lost',
          about: { servers: [1] },
          holds: (at) => at.crashed.join() === '2,3' && at.log(1).length === 3 && at.majority === 2,
          point: serverHighlightTarget(1),
        }),
        defineCue('repaired', cueOnElected(3), '§5.4.1', {
          about: { servers: [3], disk: true },
          holds: (at) => at.leaders.join() === '3' && at.log(3).join() === '1,1,1,2' && at.crashed.join() === '2',
          point: serverHighlightTarget(3),
        }),
        defineCue('kept', cueOnClientResponse(), '§5.4', {
          facts: (at) => ({ value: textCaptionValue(at.lastReply()) }),
          about: { client: true },
          holds: (at) => at.client.recent.at(-1)?.value === '2' && at.leaders.join() === '3',
        }),
      ],
    },
    {
      scenario: rebuildFromSurvivorScenario,
      cues: [
        defineCue('survivor', cueOnElected(1), '§5.2', {
          part: 'survivor',
          question: 'quorum-lost',
          about: { servers: [1], disk: true },
          holds: (at) => members(at, 1).join() === '1' && at.log(1).join() === '1,1,1' && at.leaders.join() === '1',
          point: serverHighlightTarget(1),
        }),
        defineCue('lacks', cueOnCommit(4, 1), '§5.4', {
          facts: (at) => ({ value: textCaptionValue(at.value(1, 'x') ?? '') }),
          about: { client: true },
          holds: (at) => at.value(1, 'x') === '1' && members(at, 1).length === 1,
        }),
        defineCue(
          'grown',
          cueOnAllOf(cueOnCommit(6, 1), ({ after }) => after?.configuration.voters.length === 3),
          'D§4.1',
          {
            question: 'quorum-lost',
            facts: (at) => ({ fresh: serversCaptionValue(2, 3), count: countCaptionValue(members(at, 1).length) }),
            about: { servers: [2, 3] },
            holds: (at) => members(at, 1).length === 3 && at.value(2, 'x') === '1',
            point: serverHighlightTarget(1),
          },
        ),
        defineCue('never', cueOnClientResponse(), '§5.4', {
          tryAt: 'kept',
          question: 'quorum-lost',
          facts: (at) => ({ value: textCaptionValue(at.lastReply()) }),
          holds: (at) => at.client.recent.at(-1)?.value === '3' && members(at, 1).length === 3,
        }),
      ],
    },
  ],
};
