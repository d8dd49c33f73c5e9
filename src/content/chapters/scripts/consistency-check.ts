import { laggingFollowerScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells, serverHighlightTarget } from '../step-builders';

const next = (at: ClusterAtStep) => at.server(1).nextIndex[5];
/** The leader's latest AppendEntries request in flight to S5, which names the entry before its new ones. */
const probe = (at: ClusterAtStep) => {
  const packet = at.flights('AppendEntries', { to: 5 }).at(-1)?.packet;
  return packet?.type === 'AppendEntries' ? packet : null;
};
const toS5 = (at: ClusterAtStep) =>
  ({ type: 'message', key: at.flights('AppendEntries', { to: 5 }).at(-1)?.key ?? 0 }) as const;
const refused = (at: ClusterAtStep) => {
  const packet = at.transition.flight?.packet;
  return packet?.type === 'AppendEntries' || packet?.type === 'AppendEntriesResponse' ? packet.prevLogIndex : 0;
};

export const chapter: Chapter = {
  id: 'consistency-check',
  showsAll: true,
  logs: true,
  client: false,
  stage: 'next',
  acts: [
    {
      scenario: laggingFollowerScenario,
      steps: [
        defineStep('crash', on.action('crash', 5), '§5.3', {
          part: 'missing',
          facts: (at) => ({ dead: fact.servers(5), last: fact.number(at.log(5).length) }),
          about: { servers: [5], cells: [logCells([5], 1)], disk: true },
          holds: (at) => at.log(5).length === 1 && at.crashed.join() === '5',
          point: serverHighlightTarget(5),
        }),
        defineStep('without', on.commit(6, 3), '§5.3', {
          facts: () => ({ away: fact.servers(5) }),
          about: { servers: [5], cells: [logCells([1, 2, 3, 4], 6)] },
          holds: (at) => at.log(3).length === 6 && at.log(5).length === 1,
          point: serverHighlightTarget(3),
        }),
        defineStep('leader', on.elected(1), '§5.3', {
          facts: (at) => ({
            next: fact.number(next(at)),
            dead: fact.servers(3),
            away: fact.servers(5),
          }),
          about: { servers: [1, 5, 3], cells: [logCells([1], 7)] },
          holds: (at) =>
            at
              .server(1)
              .nextIndex.slice(2)
              .every((index) => index === 7) && at.crashed.includes(3),
          point: serverHighlightTarget(1),
        }),
        defineStep('restart', on.action('restart', 5), '§5.3', {
          part: 'back',
          facts: (at) => ({ own: fact.number(at.log(5).length) }),
          about: { servers: [5, 1], cells: [logCells([1], 7), logCells([5], 1)] },
          holds: (at) => at.log(5).join() === '1' && at.log(1).length === 7,
          point: serverHighlightTarget(5),
        }),
        defineStep('probe', on.allOf(on.send('AppendEntries', 1, 5), on.rule('heartbeat')), '§5.3', {
          pause: 'midway',
          facts: (at) => ({
            entry: fact.number(probe(at)?.entries[0]?.index ?? 0),
            prev: fact.number(probe(at)?.prevLogIndex ?? 0),
            prevTerm: fact.number(probe(at)?.prevLogTerm ?? 0),
            to: fact.servers(5),
          }),
          about: { servers: [1, 5], cells: [logCells([1], 6, 7)] },
          holds: (at) => probe(at)?.entries[0]?.index === 7 && probe(at)?.prevLogIndex === 6,
          point: toS5,
        }),
        defineStep('refuse', on.rule('failConsistencyCheck', 5), '§5.3', {
          facts: (at) => ({ prev: fact.number(refused(at)) }),
          about: { servers: [5], cells: [logCells([1], 6)] },
          holds: (at) => refused(at) === 6 && at.log(5).length === 1,
          point: serverHighlightTarget(5),
        }),
        defineStep('step', on.rule('stepBack', 1), '§5.3', {
          facts: (at) => ({
            to: fact.servers(5),
            next: fact.number(next(at)),
            was: fact.number(next(at) + 1),
          }),
          about: { servers: [1, 5], cells: [logCells([1], 6)] },
          holds: (at) => next(at) === 6 && probe(at)?.entries.length === 2,
          point: serverHighlightTarget(1),
        }),
        defineStep('again', on.rule('failConsistencyCheck', 5), '§5.3', {
          facts: (at) => ({ prev: fact.number(refused(at)) }),
          about: { servers: [5], cells: [logCells([1], 5)] },
          holds: (at) => refused(at) === 5 && at.log(5).length === 1,
          point: serverHighlightTarget(5),
        }),
        defineStep(
          'down',
          on.allOf(
            on.rule('stepBack', 1),
            on.condition(({ hosts }) => hosts[0].server.nextIndex[5] === 2),
          ),
          '§5.3',
          {
            facts: (at) => ({
              count: fact.count(7 - next(at)),
              prev: fact.number(probe(at)?.prevLogIndex ?? 0),
            }),
            about: { servers: [1, 5], cells: [logCells([1, 5], 1)] },
            holds: (at) => next(at) === 2 && probe(at)?.prevLogIndex === 1,
            point: serverHighlightTarget(1),
          },
        ),
        defineStep('meet', on.append(7, 5), '§5.3', {
          part: 'forward',
          facts: (at) => ({ prev: fact.number(refused(at)), count: fact.count(at.log(5).length - 1) }),
          about: { servers: [5], cells: [logCells([1], 1), logCells([5], 1, 7)] },
          holds: (at) => refused(at) === 1 && at.log(5).join() === at.log(1).join(),
          point: serverHighlightTarget(5),
        }),
        defineStep(
          'match',
          on.condition(({ hosts }) => hosts[0].server.matchIndex[5] === 7),
          '§5.3',
          {
            facts: (at) => ({ to: fact.servers(5), match: fact.number(at.server(1).matchIndex[5]) }),
            about: { servers: [1, 5], cells: [logCells([1, 5], 1, 7)] },
            holds: (at) => at.server(1).matchIndex[5] === 7 && next(at) === 8,
            point: serverHighlightTarget(1),
          },
        ),
        defineStep('matching', on.receive('AppendEntries', 5), '§5.3, Figure 3', {
          tryAt: 'matching',
          holds: (at) => at.log(5).join() === at.log(1).join() && at.server(1).matchIndex[5] === 7,
        }),
      ],
    },
  ],
};
