import { figure8CommitScenario, figure8Scenario, figure8UnsafeScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells, serverHighlightTarget } from '../step-builders';

const copies = (at: ClusterAtStep, term: number) => fact.count(at.holders(2, term).length);
const commit = (at: ClusterAtStep, id: number) => at.server(id).commitIndex;

export const chapter: Chapter = {
  id: 'earlier-terms',
  logs: true,
  client: false,
  acts: [
    {
      scenario: figure8Scenario,
      steps: [
        defineStep('a', on.append(2, 2), '§5.4.2, Figure 8', {
          part: 'a',
          facts: (at) => ({ holders: fact.servers(...at.holders(2, 2)), entry: fact.number(2) }),
          about: { servers: [1, 2], cells: [logCells([1, 2], 2)], claim: { type: 'copies', server: 1, index: 2 } },
          holds: (at) => at.holders(2, 2).join() === '1,2' && at.leaders.join() === '1' && at.term === 2,
          point: serverHighlightTarget(1),
        }),
        defineStep('a-crash', on.action('crash', 1), '§5.4.2, Figure 8', {
          facts: () => ({ dead: fact.servers(1), holder: fact.servers(2) }),
          about: { servers: [1, 2], cells: [logCells([2], 2)] },
          holds: (at) => at.crashed.join() === '1' && at.holders(2, 2).join() === '1,2',
          point: serverHighlightTarget(1),
        }),
        defineStep('b', on.elected(5), '§5.4.2, Figure 8', {
          part: 'b',
          facts: (at) => ({ voters: fact.servers(...at.server(5).votesGranted.filter((id) => id !== 5)) }),
          about: { servers: [5, 3, 4], cells: [logCells([3, 4, 5], 1)] },
          holds: (at) => [3, 4, 5].every((id) => at.log(id).length === 1) && at.server(5).currentTerm === 3,
          point: serverHighlightTarget(5),
        }),
        defineStep('b-entry', on.append(2, 5), '§5.4.2, Figure 8', {
          facts: (at) => ({ entry: fact.number(2), other: fact.number(at.log(1)[1]) }),
          about: { servers: [5], cells: [logCells([1, 2, 5], 2)] },
          holds: (at) => at.log(5)[1] === 3 && at.log(1)[1] === 2 && at.log(2)[1] === 2,
          point: serverHighlightTarget(5),
        }),
        defineStep('b-crash', on.action('crash', 5), '§5.4.2, Figure 8', {
          facts: () => ({ dead: fact.servers(5) }),
          about: { servers: [5], cells: [logCells([5], 2)] },
          holds: (at) => at.holders(2, 3).join() === '5' && at.crashed.join() === '1,5',
          point: serverHighlightTarget(5),
        }),
        defineStep('c', on.elected(1), '§5.4.2, Figure 8', {
          part: 'c',
          facts: () => ({ entry: fact.number(2), old: fact.number(2) }),
          about: { servers: [1], cells: [logCells([1], 2)] },
          holds: (at) => at.server(1).currentTerm === 4 && at.log(1)[1] === 2,
          point: serverHighlightTarget(1),
        }),
        defineStep('c-copy', on.append(2, 3), '§5.4.2, Figure 8', {
          facts: (at) => ({ entry: fact.number(2), copies: copies(at, 2) }),
          about: { servers: [3], cells: [logCells([1, 2, 3], 2)], claim: { type: 'copies', server: 1, index: 2 } },
          holds: (at) => at.holders(2, 2).join() === '1,2,3' && at.majority === 3,
          point: serverHighlightTarget(3),
        }),
        defineStep('c-held', on.rule('holdBackOldTerm', 1), '§5.4.2', {
          facts: (at) => ({
            copies: fact.count(at.server(1).matchIndex.filter((index) => index >= 2).length),
            old: fact.number(2),
          }),
          about: { servers: [1], cells: [logCells([1, 2, 3, 5], 2)] },
          holds: (at) => commit(at, 1) === 0 && at.server(1).currentTerm === 4,
          point: serverHighlightTarget(1),
        }),
        defineStep('c-own', on.append(3, 1), '§5.4.2, Figure 8', {
          facts: () => ({ entry: fact.number(3) }),
          about: { servers: [1], cells: [logCells([1], 3)] },
          holds: (at) => at.log(1).join() === '1,2,4' && at.ids.every((id) => id === 1 || at.isPartitioned(1, id)),
          point: serverHighlightTarget(1),
        }),
        defineStep('d-crash', on.action('crash', 1), '§5.4.2, Figure 8', {
          facts: () => ({
            dead: fact.servers(1),
            entry: fact.number(2),
            holders: fact.servers(2, 3),
          }),
          about: {
            servers: [1, 2, 3],
            cells: [logCells([1, 2, 3], 2)],
            disk: true,
            claim: { type: 'copies', server: 1, index: 2 },
          },
          holds: (at) => at.holders(2, 2).join() === '1,2,3' && at.holders(3, 4).join() === '1',
          point: serverHighlightTarget(1),
        }),
        defineStep('d', on.elected(5), '§5.4.1, §5.4.2', {
          part: 'd',
          facts: (at) => ({
            voters: fact.servers(...at.server(5).votesGranted.filter((id) => id !== 5)),
            own: fact.number(at.log(5)[1]),
            theirs: fact.number(at.log(3)[1]),
          }),
          about: {
            servers: [5, 2, 3],
            cells: [logCells([2, 3, 5], 2)],
            claim: { type: 'lastEntries', server: 5, others: [2, 3] },
          },
          holds: (at) => at.server(5).currentTerm === 5 && at.log(5)[1] === 3 && at.log(3)[1] === 2,
          point: serverHighlightTarget(5),
        }),
        defineStep('d-gone', on.rule('truncateConflict', 2), '§5.3, Figure 8', {
          facts: () => ({ entry: fact.number(2), old: fact.number(2), fresh: fact.number(3) }),
          about: { servers: [2, 5], cells: [logCells([2, 5], 2)] },
          without: ['tallies'],
          holds: (at) => at.log(2).join() === '1,3' && at.transition.before?.log.term === 2,
          point: serverHighlightTarget(2),
        }),
        defineStep('d-all', on.rule('truncateConflict', 3), '§5.4.2, Figure 8', {
          about: { servers: [3], cells: [logCells([3, 5], 2)] },
          without: ['tallies'],
          holds: (at) => at.holders(2, 2).join() === '1' && at.ids.every((id) => commit(at, id) === 0),
          point: serverHighlightTarget(3),
        }),
      ],
    },
    {
      scenario: figure8CommitScenario,
      steps: [
        defineStep('again', on.append(2, 3), '§5.4.2, Figure 8', {
          part: 'committed',
          facts: (at) => ({
            entry: fact.number(2),
            old: fact.number(2),
            holders: fact.servers(...at.holders(2, 2)),
          }),
          about: {
            servers: [1, 2, 3],
            cells: [logCells([1, 2, 3], 2)],
            claim: { type: 'copies', server: 1, index: 2 },
          },
          holds: (at) => at.holders(2, 2).join() === '1,2,3' && commit(at, 1) === 0,
          point: serverHighlightTarget(3),
        }),
        defineStep('e-own', on.append(3, 3), '§5.4.2, Figure 8', {
          facts: (at) => ({ entry: fact.number(3), holders: fact.servers(...at.holders(3, 4)) }),
          about: {
            servers: [1, 2, 3],
            cells: [logCells([1, 2, 3], 3)],
            claim: { type: 'copies', server: 1, index: 3 },
          },
          holds: (at) => at.holders(3, 4).join() === '1,2,3' && commit(at, 1) === 0,
          point: serverHighlightTarget(3),
        }),
        defineStep('e', on.commit(3, 1), '§5.4.2, Figure 8', {
          facts: () => ({ own: fact.number(3), old: fact.number(2) }),
          about: { cells: [logCells([1, 2, 3], 2, 3)] },
          holds: (at) => commit(at, 1) === 3 && at.log(1).join() === '1,2,4',
          point: serverHighlightTarget(1),
        }),
        defineStep('e-refuse', on.rule('refuseStaleLog', 2), '§5.4.1, §5.4.2', {
          facts: (at) => ({
            candidate: fact.servers(5),
            own: fact.number(at.log(2).at(-1) ?? 0),
            theirs: fact.number(at.log(5).at(-1) ?? 0),
            dead: fact.servers(1),
          }),
          about: { servers: [1, 5, 2], cells: [logCells([2], 3), logCells([5], 2)] },
          holds: (at) => at.log(2).at(-1) === 4 && at.log(5).at(-1) === 3 && at.crashed.join() === '1',
          point: serverHighlightTarget(2),
        }),
        defineStep(
          'e-safe',
          on.condition(
            ({ hosts }) => hosts[4].server.votesGranted.length === 2 && hosts[4].server.votesRefused.length === 2,
          ),
          '§5.4.3',
          {
            facts: (at) => ({
              candidate: fact.servers(5),
              votes: fact.count(at.server(5).votesGranted.length),
              entry: fact.number(2),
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
      steps: [
        defineStep('off', on.append(2, 3), '§5.4.2', {
          part: 'unsafe',
          facts: () => ({ entry: fact.number(2), holders: fact.servers(1, 2, 3) }),
          about: {
            servers: [1, 2, 3],
            cells: [logCells([1, 2, 3], 2)],
            claim: { type: 'copies', server: 1, index: 2 },
          },
          holds: (at) => at.server(1).options.off.join() === 'commitOldTerm' && at.holders(2, 2).join() === '1,2,3',
          point: serverHighlightTarget(3),
        }),
        defineStep('off-commit', on.commit(2, 1), '§5.4.2', {
          facts: (at) => ({
            entry: fact.number(2),
            copies: fact.count(at.server(1).matchIndex.filter((index) => index >= 2).length),
            value: fact.text(at.value(1, 'x') ?? ''),
          }),
          about: { servers: [1], cells: [logCells([1, 2, 3], 2)] },
          holds: (at) => commit(at, 1) === 2 && at.value(1, 'x') === '2' && at.server(1).options.off.length === 1,
          point: serverHighlightTarget(1),
        }),
        defineStep('off-gone', on.rule('truncateConflict', 3), '§5.4.2', {
          facts: () => ({ entry: fact.number(2), dead: fact.servers(1) }),
          about: { servers: [1, 5, 3], cells: [logCells([1, 3], 2)] },
          without: ['tallies'],
          holds: (at) => at.log(3).join() === '1,3' && at.crashed.join() === '1',
          point: serverHighlightTarget(3),
        }),
        defineStep('off-broken', on.commit(2, 5), '§5.4.3, Figure 3', {
          tryAt: 'c',
          facts: (at) => ({
            entry: fact.number(2),
            value: fact.text(at.value(5, 'x') ?? ''),
            before: fact.text('2'),
            old: fact.servers(1),
          }),
          about: { servers: [5, 1], cells: [logCells([1, 5], 2)] },
          holds: (at) => at.value(5, 'x') === '3' && commit(at, 5) === 2,
          point: serverHighlightTarget(5),
        }),
      ],
    },
  ],
};
