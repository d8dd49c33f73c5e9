import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as ZAB } from '../../../engine/protocols/zab';
import { chapterActRunOfPlan } from '../../protocols/chapter-helpers';
import { CONSTANT_LATENCY_CONFIG } from '../../protocols/scenario-plan';
import { act, fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import { logCells } from '../step-builders';

registerProtocolKit(ZAB);

const PAPER = 'Junqueira et al. (2011)';
const THESIS = 'Medeiros (2012)';
const CLIENTS = { count: 1, interval: 0, timeout: 1_000_000, patience: 30_000_000, isTrick: true };

export const chapter: Chapter = {
  id: 'zab',
  without: ['indexes', 'logs'],
  acts: [
    {
      scenario: chapterActRunOfPlan('zab', {
        config: { clients: CLIENTS },
        steps: [
          { when: on.rule('activate'), after: 80, act: act.crash(4) },
          { when: on.rule('ping'), after: 20, act: act.put('x', '5', { to: 2 }) },
          { when: on.rule('deliver', 2), after: 40, act: act.crash(5) },
          { when: on.rule('leaderSilent'), after: 1, act: act.restart(4) },
        ],
      }),
      steps: [
        {
          id: 'passed-on',
          part: 'write',
          when: on.rule('passOn'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ asked: fact.servers(2), leader: fact.servers(...at.who('leads')) }),
          about: { servers: [2, 5], client: true },
          holds: (at) => at.flights('Request').length === 1,
        },
        {
          id: 'proposed',
          when: on.rule('propose'),
          pause: 9000,
          section: PAPER,
          facts: (at) => ({ leader: fact.servers(...at.who('leads')) }),
          about: { servers: [5] },
          holds: (at) => at.flights('Proposal').length > 0,
        },
        {
          id: 'committed',
          when: on.rule('commit'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ leader: fact.servers(...at.who('leads')) }),
          about: { servers: [5] },
          holds: (at) => at.serversStoring('x=5').length >= 3 && at.flights('Commit').length > 0,
        },
        {
          id: 'crash',
          part: 'elect',
          when: on.action('crash', 5),
          section: PAPER,
          facts: () => ({ missed: fact.servers(4) }),
          about: { servers: [4] },
          stage: 'logs',
          shows: ['logs'],
          without: ['captions'],
          holds: (at) => at.who('crashed').join() === '4,5' && !at.serversStoring('x=5').includes(4),
        },
        {
          id: 'vote',
          when: on.rule('look', 4),
          pause: 9000,
          section: THESIS,
          facts: () => ({ missed: fact.servers(4) }),
          about: { servers: [4] },
          stage: 'logs',
          shows: ['logs'],
          holds: (at) =>
            at.flights('Notification').length > 0 &&
            at.stateLabel(4).numbers[0] === 4 &&
            at.storedValues(4).length === 0,
        },
        {
          id: 'better',
          when: on.rule('betterVote', 4),
          section: THESIS,
          facts: (at) => ({
            changes: fact.servers(4),
            rival: fact.servers(2),
            best: fact.servers(Number(at.stateLabel(4).numbers[0])),
          }),
          about: { servers: [4, 3, 2] },
          stage: 'logs',
          shows: ['logs', 'verdicts'],
          holds: (at) =>
            at.stateLabel(4).numbers[0] === 3 && [2, 3].every((id) => at.serversStoring('x=5').includes(id)),
        },
        {
          id: 'elected',
          aside: true,
          when: on.rule('elected'),
          section: THESIS,
          facts: (at) => ({ leader: fact.servers(at.transition.server ?? 0) }),
          about: { servers: [3] },
          shows: ['tallies'],
          holds: (at) => at.who('gathering').join() === '3',
        },
        {
          id: 'epoch',
          when: on.rule('newEpoch'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({
            leader: fact.servers(...at.who('gathering')),
            epoch: fact.number(Number(at.stateLabel(3).numbers[0])),
          }),
          about: { servers: [3] },
          holds: (at) => at.who('gathering').join() === '3' && at.stateLabel(3).numbers[0] === 2,
        },
        {
          id: 'share',
          when: on.send('NewLeader', 3, 4),
          pause: 'midway',
          section: PAPER,
          facts: () => ({ leader: fact.servers(3), missed: fact.servers(4) }),
          about: { servers: [3, 4] },
          holds: (at) => at.flights('NewLeader', { to: 4 }).length === 1 && !at.serversStoring('x=5').includes(4),
        },
        {
          id: 'history',
          aside: true,
          when: on.rule('takeHistory', 4),
          section: PAPER,
          facts: () => ({ missed: fact.servers(4) }),
          about: { servers: [4, 3], cells: [logCells([3, 4], 1)] },
          stage: 'logs',
          shows: ['logs'],
          without: ['captions'],
          holds: (at) => at.serversStoring('x=5').includes(4),
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('zab', {
        config: { ...CONSTANT_LATENCY_CONFIG, clients: { ...CLIENTS, count: 2 } },
        steps: [
          { when: on.rule('activate'), after: 80, act: act.isolate(5) },
          { when: on.rule('ping'), after: 5, act: act.put('x', '5', { client: 2, to: 5 }) },
          // Crash the client. Otherwise it retries, and x=5 reappears once the reader takes over the cluster.
          { when: on.rule('propose', 5), after: 1, act: { type: 'crashClient', client: 2 } },
          { when: on.rule('activate'), after: 80, act: act.put('x', '7', { to: 3 }) },
          { when: on.rule('deliver', 3), after: 40, act: act.rejoin(5) },
        ],
      }),
      steps: [
        {
          id: 'alone',
          part: 'alone',
          when: on.rule('propose', 5),
          pause: 4000,
          section: PAPER,
          about: { servers: [5], messages: false },
          stage: 'logs',
          shows: ['logs'],
          without: ['captions'],
          holds: (at) => at.serversStoring('x=5').join() === '5' && at.who('leads').join() === '5',
        },
        {
          id: 'meanwhile',
          when: on.rule('deliver', 3),
          section: PAPER,
          facts: (at) => ({ leader: fact.servers(...at.who('leads')) }),
          about: { servers: [4], cells: [logCells([4, 5], 1)] },
          stage: 'logs',
          shows: ['logs'],
          without: ['captions'],
          holds: (at) => at.serversStoring('x=7').length >= 3 && at.who('leads').join() === '4',
        },
        {
          id: 'cut',
          when: on.rule('cutExtra', 5),
          section: PAPER,
          facts: () => ({ old: fact.servers(5) }),
          about: { servers: [5] },
          stage: 'logs',
          shows: ['logs'],
          without: ['captions'],
          holds: (at) => at.serversStoring('x=5').length === 0,
        },
        {
          id: 'like-raft',
          when: on.rule('deliver', 5),
          section: PAPER,
          stage: 'logs',
          shows: ['logs'],
          without: ['captions'],
          holds: (at) => at.serversStoring('x=7', 'sure').length === 5,
        },
      ],
    },
  ],
};
