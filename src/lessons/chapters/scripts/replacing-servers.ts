import { addBeforeRemoveScenario, allMembersLeaveScenario, removeBeforeAddScenario } from '../../scenarios';
import {
  type Chapter,
  type CueCaptionValues,
  countCaptionValue,
  serversCaptionValue,
  textCaptionValue,
} from '../chapter-types';
import type { ClusterAtCue } from '../cluster-at-cue';
import {
  cueOnAction,
  cueOnAllOf,
  cueOnCommit,
  cueOnCondition,
  cueOnElectionStart,
  cueOnRule,
  defineCue,
  serverHighlightTarget,
} from '../cue-matchers';

const members = (at: ClusterAtCue, id = 1) => at.server(id).configuration.voters;
/** How many members the leader counts, and how many it needs. */
const count = (at: ClusterAtCue): CueCaptionValues => ({
  count: countCaptionValue(members(at).length),
  need: countCaptionValue(Math.floor(members(at).length / 2) + 1),
});
const running = (at: ClusterAtCue) => members(at).filter((id) => at.host(id).status === 'up').length;

export const chapter: Chapter = {
  id: 'replacing-servers',
  logs: true,
  client: false,
  acts: [
    {
      scenario: addBeforeRemoveScenario,
      cues: [
        defineCue('dead', cueOnAction('crash', 3), 'D§4.1', {
          part: 'add',
          facts: (at) => ({ ...count(at), dead: serversCaptionValue(3) }),
          about: { servers: [3] },
          holds: (at) => members(at).join() === '1,2,3' && running(at) === 2,
          point: serverHighlightTarget(3),
        }),
        defineCue('added', cueOnCommit(3, 1), 'D§4.1', {
          facts: (at) => ({ ...count(at), dead: serversCaptionValue(3), fresh: serversCaptionValue(4) }),
          about: { servers: [4, 3] },
          holds: (at) => members(at).join() === '1,2,3,4' && at.crashed.join() === '3',
          point: serverHighlightTarget(4),
        }),
        defineCue('fails', cueOnAction('crash', 4), 'D§4.1', {
          facts: (at) => ({
            fresh: serversCaptionValue(4),
            left: countCaptionValue(running(at)),
            count: countCaptionValue(members(at).length),
          }),
          about: { servers: [4] },
          holds: (at) => members(at).join() === '1,2,3,4' && running(at) === 2,
          point: serverHighlightTarget(4),
        }),
        defineCue('stuck', cueOnRule('acceptCommand', 1), 'D§4.1', {
          question: 'replace-member',
          about: { servers: [1] },
          holds: (at) => at.server(1).commitIndex < at.server(1).log.index && running(at) < at.majority,
          point: serverHighlightTarget(1),
        }),
      ],
    },
    {
      scenario: removeBeforeAddScenario,
      cues: [
        defineCue('removed', cueOnCommit(3, 1), 'D§4.1', {
          part: 'remove',
          facts: (at) => ({ ...count(at), dead: serversCaptionValue(3) }),
          about: { servers: [3] },
          holds: (at) => members(at).join() === '1,2' && at.crashed.join() === '3',
          point: serverHighlightTarget(1),
        }),
        defineCue('joined', cueOnCommit(4, 1), 'D§4.1', {
          question: 'dead-members',
          facts: (at) => ({ ...count(at), fresh: serversCaptionValue(4) }),
          about: { servers: [4] },
          holds: (at) => members(at).join() === '1,2,4' && at.majority === 2,
          point: serverHighlightTarget(4),
        }),
        defineCue('goes-on', cueOnCommit(5, 1), 'D§4.1', {
          question: 'replace-member',
          facts: (at) => ({ fresh: serversCaptionValue(4), value: textCaptionValue(at.value(1, 'x') ?? '') }),
          about: { servers: [4] },
          holds: (at) => at.crashed.join() === '3,4' && at.value(1, 'x') === '2',
          point: serverHighlightTarget(1),
        }),
      ],
    },
    {
      scenario: allMembersLeaveScenario,
      cues: [
        defineCue('leaves', cueOnCommit(3, 1), 'D§4.1', {
          part: 'leave',
          question: 'leave-or-fail',
          facts: (at) => ({ ...count(at), gone: serversCaptionValue(3) }),
          about: { servers: [3] },
          holds: (at) => members(at).join() === '1,2' && at.crashed.length === 0,
          point: serverHighlightTarget(3),
        }),
        defineCue('alone', cueOnCommit(5, 1), 'D§4.1', {
          facts: (at) => ({ gone: serversCaptionValue(2), value: textCaptionValue(at.value(1, 'x') ?? '') }),
          about: { servers: [2, 1], disk: true },
          holds: (at) => members(at).join() === '1' && at.value(1, 'x') === '2' && at.holders(5, 1).join() === '1',
          point: serverHighlightTarget(1),
        }),
        defineCue('last', cueOnAction('crash', 1), 'D§4.1', {
          facts: () => ({ last: serversCaptionValue(1) }),
          about: { servers: [1] },
          holds: (at) => at.crashed.join() === '1,2,3',
          point: serverHighlightTarget(1),
        }),
        defineCue(
          'strangers',
          cueOnAllOf(
            cueOnElectionStart(),
            cueOnCondition(({ hosts }) => hosts[1].server.role === 'candidate' && hosts[2].server.role === 'candidate'),
          ),
          'D§4.1',
          {
            tryAt: 'dead',
            question: 'leave-or-fail',
            facts: (at) => ({
              one: serversCaptionValue(2),
              ones: serversCaptionValue(...members(at, 2)),
              other: serversCaptionValue(3),
              others: serversCaptionValue(...members(at, 3)),
            }),
            about: { servers: [2, 1, 3] },
            holds: (at) =>
              at.candidates.join() === '2,3' && members(at, 2).join() === '1,2' && members(at, 3).join() === '1,2,3',
          },
        ),
      ],
    },
  ],
};
