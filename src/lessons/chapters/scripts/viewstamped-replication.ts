import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as VIEWSTAMPED_REPLICATION } from '../../../engine/protocols/viewstamped-replication';
import { chapterActRunOfPlan } from '../../protocols/chapter-helpers';
import {
  crashServerAction,
  cutLinkAction,
  matchActionApplied,
  matchRuleFired,
  putKeyXAction,
  restartServerAction,
} from '../../protocols/scenario-plan';
import { type Chapter, countCaptionValue, numberCaptionValue, serversCaptionValue } from '../chapter-types';

registerProtocolKit(VIEWSTAMPED_REPLICATION);

const PAPER = 'Liskov & Cowling (2012)';
const CLIENTS = { count: 1, interval: 0, timeout: 1_000_000, patience: 30_000_000 };
const EVERYBODY = [1, 2, 3, 4, 5];

export const chapter: Chapter = {
  id: 'viewstamped-replication',
  logs: true,
  client: false,
  thumbnailCue: 'best',
  acts: [
    {
      scenario: chapterActRunOfPlan('viewstamped-replication', {
        config: { clients: CLIENTS },
        steps: [
          { when: 20, act: cutLinkAction(1, 2) },
          { when: 30, act: putKeyXAction('5', 1, 1) },
          { when: matchRuleFired('commit', 1), after: 40, act: crashServerAction(1) },
          {
            when: matchRuleFired('commit', 2),
            after: 60,
            act: [{ type: 'repair', from: 1, to: 2 }, restartServerAction(1)],
          },
        ],
      }),
      cues: [
        {
          id: 'next-in-line',
          part: 'write',
          when: matchRuleFired('advanceOp'),
          pause: 7000,
          section: PAPER,
          facts: (at) => ({ primary: serversCaptionValue(...at.who('leadsView')) }),
          about: { servers: [1] },
          holds: (at) => at.flights('Prepare').length > 0 && at.serversStoring('x=5').join() === '1',
        },
        {
          id: 'in-memory',
          when: matchRuleFired('prepareOk'),
          pause: 1000,
          section: PAPER,
          facts: (at) => ({ backup: serversCaptionValue(at.transition.server ?? 0) }),
          about: { servers: [4] },
          holds: (at) => at.flights('PrepareOk', { from: at.transition.server ?? 0 }).length === 1,
        },
        {
          id: 'done',
          when: matchRuleFired('commit', 1),
          section: PAPER,
          facts: (at) => ({ primary: serversCaptionValue(...at.who('leadsView')), missed: serversCaptionValue(2) }),
          about: { servers: [1, 2], client: true },
          holds: (at) =>
            at.serversStoring('x=5', 'sure').join() === '1' && at.serversStoring('x=5').join() === '1,3,4,5',
        },
        {
          id: 'crash',
          part: 'view',
          when: matchActionApplied('crash'),
          section: PAPER,
          facts: (at) => ({ dead: serversCaptionValue(...at.crashed), next: serversCaptionValue(2) }),
          about: { servers: [1, 2] },
          holds: (at) => at.crashed.join() === '1' && at.who('backsUp').length === 4,
        },
        {
          id: 'call',
          when: matchRuleFired('startViewChange'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ caller: serversCaptionValue(...at.who('changingView')), next: serversCaptionValue(2) }),
          about: { servers: [3, 2] },
          holds: (at) => at.flights('StartViewChange').length > 0 && at.who('changingView').length === 1,
        },
        {
          id: 'logs',
          when: matchRuleFired('doViewChange'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({
            view: numberCaptionValue(Number(at.stateLabel(3).numbers[0])),
            next: serversCaptionValue(2),
          }),
          about: { servers: [2] },
          holds: (at) => at.flights('DoViewChange', { to: 2 }).length > 0 && at.stateLabel(3).numbers[0] === 1,
        },
        {
          id: 'best',
          when: matchRuleFired('bestLog'),
          section: PAPER,
          facts: (at) => ({ next: serversCaptionValue(...at.who('leadsView')) }),
          about: { servers: [2] },
          holds: (at) => at.who('leadsView').join() === '2' && at.serversStoring('x=5').includes(2),
        },
        {
          id: 'kept',
          when: matchRuleFired('commit', 2),
          section: PAPER,
          facts: (at) => ({ next: serversCaptionValue(...at.who('leadsView')) }),
          about: { servers: [2] },
          holds: (at) => at.serversStoring('x=5', 'sure').includes(2),
        },
        {
          id: 'blank',
          part: 'memory',
          when: matchRuleFired('askRecovery', 1),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ back: serversCaptionValue(...at.who('recovering')) }),
          about: { servers: [1] },
          holds: (at) => at.flights('Recovery').length === 4 && at.kept(1).length === 0,
        },
        {
          id: 'recovered',
          when: matchRuleFired('recovered', 1),
          section: PAPER,
          facts: (at) => ({ back: serversCaptionValue(1), next: serversCaptionValue(...at.who('leadsView')) }),
          about: { servers: [2, 1] },
          holds: (at) => at.who('backsUp').includes(1) && at.serversStoring('x=5').length === 5,
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('viewstamped-replication', {
        config: { clients: CLIENTS },
        steps: [
          { when: 30, act: putKeyXAction('5', 1, 1) },
          { when: matchRuleFired('execute', 3), after: 20, act: EVERYBODY.map(crashServerAction) },
          { when: 'then', after: 60, act: EVERYBODY.map(restartServerAction) },
        ],
      }),
      cues: [
        {
          id: 'power-cut',
          part: 'power',
          when: matchRuleFired('askRecovery', 5),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ count: countCaptionValue(at.who('recovering').length) }),
          holds: (at) => at.who('recovering').length === 5 && at.serversStoring('x=5').length === 0,
        },
        {
          id: 'like-raft',
          tryAt: 'recovered',
          when: matchRuleFired('repeatRecovery', 5),
          section: 'Ongaro & Ousterhout (2014)',
          holds: (at) => at.who('recovering').length === 5,
        },
      ],
    },
  ],
};
