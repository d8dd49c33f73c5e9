import { figure8CommitScenario, figure8Scenario, figure8UnsafeScenario } from '../../scenarios';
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
  cueOnCommit,
  cueOnCondition,
  cueOnElected,
  cueOnEntryAppended,
  cueOnRule,
  defineCue,
  logCells,
  serverHighlightTarget,
} from '../cue-matchers';

const copies = (at: ClusterAtCue, term: number) => countCaptionValue(at.holders(2, term).length);
const commit = (at: ClusterAtCue, id: number) => at.server(id).commitIndex;

export const chapter: Chapter = {
  id: 'earlier-terms',
  logs: true,
  client: false,
  stage: 'logs',
  acts: [
    {
      scenario: figure8Scenario,
      cues: [
        defineCue('a', cueOnEntryAppended(2, 2), '§5.4.2, Figure 8', {
          part: 'a',
          facts: (at) => ({ holders: serversCaptionValue(...at.holders(2, 2)), entry: numberCaptionValue(2) }),
          about: { servers: [1, 2], cells: [logCells([1, 2], 2)] },
          holds: (at) => at.holders(2, 2).join() === '1,2' && at.leaders.join() === '1' && at.term === 2,
          point: serverHighlightTarget(1),
        }),
        defineCue('a-crash', cueOnAction('crash', 1), '§5.4.2, Figure 8', {
          facts: () => ({ dead: serversCaptionValue(1), holder: serversCaptionValue(2) }),
          about: { servers: [1, 2], cells: [logCells([2], 2)] },
          holds: (at) => at.crashed.join() === '1' && at.holders(2, 2).join() === '1,2',
          point: serverHighlightTarget(1),
        }),
        defineCue('b', cueOnElected(5), '§5.4.2, Figure 8', {
          part: 'b',
          facts: (at) => ({ voters: serversCaptionValue(...at.server(5).votesGranted.filter((id) => id !== 5)) }),
          about: { servers: [5, 3, 4], cells: [logCells([3, 4, 5], 1)] },
          holds: (at) => [3, 4, 5].every((id) => at.log(id).length === 1) && at.server(5).currentTerm === 3,
          point: serverHighlightTarget(5),
        }),
        defineCue('b-entry', cueOnEntryAppended(2, 5), '§5.4.2, Figure 8', {
          facts: (at) => ({ entry: numberCaptionValue(2), other: numberCaptionValue(at.log(1)[1]) }),
          about: { servers: [5], cells: [logCells([1, 2, 5], 2)] },
          holds: (at) => at.log(5)[1] === 3 && at.log(1)[1] === 2 && at.log(2)[1] === 2,
          point: serverHighlightTarget(5),
        }),
        defineCue('b-crash', cueOnAction('crash', 5), '§5.4.2, Figure 8', {
          facts: () => ({ dead: serversCaptionValue(5) }),
          about: { servers: [5], cells: [logCells([5], 2)] },
          holds: (at) => at.holders(2, 3).join() === '5' && at.crashed.join() === '1,5',
          point: serverHighlightTarget(5),
        }),
        defineCue('c', cueOnElected(1), '§5.4.2, Figure 8', {
          part: 'c',
          facts: () => ({ entry: numberCaptionValue(2), old: numberCaptionValue(2) }),
          about: { servers: [1], cells: [logCells([1], 2)] },
          holds: (at) => at.server(1).currentTerm === 4 && at.log(1)[1] === 2,
          point: serverHighlightTarget(1),
        }),
        defineCue('c-copy', cueOnEntryAppended(2, 3), '§5.4.2, Figure 8', {
          facts: (at) => ({ entry: numberCaptionValue(2), copies: copies(at, 2) }),
          about: { servers: [3], cells: [logCells([1, 2, 3], 2)] },
          holds: (at) => at.holders(2, 2).join() === '1,2,3' && at.majority === 3,
          point: serverHighlightTarget(3),
        }),
        defineCue('c-held', cueOnRule('holdBackOldTerm', 1), '§5.4.2', {
          facts: (at) => ({
            copies: countCaptionValue(at.server(1).matchIndex.filter((index) => index >= 2).length),
            old: numberCaptionValue(2),
          }),
          about: { servers: [1], cells: [logCells([1, 2, 3], 2)] },
          holds: (at) => commit(at, 1) === 0 && at.server(1).currentTerm === 4,
          point: serverHighlightTarget(1),
        }),
        defineCue('c-own', cueOnEntryAppended(3, 1), '§5.4.2, Figure 8', {
          facts: () => ({ entry: numberCaptionValue(3) }),
          about: { servers: [1], cells: [logCells([1], 3)] },
          holds: (at) => at.log(1).join() === '1,2,4' && at.ids.every((id) => id === 1 || at.isPartitioned(1, id)),
          point: serverHighlightTarget(1),
        }),
        defineCue('d-crash', cueOnAction('crash', 1), '§5.4.2, Figure 8', {
          facts: () => ({
            dead: serversCaptionValue(1),
            entry: numberCaptionValue(2),
            holders: serversCaptionValue(2, 3),
          }),
          about: { servers: [1, 2, 3], cells: [logCells([1, 2, 3], 2)], disk: true },
          holds: (at) => at.holders(2, 2).join() === '1,2,3' && at.holders(3, 4).join() === '1',
          point: serverHighlightTarget(1),
        }),
        defineCue('d', cueOnElected(5), '§5.4.1, §5.4.2', {
          part: 'd',
          facts: (at) => ({
            voters: serversCaptionValue(...at.server(5).votesGranted.filter((id) => id !== 5)),
            own: numberCaptionValue(at.log(5)[1]),
            theirs: numberCaptionValue(at.log(3)[1]),
          }),
          about: { servers: [5, 2, 3], cells: [logCells([2, 3, 5], 2)] },
          holds: (at) => at.server(5).currentTerm === 5 && at.log(5)[1] === 3 && at.log(3)[1] === 2,
          point: serverHighlightTarget(5),
        }),
        defineCue('d-gone', cueOnRule('truncateConflict', 2), '§5.3, Figure 8', {
          facts: () => ({ entry: numberCaptionValue(2), old: numberCaptionValue(2), fresh: numberCaptionValue(3) }),
          about: { servers: [2, 5], cells: [logCells([2, 5], 2)] },
          holds: (at) => at.log(2).join() === '1,3' && at.transition.before?.log.term === 2,
          point: serverHighlightTarget(2),
        }),
        defineCue('d-all', cueOnRule('truncateConflict', 3), '§5.4.2, Figure 8', {
          about: { servers: [3], cells: [logCells([3, 5], 2)] },
          holds: (at) => at.holders(2, 2).join() === '1' && at.ids.every((id) => commit(at, id) === 0),
          point: serverHighlightTarget(3),
        }),
      ],
    },
    {
      scenario: figure8CommitScenario,
      cues: [
        defineCue('again', cueOnEntryAppended(2, 3), '§5.4.2, Figure 8', {
          part: 'committed',
          facts: (at) => ({
            entry: numberCaptionValue(2),
            old: numberCaptionValue(2),
            holders: serversCaptionValue(...at.holders(2, 2)),
          }),
          about: { servers: [1, 2, 3], cells: [logCells([1, 2, 3], 2)] },
          holds: (at) => at.holders(2, 2).join() === '1,2,3' && commit(at, 1) === 0,
          point: serverHighlightTarget(3),
        }),
        defineCue('e-own', cueOnEntryAppended(3, 3), '§5.4.2, Figure 8', {
          facts: (at) => ({ entry: numberCaptionValue(3), holders: serversCaptionValue(...at.holders(3, 4)) }),
          about: { servers: [1, 2, 3], cells: [logCells([1, 2, 3], 3)] },
          holds: (at) => at.holders(3, 4).join() === '1,2,3' && commit(at, 1) === 0,
          point: serverHighlightTarget(3),
        }),
        defineCue('e', cueOnCommit(3, 1), '§5.4.2, Figure 8', {
          facts: () => ({ own: numberCaptionValue(3), old: numberCaptionValue(2) }),
          about: { cells: [logCells([1, 2, 3], 2, 3)] },
          holds: (at) => commit(at, 1) === 3 && at.log(1).join() === '1,2,4',
          point: serverHighlightTarget(1),
        }),
        defineCue('e-refuse', cueOnRule('refuseStaleLog', 2), '§5.4.1, §5.4.2', {
          facts: (at) => ({
            candidate: serversCaptionValue(5),
            own: numberCaptionValue(at.log(2).at(-1) ?? 0),
            theirs: numberCaptionValue(at.log(5).at(-1) ?? 0),
            dead: serversCaptionValue(1),
          }),
          about: { servers: [1, 5, 2], cells: [logCells([2], 3), logCells([5], 2)] },
          holds: (at) => at.log(2).at(-1) === 4 && at.log(5).at(-1) === 3 && at.crashed.join() === '1',
          point: serverHighlightTarget(2),
        }),
        defineCue(
          'e-safe',
          cueOnCondition(
            ({ hosts }) => hosts[4].server.votesGranted.length === 2 && hosts[4].server.votesRefused.length === 2,
          ),
          '§5.4.3',
          {
            facts: (at) => ({
              candidate: serversCaptionValue(5),
              votes: countCaptionValue(at.server(5).votesGranted.length),
              entry: numberCaptionValue(2),
            }),
            about: { servers: [5], cells: [logCells([1, 2, 3], 2)] },
            holds: (at) => at.server(5).votesGranted.length < at.majority && at.leaders.length === 0,
            point: serverHighlightTarget(5),
          },
        ),
      ],
    },
    {
      scenario: figure8UnsafeScenario,
      cues: [
        defineCue('off', cueOnEntryAppended(2, 3), '§5.4.2', {
          part: 'unsafe',
          facts: () => ({ entry: numberCaptionValue(2), holders: serversCaptionValue(1, 2, 3) }),
          about: { servers: [1, 2, 3], cells: [logCells([1, 2, 3], 2)] },
          holds: (at) => at.server(1).options.off.join() === 'commitOldTerm' && at.holders(2, 2).join() === '1,2,3',
          point: serverHighlightTarget(3),
        }),
        defineCue('off-commit', cueOnCommit(2, 1), '§5.4.2', {
          facts: (at) => ({
            entry: numberCaptionValue(2),
            copies: countCaptionValue(at.server(1).matchIndex.filter((index) => index >= 2).length),
            value: textCaptionValue(at.value(1, 'x') ?? ''),
          }),
          about: { servers: [1], cells: [logCells([1, 2, 3], 2)] },
          holds: (at) => commit(at, 1) === 2 && at.value(1, 'x') === '2' && at.server(1).options.off.length === 1,
          point: serverHighlightTarget(1),
        }),
        defineCue('off-gone', cueOnRule('truncateConflict', 3), '§5.4.2', {
          facts: () => ({ entry: numberCaptionValue(2), dead: serversCaptionValue(1) }),
          about: { servers: [1, 5, 3], cells: [logCells([1, 3], 2)] },
          holds: (at) => at.log(3).join() === '1,3' && at.crashed.join() === '1',
          point: serverHighlightTarget(3),
        }),
        defineCue('off-broken', cueOnCommit(2, 5), '§5.4.3, Figure 3', {
          tryAt: 'c',
          facts: (at) => ({
            entry: numberCaptionValue(2),
            value: textCaptionValue(at.value(5, 'x') ?? ''),
            before: textCaptionValue('2'),
            old: serversCaptionValue(1),
          }),
          about: { servers: [5, 1], cells: [logCells([1, 5], 2)] },
          holds: (at) => at.value(5, 'x') === '3' && commit(at, 5) === 2,
          point: serverHighlightTarget(5),
        }),
      ],
    },
  ],
};
