import { act, on } from '../vocabulary';
import { CONSTANT_LATENCY_CONFIG, type ScenarioPlan } from './scenario-plan';

const CLIENT = { count: 1, interval: 0, timeout: 1_000_000, patience: 30_000_000, isTrick: true };

const S4_FALLS_BEHIND: ScenarioPlan['steps'] = [
  { when: on.rule('activate'), after: 80, act: act.crash(4) },
  { when: on.rule('ping'), after: 20, act: act.put('x', '5', { to: 2 }) },
  { when: on.rule('deliver', 2), after: 40, act: act.crash(5) },
  { when: on.rule('leaderSilent'), after: 1, act: act.restart(4) },
];

export const ZAB_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  { id: 'first-leader', steps: [], climax: on.rule('activate') },
  {
    id: 'one-write',
    config: { clients: CLIENT },
    steps: [{ when: on.rule('activate'), after: 80, act: act.put('x', '5', { to: 2 }) }],
    climax: on.rule('deliver', 2),
  },
  {
    id: 'leader-dies',
    config: { clients: CLIENT },
    steps: [
      { when: on.rule('activate'), after: 80, act: act.put('x', '5', { to: 2 }) },
      { when: on.rule('deliver', 2), after: 40, act: act.crash(5) },
    ],
    climax: on.rule('activate'),
  },
  {
    id: 'latest-history',
    config: { clients: CLIENT },
    steps: S4_FALLS_BEHIND,
    climax: on.rule('elected'),
  },
  {
    id: 'cut-history',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: CLIENT },
    steps: [
      { when: on.rule('activate'), after: 80, act: act.isolate(5) },
      { when: on.rule('ping'), after: 5, act: act.put('x', '5', { to: 5 }) },
      { when: on.rule('activate'), after: 80, act: act.put('x', '7', { to: 3 }) },
      { when: on.rule('deliver', 3), after: 40, act: act.rejoin(5) },
    ],
    climax: on.rule('acceptEpoch', 5),
  },
  {
    id: 'smaller-half',
    config: { clients: CLIENT },
    steps: [
      {
        when: on.rule('activate'),
        after: 80,
        act: act.partition([4, 5], [1, 2, 3]),
      },
    ],
    climax: on.rule('activate'),
  },
  {
    id: 'slow-follower',
    config: { clients: CLIENT },
    steps: [
      {
        when: on.rule('activate'),
        after: 60,
        act: act.diskLatency(1, 100),
      },
      { when: on.rule('ping'), after: 10, act: act.put('x', '5', { to: 2 }) },
    ],
    climax: on.rule('deliver', 2),
  },
  {
    id: 'highest-id',
    config: { clients: CLIENT, options: { off: ['latestHistory'], mode: null } },
    steps: [...S4_FALLS_BEHIND, { when: on.rule('activate'), after: 60, act: act.put('x', '7', { to: 3 }) }],
    climax: on.rule('deliver', 3),
  },
];
