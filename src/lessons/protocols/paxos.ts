import {
  CONSTANT_LATENCY_CONFIG,
  crashServerAction,
  cutLinkAction,
  matchRuleFired,
  putKeyXAction,
  type ScenarioPlan,
} from './scenario-plan';

const ONE = { options: { off: [], mode: 'one' } } as const;
const TWO_CLIENTS = { count: 2, interval: 0, timeout: 5_000_000, patience: 30_000_000 };

/** Two servers propose at about the same time. */
const RIVALS: ScenarioPlan['steps'] = [
  { when: 30, act: putKeyXAction('5', 1, 1) },
  { when: 61.5, act: putKeyXAction('7', 2, 5) },
];

/** A majority has accepted the value when its proposer crashes. */
const NOBODY_KNOWS: ScenarioPlan['steps'] = [
  { when: 30, act: putKeyXAction('5', 1, 1) },
  { when: matchRuleFired('accept', 3), act: crashServerAction(1) },
];

export const PAXOS_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  {
    id: 'one-value',
    config: ONE,
    steps: [{ when: 30, act: putKeyXAction('5', 1, 1) }],
    moment: matchRuleFired('choose'),
    momentAfter: 20,
  },
  {
    id: 'nobody-knows',
    config: { ...CONSTANT_LATENCY_CONFIG, ...ONE },
    steps: NOBODY_KNOWS,
    moment: matchRuleFired('accept'),
    momentAfter: 4,
  },
  {
    id: 'late-proposer',
    config: { ...CONSTANT_LATENCY_CONFIG, ...ONE, clients: TWO_CLIENTS },
    steps: [...NOBODY_KNOWS, { when: matchRuleFired('accept'), after: 30, act: putKeyXAction('7', 2, 5) }],
    moment: matchRuleFired('adoptValue', 5),
  },
  {
    id: 'duel',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: TWO_CLIENTS, options: { off: ['randomWait'], mode: 'one' } },
    steps: RIVALS,
    moment: ({ server, rules, at }) => at > 700_000 && server === 5 && rules.includes('tryAgain'),
  },
  {
    id: 'random-wait',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: TWO_CLIENTS, ...ONE },
    steps: RIVALS,
    moment: matchRuleFired('choose'),
  },
  {
    id: 'one-leader',
    config: { clients: TWO_CLIENTS },
    steps: [
      { when: matchRuleFired('lead'), after: 60, act: putKeyXAction('1') },
      { when: matchRuleFired('choose'), after: 5, act: putKeyXAction('2') },
      { when: matchRuleFired('choose'), after: 5, act: putKeyXAction('3') },
    ],
    moment: matchRuleFired('choose'),
    momentAfter: 16,
  },
  {
    id: 'next-leader',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: TWO_CLIENTS },
    steps: [
      { when: matchRuleFired('lead'), after: 60, act: putKeyXAction('1') },
      { when: matchRuleFired('choose'), after: 30, act: putKeyXAction('2') },
      {
        when: matchRuleFired('accept'),
        after: 1,
        act: ({ cause: _, ...step }) => crashServerAction(leaderOf(step.flight?.packet.from)),
      },
    ],
    moment: matchRuleFired('adoptValue'),
  },
  {
    id: 'ignored-value',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: TWO_CLIENTS, options: { off: ['adoptValue'], mode: 'one' } },
    steps: [
      { when: 30, act: putKeyXAction('5', 1, 1) },
      {
        when: matchRuleFired('accept', 3),
        act: [cutLinkAction(1, 2), cutLinkAction(1, 3), cutLinkAction(1, 4), cutLinkAction(1, 5)],
      },
      { when: matchRuleFired('choose', 1), after: 20, act: putKeyXAction('7', 2, 5) },
    ],
    moment: matchRuleFired('choose', 5),
    momentAfter: 16,
  },
];

const leaderOf = (server: number | undefined): number => server ?? 1;
