import { figure8CommitScenario, figure8Scenario, figure8UnsafeScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells } from '../step-builders';

const commit = (at: ClusterAtStep, id: number) => at.server(id).commitIndex;

export const chapter: Chapter = {
  id: 'earlier-terms',
  basics: 'tour-2/on-majority',
  acts: [
    {
      scenario: figure8Scenario,
      hidesCommands: true,
      steps: [
        defineStep('a', on.append(2, 2), '§5.4.2, Figure 8', {
          part: 'a',
          facts: () => ({ entry: fact.number(2) }),
          about: { servers: [1], cells: [logCells([1, 2], 2)] },
          holds: (at) => at.holders(2, 2).join() === '1,2' && at.leaders.join() === '1' && at.term === 2,
        }),
        defineStep('a-crash', on.action('crash', 1), '§5.4.2, Figure 8', {
          aside: true,
          facts: () => ({ dead: fact.servers(1) }),
          about: { servers: [1] },
          holds: (at) => at.crashed.join() === '1' && at.holders(2, 2).join() === '1,2',
        }),
        defineStep('b', on.elected(5), '§5.4.2, Figure 8', {
          part: 'b',
          facts: () => ({ entry: fact.number(2) }),
          about: { servers: [5] },
          shows: ['tallies'],
          holds: (at) => [3, 4, 5].every((id) => at.log(id).length === 1) && at.server(5).currentTerm === 3,
        }),
        defineStep('b-entry', on.append(2, 5), '§5.4.2, Figure 8', {
          facts: () => ({ entry: fact.number(2) }),
          about: { servers: [5], cells: [logCells([5], 2)] },
          holds: (at) => at.log(5)[1] === 3 && at.log(1)[1] === 2 && at.log(2)[1] === 2,
        }),
        defineStep('b-crash', on.action('crash', 5), '§5.4.2, Figure 8', {
          aside: true,
          facts: () => ({ dead: fact.servers(5) }),
          about: { servers: [5] },
          holds: (at) => at.holders(2, 3).join() === '5' && at.crashed.join() === '1,5',
        }),
        defineStep('c', on.elected(1), '§5.4.2, Figure 8', {
          part: 'c',
          facts: () => ({ dead: fact.servers(5), old: fact.number(2), taken: fact.number(3) }),
          about: { servers: [1, 5], cells: [logCells([1], 2)] },
          holds: (at) => at.server(1).currentTerm === 4 && at.log(1)[1] === 2,
        }),
        defineStep('c-copy', on.append(2, 3), '§5.4.2, Figure 8', {
          facts: () => ({ entry: fact.number(2) }),
          about: { servers: [1, 3], cells: [logCells([1, 2, 3], 2)], claim: { type: 'copies', server: 1, index: 2 } },
          holds: (at) => at.holders(2, 2).join() === '1,2,3' && at.majority === 3,
        }),
        defineStep('c-held', on.rule('holdBackOldTerm', 1), '§5.4.2', {
          facts: () => ({ old: fact.number(2) }),
          about: { servers: [1], cells: [logCells([1], 2)] },
          shows: ['tallies'],
          holds: (at) => commit(at, 1) === 0 && at.server(1).currentTerm === 4,
        }),
        defineStep('c-own', on.append(3, 1), '§5.4.2, Figure 8', {
          aside: true,
          about: { servers: [1], cells: [logCells([1], 3)] },
          holds: (at) => at.log(1).join() === '1,2,4' && at.ids.every((id) => id === 1 || at.isPartitioned(1, id)),
        }),
        defineStep('d-crash', on.action('crash', 1), '§5.4.2, Figure 8', {
          facts: () => ({ dead: fact.servers(1), entry: fact.number(2) }),
          about: { servers: [1], cells: [logCells([1, 2, 3], 2)], claim: { type: 'copies', server: 1, index: 2 } },
          holds: (at) => at.holders(2, 2).join() === '1,2,3' && at.holders(3, 4).join() === '1',
        }),
        defineStep('d', on.elected(5), '§5.4.1, §5.4.2', {
          part: 'd',
          facts: () => ({ taken: fact.number(4) }),
          about: { servers: [5], cells: [logCells([2, 3, 5], 2)] },
          holds: (at) => at.server(5).currentTerm === 5 && at.log(5)[1] === 3 && at.log(3)[1] === 2,
        }),
        defineStep('d-gone', on.rule('truncateConflict', 2), '§5.3, Figure 8', {
          aside: true,
          facts: () => ({ old: fact.number(2) }),
          about: { servers: [2] },
          holds: (at) => at.log(2).join() === '1,3' && at.transition.before?.log.term === 2,
        }),
        defineStep('d-all', on.rule('truncateConflict', 3), '§5.4.2, Figure 8', {
          about: { servers: [5], cells: [logCells([2, 3], 2)] },
          holds: (at) => at.holders(2, 2).join() === '1' && at.ids.every((id) => commit(at, id) === 0),
        }),
      ],
    },
    {
      scenario: figure8CommitScenario,
      hidesCommands: true,
      steps: [
        defineStep('again', on.append(2, 3), '§5.4.2, Figure 8', {
          part: 'committed',
          facts: () => ({ entry: fact.number(2) }),
          about: { cells: [logCells([1, 2, 3], 2)], claim: { type: 'copies', server: 1, index: 2 } },
          holds: (at) => at.holders(2, 2).join() === '1,2,3' && commit(at, 1) === 0,
        }),
        defineStep('e-own', on.append(3, 3), '§5.4.2, Figure 8', {
          aside: true,
          about: { servers: [1], cells: [logCells([1, 2, 3], 3)], claim: { type: 'copies', server: 1, index: 3 } },
          holds: (at) => at.holders(3, 4).join() === '1,2,3' && commit(at, 1) === 0,
        }),
        defineStep('e', on.commit(3, 1), '§5.4.2, Figure 8', {
          facts: () => ({ old: fact.number(2) }),
          about: { cells: [logCells([1], 2, 3)] },
          holds: (at) => commit(at, 1) === 3 && at.log(1).join() === '1,2,4',
        }),
        defineStep('e-refuse', on.rule('refuseStaleLog', 2), '§5.4.1, §5.4.2', {
          aside: true,
          facts: () => ({ candidate: fact.servers(5), dead: fact.servers(1) }),
          about: { servers: [1, 5, 2], cells: [logCells([2], 3), logCells([5], 2)] },
          shows: ['verdicts'],
          holds: (at) => at.log(2).at(-1) === 4 && at.log(5).at(-1) === 3 && at.crashed.join() === '1',
        }),
        defineStep(
          'e-safe',
          on.condition(
            ({ hosts }) => hosts[4].server.votesGranted.length === 2 && hosts[4].server.votesRefused.length === 2,
          ),
          '§5.4.3',
          {
            tryAt: 'c',
            facts: () => ({ candidate: fact.servers(5), entry: fact.number(2) }),
            about: { servers: [5], cells: [logCells([1, 2, 3], 2)] },
            shows: ['tallies'],
            holds: (at) => at.server(5).votesGranted.length < at.majority && at.leaders.length === 0,
          },
        ),
      ],
    },
    {
      scenario: figure8UnsafeScenario,
      steps: [
        defineStep('off', on.append(2, 3), '§5.4.2', {
          part: 'unsafe',
          aside: true,
          about: { cells: [logCells([1, 2, 3], 2)], claim: { type: 'copies', server: 1, index: 2 } },
          holds: (at) => at.server(1).options.off.join() === 'commitOldTerm' && at.holders(2, 2).join() === '1,2,3',
        }),
        defineStep('off-commit', on.commit(2, 1), '§5.4.2', {
          aside: true,
          facts: () => ({ entry: fact.number(2) }),
          about: { servers: [1], cells: [logCells([1, 2, 3], 2)] },
          shows: ['tallies'],
          holds: (at) => commit(at, 1) === 2 && at.value(1, 'x') === '2' && at.server(1).options.off.length === 1,
        }),
        defineStep('off-gone', on.rule('truncateConflict', 3), '§5.4.2', {
          aside: true,
          facts: () => ({ entry: fact.number(2) }),
          about: { servers: [5], cells: [logCells([3], 2)] },
          holds: (at) => at.log(3).join() === '1,3' && at.crashed.join() === '1',
        }),
        defineStep('off-broken', on.commit(2, 5), '§5.4.3, Figure 3', {
          aside: true,
          tryAt: 'c',
          facts: () => ({ entry: fact.number(2), old: fact.servers(1) }),
          about: { servers: [5, 1], cells: [logCells([1, 5], 2)] },
          shows: ['verdicts'],
          holds: (at) => at.value(5, 'x') === '3' && commit(at, 5) === 2,
        }),
      ],
    },
  ],
};
