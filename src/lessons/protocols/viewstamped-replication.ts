import {
  crashServerAction,
  cutLinkAction,
  matchRuleFired,
  putKeyXAction,
  restartServerAction,
  type ScenarioPlan,
} from './scenario-plan';

const CLIENT = { count: 1, interval: 0, timeout: 1_000_000, patience: 30_000_000 };

/** S2 is next in line, but the write does not reach it. */
const MISSED_WRITE_STEPS: ScenarioPlan['steps'] = [
  { when: 20, act: cutLinkAction(1, 2) },
  { when: 30, act: putKeyXAction('5', 1, 1) },
  { when: matchRuleFired('commit', 1), after: 20, act: crashServerAction(1) },
];

const EVERYBODY = [1, 2, 3, 4, 5];

export const VIEWSTAMPED_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  {
    id: 'no-disk',
    config: { clients: CLIENT },
    steps: [{ when: 30, act: putKeyXAction('5', 1, 1) }],
    moment: matchRuleFired('commit', 1),
  },
  { id: 'next-view', config: { clients: CLIENT }, steps: MISSED_WRITE_STEPS, moment: matchRuleFired('startView', 2) },
  {
    id: 'blank-memory',
    config: { clients: CLIENT },
    steps: [
      { when: 30, act: putKeyXAction('5', 1, 1) },
      { when: matchRuleFired('execute', 3), after: 20, act: crashServerAction(3) },
      { when: 'then', after: 40, act: restartServerAction(3) },
    ],
    moment: matchRuleFired('recovered', 3),
  },
  {
    id: 'primary-returns',
    config: { clients: CLIENT },
    steps: [
      { when: 20, act: { type: 'isolate', server: 1 } },
      { when: 30, act: putKeyXAction('5', 1, 1) },
      { when: matchRuleFired('startView', 2), after: 60, act: putKeyXAction('7', 1, 2) },
      { when: matchRuleFired('commit', 2), after: 20, act: { type: 'rejoin', server: 1 } },
    ],
    moment: matchRuleFired('takeState', 1),
  },
  {
    id: 'power-cut',
    config: { clients: CLIENT },
    steps: [
      { when: 30, act: putKeyXAction('5', 1, 1) },
      { when: matchRuleFired('execute', 3), after: 20, act: EVERYBODY.map(crashServerAction) },
      { when: 'then', after: 60, act: EVERYBODY.map(restartServerAction) },
    ],
    moment: matchRuleFired('repeatRecovery'),
  },
  {
    id: 'short-memory',
    config: { clients: CLIENT, options: { off: ['bestLog'], mode: null } },
    steps: MISSED_WRITE_STEPS,
    moment: matchRuleFired('startView', 2),
  },
];
