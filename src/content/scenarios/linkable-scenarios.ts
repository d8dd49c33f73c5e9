/** Raft's scenarios, with the data that's needed to open a link to one. */
import type { Microseconds } from '../../engine/sim';
import { SCENARIOS } from '.';
import type { Scenario } from './scenario-builders';
import { scenarioClimaxTime } from './scenario-climaxes';

interface ScenarioData extends Pick<Scenario, 'id' | 'topic' | 'run' | 'until'> {
  /** The rule that the scenario demonstrates by disabling it. */
  readonly rule?: string;
  /** The moment that the scenario is about, or null if it has none. Reading this may simulate the run. */
  readonly climax: Microseconds | null;
}

export const LINKABLE_RAFT_SCENARIOS: readonly ScenarioData[] = SCENARIOS.map((scenario) => {
  const { id, topic, breaking, run, until } = scenario;
  return {
    id,
    topic: breaking === undefined ? topic : 'shortest',
    rule: breaking?.rule,
    run,
    until,
    get climax() {
      return scenarioClimaxTime(scenario);
    },
  };
});
