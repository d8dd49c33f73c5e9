/** Figure 7 of the paper (§5.3): a leader of term 8 and six followers whose logs differ from its own. */
import { MILLISECOND, SECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import { paperFigureConfig, type Scenario, scriptedRun } from './scenario-builders';

/** S1 is the figure's leader; S2 to S7 are its followers (a) to (f). */
export const FIGURE_7_LOGS = [
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6],
  [1, 1, 1, 4],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
  [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  [1, 1, 1, 4, 4, 4, 4],
  [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
] as const;

/** When the leader has found the matching entry in every follower's log. It then appends an entry in term 8. */
export const FIGURE_7_MATCHED_AT = 400 * MILLISECOND;
export const FIGURE_7_REPAIRED_AT = 900 * MILLISECOND;

const initial = FIGURE_7_LOGS.map((log) => ({ currentTerm: 7, votedFor: null, log }));

export const figure7Scenario: Scenario = {
  id: 'figure-7',
  topic: 'log',
  about: 'A new leader brings six diverged logs in line with its own, stepping nextIndex back one by one.',
  run: scriptedRun(7, paperFigureConfig(initial, SECOND), [
    [10, act.expireTimer(1)],
    [500, act.put('x', '8', { to: 1 })],
  ]),
  until: FIGURE_7_REPAIRED_AT,
};

export const figure7ConflictHintScenario: Scenario = {
  id: 'figure-7-hint',
  topic: 'log',
  about: 'The same with the conflict hint of the end of §5.3: a whole term is passed at once.',
  run: { ...figure7Scenario.run, config: paperFigureConfig(initial, SECOND, { conflictHint: true }) },
  until: FIGURE_7_REPAIRED_AT,
};

export const FIGURE_7_SCENARIOS: readonly Scenario[] = [figure7Scenario, figure7ConflictHintScenario];
