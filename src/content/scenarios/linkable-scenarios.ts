/** The scenarios of Raft with what a link to one needs. */
import type { Microseconds } from '../../engine/sim';
import { SCENARIOS } from '.';
import type { Scenario } from './scenario-builders';
import { scenarioClimaxTime } from './scenario-climaxes';

interface ScenarioData extends Pick<Scenario, 'id' | 'topic' | 'run' | 'until'> {
  /** The rule that it shows by breaking it. */
  readonly rule?: string;
  /** The instant that it is about; null if it has none. Reading it may simulate the run. */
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
