import {
  CONSTANT_LATENCY_CONFIG,
  crashServerAction,
  matchRuleFired,
  putKeyXAction,
  restartServerAction,
  type ScenarioPlan,
} from './scenario-plan';

const CLIENT = { count: 1, interval: 0, timeout: 1_000_000, patience: 30_000_000 };

export const ZAB_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  { id: 'first-leader', steps: [], moment: matchRuleFired('activate') },
  {
    id: 'one-write',
    config: { clients: CLIENT },
    steps: [{ when: matchRuleFired('activate'), after: 80, act: putKeyXAction('5', 1, 2) }],
    moment: matchRuleFired('deliver', 2),
  },
  {
    id: 'leader-dies',
    config: { clients: CLIENT },
    steps: [
      { when: matchRuleFired('activate'), after: 80, act: putKeyXAction('5', 1, 2) },
      { when: matchRuleFired('deliver', 2), after: 40, act: crashServerAction(5) },
    ],
    moment: matchRuleFired('activate'),
  },
  {
    id: 'latest-history',
    config: { clients: CLIENT },
    steps: [
      { when: matchRuleFired('activate'), after: 80, act: crashServerAction(4) },
      { when: matchRuleFired('ping'), after: 20, act: putKeyXAction('5', 1, 2) },
      { when: matchRuleFired('deliver', 2), after: 40, act: crashServerAction(5) },
      { when: matchRuleFired('leaderSilent'), after: 1, act: restartServerAction(4) },
    ],
    moment: matchRuleFired('elected'),
  },
  {
    id: 'cut-history',
    config: { ...CONSTANT_LATENCY_CONFIG, clients: CLIENT },
    steps: [
      { when: matchRuleFired('activate'), after: 80, act: { type: 'isolate', server: 5 } },
      { when: matchRuleFired('ping'), after: 5, act: putKeyXAction('5', 1, 5) },
      { when: matchRuleFired('activate'), after: 80, act: putKeyXAction('7', 1, 3) },
      { when: matchRuleFired('deliver', 3), after: 40, act: { type: 'rejoin', server: 5 } },
    ],
    moment: matchRuleFired('acceptEpoch', 5),
  },
  {
    id: 'smaller-half',
    config: { clients: CLIENT },
    steps: [
      {
        when: matchRuleFired('activate'),
        after: 80,
        act: {
          type: 'partition',
          groups: [
            [4, 5],
            [1, 2, 3],
          ],
        },
      },
    ],
    moment: matchRuleFired('activate'),
  },
  {
    id: 'slow-follower',
    config: { clients: CLIENT },
    steps: [
      {
        when: matchRuleFired('activate'),
        after: 60,
        act: { type: 'setDisk', server: 1, latency: { min: 100_000, max: 100_000 } },
      },
      { when: matchRuleFired('ping'), after: 10, act: putKeyXAction('5', 1, 2) },
    ],
    moment: matchRuleFired('deliver', 2),
  },
  {
    id: 'highest-id',
    config: { clients: CLIENT, options: { off: ['latestHistory'], mode: null } },
    steps: [
      { when: matchRuleFired('activate'), after: 80, act: crashServerAction(4) },
      { when: matchRuleFired('ping'), after: 20, act: putKeyXAction('5', 1, 2) },
      { when: matchRuleFired('deliver', 2), after: 40, act: crashServerAction(5) },
      { when: matchRuleFired('leaderSilent'), after: 1, act: restartServerAction(4) },
      { when: matchRuleFired('activate'), after: 60, act: putKeyXAction('7', 1, 3) },
    ],
    moment: matchRuleFired('deliver', 3),
  },
];
