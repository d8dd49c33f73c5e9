import { figure7Scenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells } from '../step-builders';

const isLeaders = (at: ClusterAtStep, id: number) => at.log(id).join() === at.log(1).join();
const probe = (at: ClusterAtStep) => {
  const packet = at.flights('AppendEntries')[0]?.packet;
  return packet?.type === 'AppendEntries' ? packet : null;
};

export const chapter: Chapter = {
  id: 'repairing-logs',
  basics: 'tour-2/repair',
  // The paper's figure doesn't say which entries are committed.
  without: ['commit'],
  acts: [
    {
      scenario: figure7Scenario,
      hidesCommands: true,
      steps: [
        defineStep('logs', on.start, '§5.3, Figure 7', {
          part: 'diverged',
          facts: () => ({ first: fact.servers(1) }),
          about: { servers: [1] },
          holds: (at) =>
            [2, 3].every((id) => at.log(1).join().startsWith(at.log(id).join()) && at.log(id).length < 10) &&
            [4, 5].every((id) => at.log(id).join().startsWith(at.log(1).join()) && at.log(id).length > 10) &&
            [6, 7].every((id) => at.log(id)[5] !== at.log(1)[5]),
        }),
        defineStep('leader', on.elected(1), '§5.3', {
          aside: true,
          facts: (at) => ({ next: fact.number(at.server(1).nextIndex[2]) }),
          about: { servers: [1] },
          stage: 'next',
          holds: (at) =>
            !at.log(1).includes(at.server(1).currentTerm) &&
            at
              .server(1)
              .nextIndex.slice(2)
              .every((index) => index === 11),
        }),
        defineStep('probe', on.rule('ignoreLateVote', 1), '§5.3', {
          pause: ms(4),
          facts: (at) => ({
            prev: fact.number(probe(at)?.prevLogIndex ?? 0),
            prevTerm: fact.number(probe(at)?.prevLogTerm ?? 0),
          }),
          about: { messages: true, cells: [logCells([1], 10)], heartbeats: true },
          holds: (at) => at.flights('AppendEntries').length === 6 && probe(at)?.prevLogIndex === 10,
        }),
        defineStep('refused', on.rule('failConsistencyCheck', 7), '§5.3', {
          facts: () => ({ count: fact.count(4), prev: fact.number(10) }),
          about: { cells: [logCells([1], 10), logCells([4], 11), logCells([5], 11, 12)] },
          stage: 'rejections',
          holds: (at) => [2, 3, 6].every((id) => at.log(id).length < 10) && at.log(7)[9] === 3,
        }),
        defineStep(
          'agreed',
          on.condition(({ hosts }) => hosts[0].server.matchIndex[5] === 10),
          '§5.3',
          {
            about: { cells: [logCells([4], 11), logCells([5], 11, 12)] },
            holds: (at) => [4, 5].every((id) => at.server(1).matchIndex[id] === 10 && at.log(id).length > 10),
          },
        ),
        defineStep('a', on.append(10, 2), '§5.3', {
          part: 'repair',
          aside: true,
          facts: () => ({ entry: fact.number(10) }),
          about: { servers: [2], cells: [logCells([2], 10)] },
          holds: (at) => isLeaders(at, 2) && at.server(1).nextIndex[7] === 10,
        }),
        defineStep('e', on.rule('truncateConflict', 6), '§5.3', {
          facts: () => ({ conflict: fact.number(6) }),
          about: { servers: [6], cells: [logCells([6], 6, 10)] },
          holds: (at) => isLeaders(at, 6) && at.transition.before?.log.term === 4 && at.log(1)[5] === 5,
        }),
        defineStep('b', on.append(10, 3), '§5.3', {
          facts: () => ({ prev: fact.number(4), count: fact.count(6) }),
          about: { servers: [3], cells: [logCells([3], 5, 10)] },
          holds: (at) => isLeaders(at, 3) && at.transition.before?.log.index === 4,
        }),
        defineStep('f', on.rule('truncateConflict', 7), '§5.3', {
          facts: (at) => ({ kept: fact.number(3), lost: fact.count((at.transition.before?.log.index ?? 0) - 3) }),
          about: { servers: [7], cells: [logCells([7], 4, 10)] },
          holds: (at) => isLeaders(at, 7) && at.transition.before?.log.index === 11 && at.log(7)[2] === 1,
        }),
        defineStep('met', on.receive('AppendEntriesResponse', 1, 7), '§5.3', {
          aside: true,
          facts: (at) => ({
            match: fact.number(Math.min(...at.server(1).matchIndex.slice(2))),
            longer: fact.servers(4, 5),
          }),
          about: { servers: [4, 5], cells: [logCells([4], 11), logCells([5], 11, 12)] },
          holds: (at) =>
            at
              .server(1)
              .matchIndex.slice(2)
              .every((index) => index === 10) && at.server(1).commitIndex === 0,
        }),
        defineStep('own', on.append(11, 1), '§5.3, §5.4.2', {
          part: 'commit',
          facts: () => ({ both: fact.servers(4, 5) }),
          about: { servers: [1, 4, 5], cells: [logCells([1, 4, 5], 11)] },
          holds: (at) => at.log(1).at(-1) === 8 && at.log(4).at(-1) === 6 && at.log(5).at(-1) === 7,
        }),
        defineStep('d', on.rule('truncateConflict', 5), '§5.3', {
          about: { servers: [4, 5], cells: [logCells([4, 5], 11)] },
          holds: (at) => [4, 5].every((id) => isLeaders(at, id)) && at.transition.before?.log.term === 7,
        }),
        defineStep('commit', on.commit(11, 1), '§5.3, §5.4.2', {
          tryAt: 'leader',
          about: { servers: [1], cells: [logCells([1], 11)] },
          shows: ['commit'],
          holds: (at) => at.ids.every((id) => isLeaders(at, id)) && at.server(1).commitIndex === 11,
        }),
      ],
    },
  ],
};
