import { MILLISECOND } from '../../../engine/sim';
import { replicationScenario } from '../../scenarios';
import { toRecordedActions } from '../../scenarios/scenario-builders';
import { act, fact, ms, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells, serverHighlightTarget } from '../step-builders';

/** Servers that the leader knows to store the entry, including itself. */
const known = (at: ClusterAtStep, index: number) => at.ids.filter((id) => at.server(1).matchIndex[id] >= index);
const commit = (at: ClusterAtStep, id: number) => at.server(id).commitIndex;

/** Continues the same run with a command whose result depends on the state. */
const { run } = replicationScenario;
const countingRun = { ...run, actions: [...run.actions, ...toRecordedActions([460, act.increment('x')])] };

export const chapter: Chapter = {
  id: 'log-replication',
  showsAll: true,
  logs: true,
  client: true,
  acts: [
    {
      scenario: replicationScenario,
      steps: [
        defineStep('quiet', on.action('clientRequest'), '§5.3', {
          part: 'ask',
          pause: ms(-8),
          about: { servers: [1], cells: [logCells([1, 2, 3, 4, 5], 1)] },
          holds: (at) => at.leaders.join() === '1' && at.ids.every((id) => at.log(id).join() === '1'),
        }),
        defineStep('asks', on.action('clientRequest'), '§5.3, §8', {
          pause: 'midway',
          facts: (at) => ({
            command: fact.text('x←1'),
            target: fact.servers(at.client.pending[0].target),
          }),
          about: { servers: [5], client: true },
          holds: (at) => at.client.pending.length === 1 && at.server(at.client.pending[0].target).role === 'follower',
          point: (at) => ({ type: 'server', id: at.client.pending[0].target }),
        }),
        defineStep('redirect', on.receive('ClientRequest', 5), '§8', {
          pause: 'midway',
          facts: () => ({ target: fact.servers(5) }),
          about: { servers: [5, 1], client: true },
          holds: (at) => at.server(5).leader === 1 && at.ids.every((id) => at.log(id).length === 1),
          point: serverHighlightTarget(5),
        }),
        defineStep('append', on.append(2, 1), '§5.3', {
          part: 'copy',
          about: { servers: [1], cells: [logCells([1], 2)] },
          holds: (at) =>
            at.log(1).length === 2 && [2, 3, 4, 5].every((id) => at.log(id).length === 1) && commit(at, 1) === 1,
          point: serverHighlightTarget(1),
        }),
        defineStep('send', on.send('AppendEntries', 1), '§5.3', {
          pause: 'midway',
          facts: (at) => ({ count: fact.count(at.entryFlights().length) }),
          about: { servers: [1], cells: [logCells([1], 1, 2)] },
          holds: (at) => at.entryFlights().length === 4,
          point: (at) => ({ type: 'message', key: at.entryFlights()[0].key }),
        }),
        defineStep('check', on.append(2, 2), '§5.3', {
          about: { servers: [2], cells: [logCells([2], 1, 2)], disk: true },
          holds: (at) => at.log(2).length === 2 && at.host(2).durable.log.index === 1,
          point: serverHighlightTarget(2),
        }),
        defineStep('disk', on.send('AppendEntriesResponse', 2), 'Figure 2, State; §5.3', {
          pause: ms(2),
          about: { servers: [2], cells: [logCells([2], 2)], disk: true },
          holds: (at) => at.host(2).durable.log.index === 2 && at.transition.kind === 'diskWrite',
          point: (at) => ({
            type: 'message',
            key: at.transition.events.find((event) => event.type === 'send')?.flight.key ?? 0,
          }),
        }),
        defineStep(
          'stored',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.log.index >= 2)),
          '§5.3',
          {
            about: { messages: true, servers: [1], cells: [logCells([1, 2, 3, 4, 5], 2)] },
            holds: (at) => known(at, 2).join() === '1' && commit(at, 1) === 1,
            point: serverHighlightTarget(1),
          },
        ),
        defineStep('first-yes', on.rule('advanceMatch', 1), '§5.3', {
          part: 'commit',
          facts: (at) => ({
            other: fact.servers(at.transition.flight?.packet.from ?? 0),
            copies: fact.count(known(at, 2).length),
          }),
          about: { servers: [2, 1], cells: [logCells([1, 2], 2)] },
          holds: (at) => known(at, 2).length === 2 && commit(at, 1) === 1,
          point: serverHighlightTarget(1),
        }),
        defineStep('commit', on.commit(2, 1), '§5.3', {
          facts: (at) => ({
            other: fact.servers(at.transition.flight?.packet.from ?? 0),
            copies: fact.count(known(at, 2).length),
          }),
          about: { servers: [4, 1], cells: [logCells([1, 2, 4], 2)], commitIndex: true },
          holds: (at) => known(at, 2).length === at.majority && commit(at, 1) === 2 && at.value(1, 'x') === '1',
          point: serverHighlightTarget(1),
        }),
        defineStep('answer', on.clientResponse(), '§5.3', {
          facts: (at) => ({ value: fact.text(at.value(1, 'x') ?? '') }),
          about: { cells: [logCells([1, 2, 3, 4, 5], 2)], client: true, commitIndex: true },
          holds: (at) => at.client.pending.length === 0 && [2, 3, 4, 5].every((id) => commit(at, id) === 1),
        }),
        defineStep('tell', on.allOf(on.send('AppendEntries', 1), on.rule('heartbeat')), '§5.3', {
          part: 'follow',
          pause: 'midway',
          about: { servers: [1], cells: [logCells([1], 2)], heartbeats: true, commitIndex: true },
          holds: (at) =>
            at
              .flights('AppendEntries', { from: 1 })
              .every(({ packet }) => packet.type === 'AppendEntries' && packet.leaderCommit === commit(at, 1)) &&
            [2, 3, 4, 5].every((id) => commit(at, id) === 1),
          point: (at) => ({ type: 'message', key: at.flights('AppendEntries')[0].key }),
        }),
        defineStep('learn', on.commit(2), '§5.3', {
          facts: (at) => ({ index: fact.number(commit(at, at.transition.server ?? 0)) }),
          about: { servers: [3], cells: [logCells([3], 2)], heartbeats: true, commitIndex: true },
          holds: (at) => at.value(at.transition.server ?? 0, 'x') === '1' && at.transition.server !== 1,
          point: (at) => ({ type: 'server', id: at.transition.server ?? 0 }),
        }),
        defineStep(
          'same',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.commitIndex >= 2)),
          '§5.3',
          {
            facts: (at) => ({ value: fact.text(at.value(2, 'x') ?? '') }),
            about: { cells: [logCells([1, 2, 3, 4, 5], 2)], heartbeats: true, commitIndex: true },
            holds: (at) => at.ids.every((id) => at.value(id, 'x') === '1' && at.log(id).join() === '1,1'),
          },
        ),
        defineStep('direct', on.action('clientRequest'), '§5.3, §8', {
          part: 'round',
          pause: 'midway',
          facts: () => ({ command: fact.text('y←4') }),
          about: { servers: [1], client: true },
          holds: (at) => at.client.pending[0]?.target === 1 && at.client.pending[0].attempts === 1,
        }),
        defineStep('round', on.clientResponse(), '§5.3', {
          facts: (at) => {
            const last = at.client.recent.at(-1);
            return {
              took: fact.number(Math.round(((last?.finishedAt ?? 0) - (last?.invokedAt ?? 0)) / MILLISECOND)),
            };
          },
          about: {
            servers: [1],
            cells: [logCells([1, 2, 3, 4, 5], 3)],
            client: true,
            commitIndex: true,
            heartbeats: true,
          },
          holds: (at) => at.value(1, 'y') === '4' && commit(at, 1) === 3,
        }),
        defineStep(
          'agree',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.commitIndex >= 3)),
          '§5.3',
          {
            about: { heartbeats: true, commitIndex: true },
            holds: (at) => at.ids.every((id) => at.value(id, 'x') === '1' && at.value(id, 'y') === '4'),
          },
        ),
        defineStep(
          'pulse',
          on.condition(({ time, flights }) => time > ms(430) && flights.every(({ packet }) => packet.from !== 1)),
          '§5.2',
          {
            pause: ms(2),
            about: { messages: true, servers: [1], heartbeats: true, timers: true },
            holds: (at) => at.flights('AppendEntriesResponse').length > 0 && at.leaders.join() === '1',
          },
        ),
      ],
    },
    {
      scenario: { id: null, run: countingRun, from: ms(450), until: ms(700) },
      steps: [
        defineStep('count', on.action('clientRequest'), '§2', {
          part: 'order',
          pause: 'midway',
          facts: () => ({ command: fact.text('x++') }),
          about: { servers: [1], client: true },
          holds: (at) => at.value(1, 'x') === '1' && at.client.pending[0]?.target === 1,
        }),
        defineStep(
          'counted',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.commitIndex >= 4)),
          '§2',
          {
            facts: (at) => ({ value: fact.text(at.value(1, 'x') ?? '') }),
            about: { commitIndex: true, heartbeats: true },
            holds: (at) => at.ids.every((id) => at.value(id, 'x') === '2'),
          },
        ),
      ],
    },
  ],
};
