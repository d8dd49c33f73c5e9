import { act, on } from '../vocabulary';
import type { ScenarioPlan } from './scenario-plan';

const CLIENT = { count: 1, interval: 0, timeout: 1_000_000, patience: 30_000_000, isTrick: true };

/** S2 is next in line, but the write does not reach it. */
const MISSED_WRITE_STEPS: ScenarioPlan['steps'] = [
  { when: 20, act: act.cut(1, 2) },
  { when: 30, act: act.put('x', '5', { to: 1 }) },
  { when: on.rule('commit', 1), after: 20, act: act.crash(1) },
];

const EVERYBODY = [1, 2, 3, 4, 5];

export const VIEWSTAMPED_SCENARIO_PLANS: readonly ScenarioPlan[] = [
  {
    id: 'no-disk',
    config: { clients: CLIENT },
    steps: [{ when: 30, act: act.put('x', '5', { to: 1 }) }],
    climax: on.rule('commit', 1),
  },
  { id: 'next-view', config: { clients: CLIENT }, steps: MISSED_WRITE_STEPS, climax: on.rule('startView', 2) },
  {
    id: 'blank-memory',
    config: { clients: CLIENT },
    steps: [
      { when: 30, act: act.put('x', '5', { to: 1 }) },
      { when: on.rule('execute', 3), after: 20, act: act.crash(3) },
      { when: 'then', after: 40, act: act.restart(3) },
    ],
    climax: on.rule('recovered', 3),
  },
  {
    id: 'primary-returns',
    config: { clients: CLIENT },
    steps: [
      { when: 20, act: act.isolate(1) },
      { when: 30, act: act.put('x', '5', { to: 1 }) },
      { when: on.rule('startView', 2), after: 60, act: act.put('x', '7', { to: 2 }) },
      { when: on.rule('commit', 2), after: 20, act: act.rejoin(1) },
    ],
    climax: on.rule('takeState', 1),
  },
  {
    id: 'power-cut',
    config: { clients: CLIENT },
    steps: [
      { when: 30, act: act.put('x', '5', { to: 1 }) },
      { when: on.rule('execute', 3), after: 20, act: EVERYBODY.map(act.crash) },
      { when: 'then', after: 60, act: EVERYBODY.map(act.restart) },
    ],
    climax: on.rule('repeatRecovery'),
  },
  {
    id: 'short-memory',
    config: { clients: CLIENT, options: { off: ['bestLog'], mode: null } },
    steps: MISSED_WRITE_STEPS,
    climax: on.rule('startView', 2),
  },
];
