import { act, on } from '../vocabulary';
import { CONSTANT_LATENCY_CONFIG, type ScenarioPlan } from './scenario-plan';

const ONE = { options: { off: [], mode: 'one' } } as const;
const TWO_CLIENTS = { count: 2, interval: 0, timeout: 5_000_000, patience: 30_000_000, isTrick: true };

/** Two servers propose at about the same time. */
const RIVALS: ScenarioPlan['steps'] = [
  { when: 30, act: act.put('x', '5', { to: 1 }) },
  { when: 61.5, act: act.put('x', '7', { client: 2, to: 5 }) },
];

/** A majority has accepted the value when its proposer crashes. */
const NOBODY_KNOWS: ScenarioPlan['steps'] = [
  { when: 30, act: act.put('x', '5', { to: 1 }) },
  { when: on.rule('accept', 3), act: act.crash(1) },
];

export const PAXOS_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  {
    id: 'one-value',
    config: ONE,
    steps: [{ when: 30, act: act.put('x', '5', { to: 1 }) }],
    climax: on.rule('choose'),
    climaxAfter: 20,
  },
  {
    id: 'nobody-knows',
    config: { ...CONSTANT_LATENCY_CONFIG, ...ONE },
    steps: NOBODY_KNOWS,
    climax: on.rule('accept'),
    climaxAfter: 4,
  },
  {
    id: 'late-proposer',
    config: { ...CONSTANT_LATENCY_CONFIG, ...ONE, clients: TWO_CLIENTS },
    steps: [...NOBODY_KNOWS, { when: on.rule('accept'), after: 30, act: act.put('x', '7', { client: 2, to: 5 }) }],
    climax: on.rule('adoptValue', 5),
  },
  {
    id: 'duel',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: TWO_CLIENTS, options: { off: ['randomWait'], mode: 'one' } },
    steps: RIVALS,
    climax: ({ server, rules, at }) => at > 700_000 && server === 5 && rules.includes('tryAgain'),
  },
  {
    id: 'random-wait',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: TWO_CLIENTS, ...ONE },
    steps: RIVALS,
    climax: on.rule('choose'),
  },
  {
    id: 'one-leader',
    config: { clients: TWO_CLIENTS },
    steps: [
      { when: on.rule('lead'), after: 60, act: act.put('x', '1') },
      { when: on.rule('choose'), after: 5, act: act.put('x', '2') },
      { when: on.rule('choose'), after: 5, act: act.put('x', '3') },
    ],
    climax: on.rule('choose'),
    climaxAfter: 16,
  },
  {
    id: 'next-leader',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: TWO_CLIENTS },
    steps: [
      { when: on.rule('lead'), after: 60, act: act.put('x', '1') },
      { when: on.rule('choose'), after: 30, act: act.put('x', '2') },
      {
        when: on.rule('accept'),
        after: 1,
        act: ({ flight }) => act.crash(flight?.packet.from ?? 1),
      },
    ],
    climax: on.rule('adoptValue'),
  },
  {
    id: 'ignored-value',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: TWO_CLIENTS, options: { off: ['adoptValue'], mode: 'one' } },
    steps: [
      { when: 30, act: act.put('x', '5', { to: 1 }) },
      {
        when: on.rule('accept', 3),
        act: [act.cut(1, 2), act.cut(1, 3), act.cut(1, 4), act.cut(1, 5)],
      },
      { when: on.rule('choose', 1), after: 20, act: act.put('x', '7', { client: 2, to: 5 }) },
    ],
    climax: on.rule('choose', 5),
    climaxAfter: 16,
  },
];
