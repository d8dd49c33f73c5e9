import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as VIEWSTAMPED_REPLICATION } from '../../../engine/protocols/viewstamped-replication';
import { chapterActRunOfPlan } from '../../protocols/chapter-helpers';
import { act, fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import { logCells } from '../step-builders';

registerProtocolKit(VIEWSTAMPED_REPLICATION);

const PAPER = 'Liskov & Cowling (2012)';
const CLIENTS = { count: 1, interval: 0, timeout: 1_000_000, patience: 30_000_000, isTrick: true };
const EVERYBODY = [1, 2, 3, 4, 5];

export const chapter: Chapter = {
  id: 'viewstamped-replication',
  without: ['indexes', 'logs'],
  acts: [
    {
      scenario: chapterActRunOfPlan('viewstamped-replication', {
        config: { clients: CLIENTS },
        steps: [
          { when: 20, act: act.cut(1, 2) },
          { when: 30, act: act.put('x', '5', { to: 1 }) },
          { when: on.rule('commit', 1), after: 40, act: act.crash(1) },
          {
            when: on.rule('commit', 2),
            after: 60,
            act: [act.repair(1, 2), act.restart(1)],
          },
        ],
      }),
      stage: 'logs',
      shows: ['logs'],
      without: ['captions'],
      steps: [
        {
          id: 'next-in-line',
          part: 'write',
          when: on.rule('advanceOp'),
          pause: 7000,
          section: PAPER,
          facts: (at) => ({ primary: fact.servers(...at.who('leadsView')) }),
          about: { servers: [1] },
          holds: (at) => at.flights('Prepare').length > 0 && at.serversStoring('x=5').join() === '1',
        },
        {
          id: 'in-memory',
          when: on.rule('prepareOk'),
          pause: 1000,
          section: PAPER,
          facts: (at) => ({ backup: fact.servers(at.transition.server ?? 0) }),
          about: { servers: [4] },
          holds: (at) => at.flights('PrepareOk', { from: at.transition.server ?? 0 }).length === 1,
        },
        {
          id: 'done',
          when: on.rule('commit', 1),
          section: PAPER,
          facts: (at) => ({ primary: fact.servers(...at.who('leadsView')), missed: fact.servers(2) }),
          about: { servers: [1, 2], client: true },
          holds: (at) =>
            at.serversStoring('x=5', 'sure').join() === '1' && at.serversStoring('x=5').join() === '1,3,4,5',
        },
        {
          id: 'crash',
          part: 'view',
          when: on.action('crash'),
          section: PAPER,
          facts: (at) => ({ dead: fact.servers(...at.crashed), next: fact.servers(2) }),
          about: { servers: [1, 2] },
          holds: (at) => at.crashed.join() === '1' && at.who('backsUp').length === 4,
        },
        {
          id: 'call',
          aside: true,
          when: on.rule('startViewChange'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ caller: fact.servers(...at.who('changingView')), next: fact.servers(2) }),
          about: { servers: [3, 2] },
          holds: (at) => at.flights('StartViewChange').length > 0 && at.who('changingView').length === 1,
        },
        {
          id: 'logs',
          when: on.rule('doViewChange'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ view: fact.number(Number(at.stateLabel(3).numbers[0])), next: fact.servers(2) }),
          about: { servers: [2] },
          holds: (at) => at.flights('DoViewChange', { to: 2 }).length > 0 && at.stateLabel(3).numbers[0] === 1,
        },
        {
          id: 'best',
          when: on.rule('bestLog'),
          section: PAPER,
          facts: (at) => ({ next: fact.servers(...at.who('leadsView')) }),
          about: { servers: [2], cells: [logCells([2], 1)] },
          holds: (at) => at.who('leadsView').join() === '2' && at.serversStoring('x=5').includes(2),
        },
        {
          id: 'kept',
          aside: true,
          when: on.rule('commit', 2),
          section: PAPER,
          facts: (at) => ({ next: fact.servers(...at.who('leadsView')) }),
          about: { servers: [2] },
          holds: (at) => at.serversStoring('x=5', 'sure').includes(2),
        },
        {
          id: 'blank',
          part: 'memory',
          when: on.rule('askRecovery', 1),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ back: fact.servers(...at.who('recovering')) }),
          about: { servers: [1] },
          holds: (at) => at.flights('Recovery').length === 4 && at.storedValues(1).length === 0,
        },
        {
          id: 'told',
          aside: true,
          when: on.send('RecoveryResponse', 2),
          pause: 6000,
          section: PAPER,
          facts: () => ({ next: fact.servers(2) }),
          about: { servers: [1, 2] },
          holds: (at) =>
            at.flights('RecoveryResponse', { from: 2 }).length === 1 && at.who('recovering').join() === '1',
        },
        {
          id: 'recovered',
          when: on.rule('recovered', 1),
          section: PAPER,
          facts: () => ({ back: fact.servers(1) }),
          about: { servers: [1], cells: [logCells([1], 1)] },
          holds: (at) => at.who('backsUp').includes(1) && at.serversStoring('x=5').length === 5,
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('viewstamped-replication', {
        config: { clients: CLIENTS },
        steps: [
          { when: 30, act: act.put('x', '5', { to: 1 }) },
          { when: on.rule('execute', 3), after: 20, act: EVERYBODY.map(act.crash) },
          { when: 'then', after: 60, act: EVERYBODY.map(act.restart) },
        ],
      }),
      steps: [
        {
          id: 'power-cut',
          part: 'power',
          when: on.rule('askRecovery', 5),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ count: fact.count(at.who('recovering').length) }),
          holds: (at) => at.who('recovering').length === 5 && at.serversStoring('x=5').length === 0,
        },
        {
          id: 'like-raft',
          when: on.rule('repeatRecovery', 5),
          section: 'Ongaro & Ousterhout (2014)',
          tryAt: 'recovered',
          holds: (at) => at.who('recovering').length === 5,
        },
      ],
    },
  ],
};
