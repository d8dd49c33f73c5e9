import { writesDuringPartitionScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells, serverHighlightTarget } from '../step-builders';

const pending = (at: ClusterAtStep, client: number) => at.cluster.clients[client - 1].pending;

export const chapter: Chapter = {
  id: 'partition',
  showsAll: true,
  logs: true,
  client: true,
  acts: [
    {
      scenario: writesDuringPartitionScenario,
      steps: [
        defineStep('cut', on.action('partition'), '§5.2', {
          part: 'cut',
          facts: () => ({ few: fact.servers(1, 2), many: fact.servers(3, 4, 5) }),
          about: { servers: [1, 2, 3, 4, 5] },
          holds: (at) =>
            at.leaders.join() === '1' && at.isPartitioned(1, 3) && at.isPartitioned(2, 5) && !at.isPartitioned(1, 2),
        }),
        defineStep('asks', on.action('clientRequest'), '§8', {
          pause: 'midway',
          facts: () => ({ command: fact.text('x←7'), client: fact.number(1) }),
          about: { servers: [1], client: true },
          holds: (at) => pending(at, 1)[0]?.target === 1 && at.leaders.join() === '1',
        }),
        defineStep('few', on.append(3, 2), '§5.3', {
          facts: (at) => ({ copies: fact.count(at.holders(3, 1).length) }),
          about: { servers: [1, 2], client: true, timers: true, claim: { type: 'copies', server: 1, index: 3 } },
          holds: (at) => at.holders(3, 1).join() === '1,2' && at.server(1).commitIndex === 2,
          point: serverHighlightTarget(2),
        }),
        defineStep('stands', on.electionStart(4), '§5.2', {
          part: 'leaders',
          facts: () => ({ old: fact.servers(1) }),
          about: { servers: [4, 1], timers: true },
          holds: (at) => at.server(4).currentTerm === 2 && at.server(1).role === 'leader',
          point: serverHighlightTarget(4),
        }),
        defineStep('two', on.elected(4), '§5.2', {
          facts: (at) => ({
            old: fact.servers(1),
            oldTerm: fact.number(at.server(1).currentTerm),
            votes: fact.count(at.server(4).votesGranted.length),
          }),
          about: { servers: [4, 1] },
          holds: (at) => at.leaders.join() === '4,1' && at.server(4).votesGranted.length === 3,
          point: serverHighlightTarget(4),
        }),
        defineStep('asks-too', on.action('clientRequest'), '§8', {
          pause: 'midway',
          facts: () => ({ command: fact.text('x←9'), client: fact.number(2) }),
          about: { servers: [4], client: true },
          holds: (at) => pending(at, 2)[0]?.target === 4 && pending(at, 1).length === 1,
        }),
        defineStep('many', on.commit(4, 4), '§5.3', {
          facts: (at) => ({
            command: fact.text('x←9'),
            copies: fact.count(at.ids.filter((id) => at.server(4).matchIndex[id] >= 4).length),
          }),
          about: { servers: [4], cells: [logCells([3, 4, 5], 4)] },
          holds: (at) => at.value(4, 'x') === '9' && at.server(4).matchIndex.filter((index) => index >= 4).length === 3,
          point: serverHighlightTarget(4),
        }),
        defineStep('told', on.clientResponse(), '§8', {
          facts: () => ({ told: fact.number(2), waiting: fact.number(1), old: fact.servers(1) }),
          about: { servers: [1, 4], client: true },
          holds: (at) => pending(at, 2).length === 0 && pending(at, 1).length === 1 && at.server(1).role === 'leader',
        }),
        defineStep('heal', on.action('heal'), '§5.1', {
          part: 'heal',
          facts: (at) => ({ old: fact.servers(1), oldTerm: fact.number(at.server(1).currentTerm) }),
          about: { servers: [1] },
          holds: (at) => !at.isPartitioned(1, 3) && at.leaders.join() === '4,1',
        }),
        defineStep('refuse', on.rule('refuseOlderTerm'), '§5.1', {
          facts: (at) => ({ old: fact.servers(1), oldTerm: fact.number(at.server(1).currentTerm) }),
          about: { servers: [4, 1] },
          holds: (at) => at.server(1).currentTerm === 1 && at.server(1).role === 'leader',
          point: (at) => ({ type: 'server', id: at.transition.server ?? 3 }),
        }),
        defineStep('down', on.rule('leaderStepsDown', 1), '§5.1', {
          about: { servers: [4, 1] },
          holds: (at) => at.server(1).role === 'follower' && at.leaders.join() === '4',
          point: serverHighlightTarget(1),
        }),
        defineStep(
          'gone',
          on.condition(({ hosts }) => [0, 1].every((i) => hosts[i].server.log.index === 4)),
          '§5.3',
          {
            facts: () => ({
              few: fact.servers(1, 2),
              command: fact.text('x←7'),
              entry: fact.number(3),
            }),
            about: { servers: [1, 2, 4], cells: [logCells([1, 2, 4], 3)] },
            holds: (at) => at.ids.every((id) => at.log(id).join() === at.log(4).join()) && at.log(1)[2] === 2,
          },
        ),
        defineStep('retry', on.receive('ClientRequest', 1), '§8', {
          part: 'again',
          facts: () => ({
            command: fact.text('x←7'),
            client: fact.number(1),
            old: fact.servers(1),
          }),
          about: { servers: [1, 4], client: true },
          holds: (at) => pending(at, 1)[0]?.attempts > 1 && at.server(1).leader === 4,
          point: serverHighlightTarget(1),
        }),
        defineStep('end', on.clientResponse(), '§8', {
          facts: (at) => ({
            command: fact.text('x←7'),
            index: fact.number(at.cluster.clients[0].recent.at(-1)?.index ?? 0),
            client: fact.number(1),
          }),
          about: { client: true },
          holds: (at) => at.value(4, 'x') === '7' && at.cluster.clients.every((client) => client.pending.length === 0),
        }),
        defineStep(
          'agree',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.commitIndex >= 5)),
          '§5.3',
          {
            facts: (at) => ({
              first: fact.text('x←9'),
              command: fact.text('x←7'),
              value: fact.text(at.value(1, 'x') ?? ''),
            }),
            about: { cells: [logCells([1, 2, 3, 4, 5], 4, 5)], heartbeats: true, commitIndex: true },
            holds: (at) => at.ids.every((id) => at.value(id, 'x') === '7'),
          },
        ),
      ],
    },
  ],
};
