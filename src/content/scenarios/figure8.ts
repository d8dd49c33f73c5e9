/**
 * Figure 8 of the paper (§5.4.2), which shows why a leader can't conclude that an entry from an earlier term is
 * committed just because a majority stores it. The letters in parentheses are the figure's.
 */
import { MILLISECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import { paperFigureConfig, type Scenario, scriptedRun, type TimedAction } from './scenario-builders';

/** Times at which the states of the figure are visible. */
export const FIGURE_8_TIMES = {
  a: 150 * MILLISECOND,
  b: 240 * MILLISECOND,
  c: 440 * MILLISECOND,
  d: 700 * MILLISECOND,
  e: 440 * MILLISECOND,
} as const;

/** S1 was the leader of term 1, and its only entry is on every server. */
const initial = [1, 2, 3, 4, 5].map(() => ({ currentTerm: 1, votedFor: 1, log: [1] }));

/** The actions up to when S1, as the leader of term 4, has replicated entry 2 from term 2 to a majority. */
const start: readonly TimedAction[] = [
  [10, act.expireTimer(1)],
  // (a) S1 is the leader of term 2, and its entry 2 reaches only S2.
  [100, act.partition([1, 2], [3, 4, 5])],
  [110, act.put('x', '2', { to: 1 })],
  // (b) S1 crashes. S5 wins term 3 with votes from S3 and S4, and its entry 2 reaches no other server.
  [160, act.crash(1)],
  [180, act.expireTimer(5)],
  [225, act.isolate(5)],
  [226, act.put('x', '3', { to: 5 })],
  // (c) S5 crashes. S1 restarts, loses the election in term 3, and wins in term 4.
  [250, act.crash(5)],
  [255, act.rejoin(5)],
  [260, act.heal()],
  [270, act.restart(1)],
  [280, act.expireTimer(1)],
  [330, act.expireTimer(1)],
  [353, act.isolate(4)],
];

/** S1 crashes before it can replicate its entry from term 4, and S5 wins term 5. */
const overwritten: readonly TimedAction[] = [
  [400, act.isolate(1)],
  [405, act.put('x', '4', { to: 1 })],
  [450, act.crash(1)],
  [455, act.rejoin(1)],
  [456, act.rejoin(4)],
  [460, act.restart(5)],
  [470, act.expireTimer(5)],
  [520, act.expireTimer(5)],
  [600, act.restart(1)],
];

/** S1 replicates its entry from term 4 to S2 and S3 before it crashes. */
const committed: readonly TimedAction[] = [
  [400, act.put('x', '4', { to: 1 })],
  [450, act.crash(1)],
  [456, act.rejoin(4)],
  [460, act.restart(5)],
  [470, act.expireTimer(5)],
  [520, act.expireTimer(5)],
];

const config = paperFigureConfig(initial, 50 * MILLISECOND);

export const figure8Scenario: Scenario = {
  id: 'figure-8',
  topic: 'log',
  about: 'An entry of an older term is on a majority, is not committed, and is overwritten: (a) to (d).',
  run: scriptedRun(8, config, [...start, ...overwritten]),
  until: 750 * MILLISECOND,
};

export const figure8CommitScenario: Scenario = {
  id: 'figure-8-commit',
  topic: 'log',
  about: 'Once an entry of the own term is on a majority, all before it are safe: (a), (b), (c), (e).',
  run: scriptedRun(8, config, [...start, ...committed]),
  until: 650 * MILLISECOND,
};

export const figure8UnsafeScenario: Scenario = {
  id: 'figure-8-unsafe',
  topic: 'log',
  about: 'The same as figure-8 with the rule of §5.4.2 off: a committed entry is overwritten.',
  run: {
    ...figure8Scenario.run,
    config: { ...config, options: { ...config.options, off: ['commitOldTerm'] } },
  },
  until: 750 * MILLISECOND,
};

export const FIGURE_8_SCENARIOS: readonly Scenario[] = [figure8Scenario, figure8CommitScenario, figure8UnsafeScenario];
