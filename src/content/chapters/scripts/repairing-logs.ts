import { figure7Scenario } from '../../scenarios';
import { fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells, serverHighlightTarget } from '../step-builders';

const isLeaders = (at: ClusterAtStep, id: number) => at.log(id).join() === at.log(1).join();
const probe = (at: ClusterAtStep) => {
  const packet = at.flights('AppendEntries')[0]?.packet;
  return packet?.type === 'AppendEntries' ? packet : null;
};

export const chapter: Chapter = {
  id: 'repairing-logs',
  logs: true,
  client: false,
  stage: 'next',
  acts: [
    {
      scenario: figure7Scenario,
      hidesCommands: true,
      steps: [
        defineStep('logs', on.start, '§5.3, Figure 7', {
          part: 'diverged',
          without: ['tallies'],
          facts: () => ({
            first: fact.servers(1),
            short: fact.servers(2, 3),
            long: fact.servers(4, 5),
            other: fact.servers(6, 7),
          }),
          about: { servers: [1, 2, 3, 4, 5, 6, 7] },
          holds: (at) =>
            [2, 3].every((id) => at.log(1).join().startsWith(at.log(id).join()) && at.log(id).length < 10) &&
            [4, 5].every((id) => at.log(id).join().startsWith(at.log(1).join()) && at.log(id).length > 10) &&
            [6, 7].every((id) => at.log(id)[5] !== at.log(1)[5]),
        }),
        defineStep('leader', on.elected(1), '§5.3', {
          facts: (at) => ({ next: fact.number(at.server(1).nextIndex[2]) }),
          about: { servers: [1] },
          holds: (at) =>
            at
              .server(1)
              .nextIndex.slice(2)
              .every((index) => index === 11),
          point: serverHighlightTarget(1),
        }),
        defineStep('probe', on.rule('ignoreLateVote', 1), '§5.3', {
          pause: ms(4),
          facts: (at) => ({
            prev: fact.number(probe(at)?.prevLogIndex ?? 0),
            prevTerm: fact.number(probe(at)?.prevLogTerm ?? 0),
          }),
          about: { messages: true, cells: [logCells([1], 10)], heartbeats: true },
          without: ['tallies'],
          holds: (at) => at.flights('AppendEntries').length === 6 && probe(at)?.prevLogIndex === 10,
        }),
        defineStep('refused', on.rule('failConsistencyCheck', 7), '§5.3', {
          facts: (at) => ({
            lacking: fact.servers(2, 3, 6),
            prev: fact.number(10),
            own: fact.number(at.log(7)[9]),
          }),
          about: { servers: [2, 3, 6, 7], cells: [logCells([1, 7], 10)] },
          holds: (at) => [2, 3, 6].every((id) => at.log(id).length < 10) && at.log(7)[9] === 3,
          point: serverHighlightTarget(7),
        }),
        defineStep(
          'agreed',
          on.condition(({ hosts }) => hosts[0].server.matchIndex[5] === 10),
          '§5.3',
          {
            facts: () => ({ both: fact.servers(4, 5), prev: fact.number(10) }),
            about: { servers: [4, 5], cells: [logCells([1, 4, 5], 10)] },
            holds: (at) => [4, 5].every((id) => at.server(1).matchIndex[id] === 10 && at.log(id).length > 10),
            point: serverHighlightTarget(5),
          },
        ),
        defineStep('a', on.append(10, 2), '§5.3', {
          part: 'repair',
          facts: () => ({ entry: fact.number(10) }),
          about: { servers: [2], cells: [logCells([1, 2], 10)] },
          holds: (at) => isLeaders(at, 2) && at.server(1).nextIndex[7] === 10,
          point: serverHighlightTarget(2),
        }),
        defineStep('e', on.rule('truncateConflict', 6), '§5.3', {
          facts: (at) => ({
            conflict: fact.number(6),
            mine: fact.number(4),
            leaders: fact.number(at.log(1)[5]),
          }),
          about: { servers: [6], cells: [logCells([1], 6), logCells([6], 6, 10)] },
          holds: (at) => isLeaders(at, 6) && at.transition.before?.log.term === 4 && at.log(1)[5] === 5,
          point: serverHighlightTarget(6),
        }),
        defineStep('b', on.append(10, 3), '§5.3', {
          facts: (at) => ({
            prev: fact.number(4),
            term: fact.number(at.log(3)[3]),
            count: fact.count(6),
          }),
          about: { servers: [3], cells: [logCells([1], 4), logCells([3], 4, 10)] },
          holds: (at) => isLeaders(at, 3) && at.transition.before?.log.index === 4,
          point: serverHighlightTarget(3),
        }),
        defineStep('f', on.rule('truncateConflict', 7), '§5.3', {
          facts: (at) => ({
            kept: fact.number(3),
            lost: fact.count((at.transition.before?.log.index ?? 0) - 3),
          }),
          about: { servers: [7], cells: [logCells([1, 7], 3)] },
          holds: (at) => isLeaders(at, 7) && at.transition.before?.log.index === 11 && at.log(7)[2] === 1,
          point: serverHighlightTarget(7),
        }),
        defineStep('met', on.receive('AppendEntriesResponse', 1, 7), '§5.3', {
          facts: (at) => ({
            match: fact.number(Math.min(...at.server(1).matchIndex.slice(2))),
            longer: fact.servers(4, 5),
          }),
          about: { servers: [1, 4, 5], cells: [logCells([4], 11), logCells([5], 11, 12)] },
          holds: (at) =>
            at
              .server(1)
              .matchIndex.slice(2)
              .every((index) => index === 10) && at.server(1).commitIndex === 0,
          point: serverHighlightTarget(4),
        }),
        defineStep('own', on.append(11, 1), '§5.3, §5.4.2', {
          part: 'commit',
          facts: () => ({ command: fact.text('x←8'), both: fact.servers(4, 5) }),
          about: { servers: [4, 5], cells: [logCells([1, 4, 5], 11)], client: true },
          holds: (at) => at.log(1).at(-1) === 8 && at.log(4).at(-1) === 6 && at.log(5).at(-1) === 7,
          point: serverHighlightTarget(1),
        }),
        defineStep('d', on.rule('truncateConflict', 5), '§5.3', {
          facts: () => ({
            both: fact.servers(4, 5),
            entry: fact.number(11),
            gone: fact.number(7),
            old: fact.number(6),
          }),
          about: { servers: [4, 5], cells: [logCells([1, 4, 5], 11)] },
          holds: (at) => [4, 5].every((id) => isLeaders(at, id)) && at.transition.before?.log.term === 7,
          point: serverHighlightTarget(5),
        }),
        defineStep('commit', on.commit(11, 1), '§5.3, §5.4.2', {
          tryAt: 'leader',
          about: { servers: [1], cells: [logCells([1, 2, 3, 4, 5, 6, 7], 11)] },
          holds: (at) => at.ids.every((id) => isLeaders(at, id)) && at.server(1).commitIndex === 11,
          point: serverHighlightTarget(1),
        }),
      ],
    },
  ],
};
