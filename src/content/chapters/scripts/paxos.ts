import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as PAXOS } from '../../../engine/protocols/paxos';
import { decideEventsOf } from '../../../engine/protocols/protocol-definition';
import { chapterActRunOfPlan } from '../../protocols/chapter-helpers';
import { CONSTANT_LATENCY_CONFIG } from '../../protocols/scenario-plan';
import { act, fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';

registerProtocolKit(PAXOS);

const PAPER = 'Lamport (2001)';
const CLIENTS = { count: 2, interval: 0, timeout: 5_000_000, patience: 30_000_000, isTrick: true };
const one = (off: readonly string[] = []) => ({
  ...CONSTANT_LATENCY_CONFIG,
  clients: CLIENTS,
  options: { off, mode: 'one' },
});

const numberOf = (at: ClusterAtStep, id: number) => fact.number(Number(at.stateLabel(id).numbers[0]));

const RIVALS = [
  { when: 30, act: act.put('x', '5', { to: 1 }) },
  { when: 61.5, act: act.put('x', '7', { client: 2, to: 5 }) },
];

export const chapter: Chapter = {
  id: 'paxos',
  without: ['indexes', 'logs'],
  acts: [
    {
      scenario: chapterActRunOfPlan('paxos', {
        config: one(),
        steps: [{ when: 30, act: act.put('x', '5', { to: 1 }) }],
      }),
      steps: [
        {
          id: 'one-value',
          part: 'choose',
          when: on.action('clientRequest'),
          section: PAPER,
          about: { client: true },
          holds: (at) => at.serversStoring('x=5').length === 0,
        },
        {
          id: 'prepare',
          when: on.rule('prepare'),
          pause: 9000,
          section: PAPER,
          facts: (at) => ({ asks: fact.servers(1), number: numberOf(at, 1) }),
          about: { servers: [1] },
          holds: (at) => at.flights('Prepare').length === 4,
        },
        {
          id: 'promise',
          when: on.rule('promise'),
          pause: 8000,
          section: PAPER,
          facts: (at) => ({ number: fact.number(Number(at.stateLabel(2).numbers[0])) }),
          about: { servers: [3, 1] },
          holds: (at) => at.who('promised').length === 4 && at.flights('Promise').length === 4,
        },
        {
          id: 'propose',
          when: on.rule('proposeOwn'),
          pause: 9000,
          section: PAPER,
          facts: () => ({ asks: fact.servers(1) }),
          about: { servers: [1] },
          holds: (at) => at.flights('Accept').length === 4,
        },
        {
          id: 'chosen',
          when: on.rule('choose'),
          section: PAPER,
          about: { servers: [1] },
          stage: 'logs',
          shows: ['logs', 'tallies'],
          without: ['captions'],
          holds: (at) => at.serversStoring('x=5').length >= 3,
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('paxos', {
        config: one(),
        steps: [
          { when: 30, act: act.put('x', '5', { to: 1 }) },
          { when: on.rule('accept', 3), act: act.crash(1) },
          { when: on.rule('accept'), after: 30, act: act.put('x', '7', { client: 2, to: 5 }) },
        ],
      }),
      steps: [
        {
          id: 'crash',
          part: 'late',
          when: on.action('crash'),
          pause: 4000,
          section: PAPER,
          facts: (at) => ({ dead: fact.servers(...at.who('crashed')) }),
          about: { servers: [1], messages: false },
          stage: 'logs',
          shows: ['logs'],
          without: ['commit', 'captions'],
          holds: (at) =>
            at.who('crashed').join() === '1' &&
            at.serversStoring('x=5', 'sure').length === 0 &&
            at.serversStoring('x=5').length === 5,
        },
        {
          id: 'late',
          when: on.rule('prepare', 5),
          pause: 9000,
          section: PAPER,
          facts: (at) => ({ late: fact.servers(5), number: numberOf(at, 5) }),
          about: { servers: [5], client: true },
          without: ['commit'],
          holds: (at) => at.who('preparing').join() === '5',
        },
        {
          id: 'report',
          when: on.rule('promise', 2),
          pause: 8000,
          section: PAPER,
          facts: (at) => ({ late: fact.servers(5), earlier: numberOf(at, 1) }),
          about: { servers: [5] },
          without: ['commit'],
          holds: (at) => at.flights('Promise', { to: 5 }).length === 3 && at.who('preparing').join() === '5',
        },
        {
          id: 'adopt',
          when: on.rule('adoptValue', 5),
          pause: 6000,
          section: PAPER,
          facts: () => ({ late: fact.servers(5) }),
          about: { servers: [5], client: true },
          without: ['commit'],
          holds: (at) => at.flights('Accept').length > 0 && at.who('proposing').join() === '5',
        },
        {
          id: 'again',
          when: on.rule('choose', 5),
          section: PAPER,
          stage: 'logs',
          shows: ['logs', 'tallies'],
          without: ['captions'],
          holds: (at) => at.serversStoring('x=7').length === 0 && at.serversStoring('x=5', 'sure').join() === '5',
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('paxos', { config: one(['randomWait']), steps: RIVALS }),
      steps: [
        {
          id: 'rivals',
          part: 'duel',
          aside: true,
          when: on.rule('refuse'),
          pause: 8000,
          section: PAPER,
          about: { servers: [1, 5], messages: false },
          holds: (at) => at.flights('Refuse').length > 0,
        },
        {
          id: 'duel',
          when: (({ at, rules }) => at > 700_000 && rules.includes('tryAgain')) satisfies on.TransitionMatcher,
          section: PAPER,
          facts: (at) => ({ number: numberOf(at, 5) }),
          about: { servers: [1, 5] },
          holds: (at) => at.serversStoring('x=5', 'sure').length + at.serversStoring('x=7', 'sure').length === 0,
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('paxos', { config: one(), steps: RIVALS }),
      steps: [
        {
          id: 'patience',
          part: 'patience',
          when: on.rule('choose'),
          section: PAPER,
          facts: (at) => ({ winner: fact.servers(at.transition.server ?? 0) }),
          about: { servers: [5] },
          stage: 'logs',
          shows: ['logs', 'tallies'],
          without: ['captions'],
          holds: (at) => at.serversStoring('x=5', 'sure').length + at.serversStoring('x=7', 'sure').length > 0,
        },
      ],
    },
    {
      scenario: chapterActRunOfPlan('paxos', {
        config: { clients: CLIENTS },
        steps: [
          { when: on.rule('lead'), after: 60, act: act.put('x', '1') },
          { when: on.rule('choose'), after: 5, act: act.put('x', '2') },
          { when: on.rule('choose'), after: 5, act: act.put('x', '3') },
        ],
      }),
      steps: [
        {
          id: 'leader',
          part: 'leader',
          when: on.rule('lead'),
          section: PAPER,
          facts: (at) => ({ leader: fact.servers(...at.who('leading')) }),
          about: { servers: [4] },
          holds: (at) => at.who('leading').length === 1 && at.serversStoring('x=1').length === 0,
        },
        {
          id: 'slots',
          when: ((step) =>
            step.rules.includes('choose') &&
            decideEventsOf(step).some(({ id }) => id === '3')) satisfies on.TransitionMatcher,
          section: PAPER,
          tryAt: 'propose',
          stage: 'logs',
          shows: ['logs'],
          without: ['captions'],
          holds: (at) => ['x=1', 'x=2', 'x=3'].every((text) => at.serversStoring(text, 'sure').length > 0),
        },
      ],
    },
  ],
};
