import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as ZAB } from '../../../engine/protocols/zab';
import { chapterActRunOfPlan } from '../../protocols/chapter-helpers';
import {
  CONSTANT_LATENCY_CONFIG,
  crashServerAction,
  matchRuleFired,
  putKeyXAction,
  restartServerAction,
} from '../../protocols/scenario-plan';
import { type Chapter, numberCaptionValue, serversCaptionValue, textCaptionValue } from '../chapter-types';

registerProtocolKit(ZAB);

const PAPER = 'Junqueira et al. (2011)';
const THESIS = 'Medeiros (2012)';
const CLIENTS = { count: 1, interval: 0, timeout: 1_000_000, patience: 30_000_000 };

export const chapter: Chapter = {
  id: 'zab',
  logs: true,
  client: false,
  thumbnailCue: 'better',
  acts: [
    {
      scenario: chapterActRunOfPlan('zab', {
        config: { clients: CLIENTS },
        steps: [
          { when: matchRuleFired('activate'), after: 80, act: crashServerAction(4) },
          { when: matchRuleFired('ping'), after: 20, act: putKeyXAction('5', 1, 2) },
          { when: matchRuleFired('deliver', 2), after: 40, act: crashServerAction(5) },
          { when: matchRuleFired('leaderSilent'), after: 1, act: restartServerAction(4) },
        ],
      }),
      cues: [
        {
          id: 'passed-on',
          part: 'write',
          when: matchRuleFired('passOn'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ asked: serversCaptionValue(2), leader: serversCaptionValue(...at.who('leads')) }),
          about: { servers: [2, 5] },
          holds: (at) => at.flights('Request').length === 1,
        },
        {
          id: 'proposed',
          when: matchRuleFired('propose'),
          pause: 9000,
          section: PAPER,
          facts: (at) => ({
            leader: serversCaptionValue(...at.who('leads')),
            number: textCaptionValue(at.kept(5)[0]?.note ?? ''),
          }),
          about: { servers: [5] },
          holds: (at) => at.flights('Proposal').length > 0,
        },
        {
          id: 'committed',
          when: matchRuleFired('commit'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({ leader: serversCaptionValue(...at.who('leads')) }),
          about: { servers: [5], disk: true },
          holds: (at) => at.serversStoring('x=5').length >= 3 && at.flights('Commit').length > 0,
        },
        {
          id: 'crash',
          part: 'elect',
          when: ({ action }) => action?.type === 'crash' && 'server' in action && action.server === 5,
          section: PAPER,
          facts: () => ({ dead: serversCaptionValue(5), missed: serversCaptionValue(4) }),
          about: { servers: [5, 4] },
          holds: (at) => at.who('crashed').join() === '4,5' && !at.serversStoring('x=5').includes(4),
        },
        {
          id: 'vote',
          when: matchRuleFired('look', 4),
          pause: 9000,
          section: THESIS,
          holds: (at) => at.flights('Notification').length > 0 && at.stateLabel(4).numbers[0] === 4,
        },
        {
          id: 'better',
          when: matchRuleFired('betterVote', 4),
          section: THESIS,
          facts: (at) => ({
            changes: serversCaptionValue(4),
            best: serversCaptionValue(Number(at.stateLabel(4).numbers[0])),
          }),
          about: { servers: [4, 3] },
          holds: (at) => at.stateLabel(4).numbers[0] === 3 && at.serversStoring('x=5').includes(3),
        },
        {
          id: 'elected',
          when: matchRuleFired('elected'),
          section: THESIS,
          facts: (at) => ({ leader: serversCaptionValue(at.transition.server ?? 0) }),
          about: { servers: [3] },
          holds: (at) => at.who('gathering').join() === '3',
        },
        {
          id: 'epoch',
          when: matchRuleFired('newEpoch'),
          pause: 6000,
          section: PAPER,
          facts: (at) => ({
            leader: serversCaptionValue(...at.who('gathering')),
            epoch: numberCaptionValue(Number(at.stateLabel(3).numbers[0])),
          }),
          about: { servers: [3] },
          holds: (at) => at.who('gathering').join() === '3' && at.stateLabel(3).numbers[0] === 2,
        },
        {
          id: 'history',
          when: matchRuleFired('takeHistory', 4),
          section: PAPER,
          facts: () => ({ missed: serversCaptionValue(4) }),
          about: { servers: [4] },
          holds: (at) => at.serversStoring('x=5').includes(4),
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('zab', {
        config: { ...CONSTANT_LATENCY_CONFIG, clients: { ...CLIENTS, count: 2 } },
        steps: [
          { when: matchRuleFired('activate'), after: 80, act: { type: 'isolate', server: 5 } },
          { when: matchRuleFired('ping'), after: 5, act: putKeyXAction('5', 2, 5) },
          // Otherwise the client retries, and x=5 reappears once the reader takes over the cluster.
          { when: matchRuleFired('propose', 5), after: 1, act: { type: 'crashClient', client: 2 } },
          { when: matchRuleFired('activate'), after: 80, act: putKeyXAction('7', 1, 3) },
          { when: matchRuleFired('deliver', 3), after: 40, act: { type: 'rejoin', server: 5 } },
        ],
      }),
      cues: [
        {
          id: 'alone',
          part: 'alone',
          when: matchRuleFired('propose', 5),
          pause: 4000,
          section: PAPER,
          facts: () => ({ old: serversCaptionValue(5) }),
          about: { servers: [5] },
          holds: (at) => at.serversStoring('x=5').join() === '5' && at.who('leads').join() === '5',
        },
        {
          id: 'meanwhile',
          when: matchRuleFired('deliver', 3),
          section: PAPER,
          facts: (at) => ({ leader: serversCaptionValue(...at.who('leads')) }),
          about: { servers: [4] },
          holds: (at) => at.serversStoring('x=7').length >= 3 && at.who('leads').join() === '4',
        },
        {
          id: 'cut',
          when: matchRuleFired('cutExtra', 5),
          section: PAPER,
          facts: () => ({ old: serversCaptionValue(5) }),
          about: { servers: [5] },
          holds: (at) => at.serversStoring('x=5').length === 0,
        },
        {
          id: 'like-raft',
          when: matchRuleFired('deliver', 5),
          section: PAPER,
          holds: (at) => at.serversStoring('x=7', 'sure').length === 5,
        },
      ],
    },
  ],
};
