/** Builds challenges about a run that follows a plan. The answers come from what the run does next. */

import type { NonRaftRunConfig } from '../../engine/protocols/default-config';
import { withRulesDisabled } from '../../engine/protocols/default-config';
import type { NonRaftProtocolId } from '../../engine/protocols/protocol-definition';
import { type AnyAction, type AnyRun, type Microseconds, withActions } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import type { ClusterAtStep } from '../chapters';
import { raftGroupClusterAt } from '../chapters/locate-steps';
import {
  initialRunOfPlan,
  nextMatchingTransition,
  performPlanSteps,
  type ScenarioPlan,
} from '../protocols/scenario-plan';
import { ms, on } from '../vocabulary';
import type { SeededRandom } from './seeded-random';

/** Clients that ask once and wait for their answer. */
export const nonRetryingClientsConfig = (count: number): NonRaftRunConfig['clients'] => ({
  count,
  interval: 0,
  timeout: ms(20_000),
  patience: ms(60_000),
  isTrick: true,
});

/** The run that these steps produce and the time of its last action, or null if a step is never reached. */
export function runFromPlanSteps(
  protocol: NonRaftProtocolId,
  random: SeededRandom,
  steps: ScenarioPlan['steps'],
  config: ScenarioPlan['config'],
) {
  return performPlanSteps(
    initialRunOfPlan(protocol, { seed: random.runSeed, config: { servers: 5, ...config } }),
    steps,
  );
}

export const traceStateAt = ({ run }: Trace, time: Microseconds): ClusterAtStep => raftGroupClusterAt(run, 1, time);

/** The time `later` milliseconds after a rule next fires, or after `time` if it never does. */
export const timeAfterRuleFires = (trace: Trace, time: Microseconds, id: string, later: number): Microseconds =>
  (nextMatchingTransition(trace, time, on.rule(id))?.at ?? time) + ms(later);

/** The run with one more action just after `time`, and without any later ones. */
export const runForkedWithAction = ({ run }: Trace, time: Microseconds, action: AnyAction): AnyRun =>
  withActions(run, [{ at: time + 1, action, by: 'script' }]);

/** The run without its actions at or after `time`. */
export const withoutActionsFrom = ({ run }: Trace, time: Microseconds): AnyRun => ({
  ...run,
  actions: run.actions.filter((action) => action.at < time),
});

export const withRuleDisabled = ({ run }: Trace, rule: string): AnyRun => withRulesDisabled(run, [rule]);
