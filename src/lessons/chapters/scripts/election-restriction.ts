import { figure7Scenario, staleCandidateScenario } from '../../scenarios';
import { type Chapter, countCaptionValue, numberCaptionValue, serversCaptionValue } from '../chapter-types';
import type { ClusterAtCue } from '../cluster-at-cue';
import {
  cueOnAction,
  cueOnCommit,
  cueOnCondition,
  cueOnElected,
  cueOnElectionStart,
  cueOnEntryAppended,
  cueOnReceive,
  cueOnRule,
  cueOnSend,
  defineCue,
  logCells,
  ms,
  serverHighlightTarget,
} from '../cue-matchers';

const last = (at: ClusterAtCue, id: number) => numberCaptionValue(at.log(id).length);
const lastTerm = (at: ClusterAtCue, id: number) => numberCaptionValue(at.log(id).at(-1) ?? 0);

export const chapter: Chapter = {
  id: 'election-restriction',
  logs: true,
  client: false,
  stage: 'logs',
  acts: [
    {
      scenario: staleCandidateScenario,
      cues: [
        defineCue('away', cueOnAction('crash', 5), '§5.4.1', {
          part: 'short',
          facts: (at) => ({ dead: serversCaptionValue(5), last: last(at, 5) }),
          about: { servers: [5], cells: [logCells([5], 1)] },
          holds: (at) => at.crashed.join() === '5' && at.log(5).length === 1,
          point: serverHighlightTarget(5),
        }),
        defineCue('commit', cueOnCommit(3, 1), '§5.4.1', {
          facts: (at) => ({ holders: serversCaptionValue(...at.holders(3, 1)), away: serversCaptionValue(5) }),
          about: { servers: [1, 2, 3, 4, 5], cells: [logCells([1, 2, 3, 4], 3)] },
          holds: (at) => at.holders(3, 1).join() === '1,2,3,4' && at.log(5).length === 1,
          point: serverHighlightTarget(1),
        }),
        defineCue('crash', cueOnAction('restart', 5), '§5.4.1', {
          facts: (at) => ({
            dead: serversCaptionValue(1),
            back: serversCaptionValue(5),
            own: last(at, 5),
            others: last(at, 2),
          }),
          about: { servers: [1, 5], cells: [logCells([1, 2, 3, 4], 3), logCells([5], 1)] },
          holds: (at) => at.crashed.join() === '1' && at.log(5).length === 1 && at.log(2).length === 3,
          point: serverHighlightTarget(5),
        }),
        defineCue('stands', cueOnElectionStart(5), '§5.4.1', {
          part: 'refused',
          facts: () => ({ committed: numberCaptionValue(3) }),
          about: { servers: [5], cells: [logCells([1, 2, 3, 4], 3)] },
          holds: (at) => at.candidates.join() === '5' && at.log(5).length === 1,
          point: serverHighlightTarget(5),
        }),
        defineCue('asks', cueOnSend('RequestVote', 5), '§5.4.1', {
          pause: 'midway',
          facts: (at) => ({ candidate: serversCaptionValue(5), last: last(at, 5), lastTerm: lastTerm(at, 5) }),
          about: { servers: [5], cells: [logCells([5], 1)] },
          holds: (at) =>
            at.flights('RequestVote', { from: 5 }).length === 4 &&
            at
              .flights('RequestVote', { from: 5 })
              .every(({ packet }) => packet.type === 'RequestVote' && packet.lastLogIndex === 1),
          point: (at) => ({ type: 'message', key: at.flights('RequestVote')[0].key }),
        }),
        defineCue('refuse', cueOnRule('refuseStaleLog'), '§5.4.1', {
          facts: (at) => ({
            candidate: serversCaptionValue(5),
            own: last(at, at.transition.server ?? 1),
            theirs: last(at, 5),
            both: lastTerm(at, 5),
          }),
          about: { servers: [4, 5], cells: [logCells([4], 3), logCells([5], 1)] },
          holds: (at) => at.log(at.transition.server ?? 1).length === 3 && at.log(5).length === 1,
          point: (at) => ({ type: 'server', id: at.transition.server ?? 1 }),
        }),
        defineCue(
          'alone',
          cueOnCondition(({ hosts }) => hosts[4].server.votesRefused.length === 3),
          '§5.4.1',
          {
            facts: (at) => ({
              candidate: serversCaptionValue(5),
              votes: countCaptionValue(at.server(5).votesGranted.length),
            }),
            about: { servers: [5] },
            holds: (at) => at.server(5).votesGranted.length === 1 && at.leaders.length === 0,
            point: serverHighlightTarget(5),
          },
        ),
        defineCue('other', cueOnElectionStart(3), '§5.4.1', {
          part: 'elected',
          facts: (at) => ({ last: last(at, 3) }),
          about: { servers: [3], cells: [logCells([3], 3)] },
          holds: (at) => at.server(3).currentTerm === 3 && at.log(3).length === 3,
          point: serverHighlightTarget(3),
        }),
        defineCue('even', cueOnRule('grantVote', 5), '§5.4.1', {
          facts: () => ({ candidate: serversCaptionValue(3) }),
          about: { servers: [5, 3], cells: [logCells([3], 3), logCells([5], 1)] },
          holds: (at) => at.server(5).votedFor === 3 && at.log(3).length > at.log(5).length,
          point: serverHighlightTarget(5),
        }),
        defineCue('wins', cueOnElected(3), '§5.4.1, §5.4.3', {
          facts: () => ({ index: numberCaptionValue(3) }),
          about: { servers: [3], cells: [logCells([1, 2, 3, 4], 3)] },
          holds: (at) => at.leaders.join() === '3' && at.log(3).length >= 3,
          point: serverHighlightTarget(3),
        }),
        defineCue('filled', cueOnEntryAppended(3, 5), '§5.3', {
          about: { servers: [3, 5], cells: [logCells([3, 5], 2, 4)] },
          holds: (at) => at.log(5).join() === at.log(3).join(),
          point: serverHighlightTarget(5),
        }),
      ],
    },
    {
      scenario: figure7Scenario,
      cues: [
        defineCue('compare', cueOnSend('RequestVote', 1), '§5.4.1, Figure 7', {
          part: 'compare',
          pause: ms(5),
          facts: (at) => ({ candidate: serversCaptionValue(1), last: last(at, 1), lastTerm: lastTerm(at, 1) }),
          about: { servers: [1], cells: [logCells([1], 10)], allLogs: true },
          holds: (at) => at.flights('RequestVote').length === 6 && at.log(1).length === 10,
        }),
        defineCue('longer', cueOnRule('refuseStaleLog', 4), '§5.4.1', {
          facts: (at) => ({ lastTerm: lastTerm(at, 4), own: last(at, 4), theirs: last(at, 1) }),
          about: { servers: [4], cells: [logCells([1], 10), logCells([4], 11)] },
          holds: (at) => at.log(4).at(-1) === at.log(1).at(-1) && at.log(4).length > at.log(1).length,
          point: serverHighlightTarget(4),
        }),
        defineCue('newer', cueOnRule('refuseStaleLog', 5), '§5.4.1', {
          facts: (at) => ({ candidate: serversCaptionValue(1), own: lastTerm(at, 5), theirs: lastTerm(at, 1) }),
          about: { servers: [5, 1], cells: [logCells([1], 10), logCells([5], 12)] },
          holds: (at) => (at.log(5).at(-1) ?? 0) > (at.log(1).at(-1) ?? 0),
          point: serverHighlightTarget(5),
        }),
        defineCue('older', cueOnRule('grantVote', 7), '§5.4.1', {
          facts: (at) => ({
            own: last(at, 7),
            ownTerm: lastTerm(at, 7),
            theirs: last(at, 1),
            theirTerm: lastTerm(at, 1),
          }),
          about: { servers: [7], cells: [logCells([1], 10), logCells([7], 11)] },
          holds: (at) => at.log(7).length > at.log(1).length && at.server(7).votedFor === 1,
          point: serverHighlightTarget(7),
        }),
        defineCue('result', cueOnReceive('RequestVoteResponse', 1, 6), '§5.4.1', {
          facts: (at) => ({ votes: countCaptionValue(at.server(1).votesGranted.length) }),
          about: { servers: [1] },
          holds: (at) => at.leaders.join() === '1' && at.server(1).votesGranted.length === 4,
          point: serverHighlightTarget(1),
        }),
      ],
    },
  ],
};
