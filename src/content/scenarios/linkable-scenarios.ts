/** Raft's scenarios, with the data that's needed to open a link to one. */
import { LIVENESS_RULES } from '../../engine/raft';
import { MILLISECOND, type Microseconds } from '../../engine/sim';
import { SCENARIOS } from '.';
import type { Scenario } from './scenario-builders';
import { scenarioClimaxTime } from './scenario-climaxes';

interface ScenarioData extends Pick<Scenario, 'id' | 'topic' | 'run' | 'until'> {
  /** The rule that the scenario demonstrates by disabling it. */
  readonly rule?: string;
  /** The moment that the scenario is about, or null if it has none. Reading this may simulate the run. */
  readonly climax: Microseconds | null;
  /** When to start watching, if that's earlier than usual. */
  readonly start?: Microseconds;
}

const LEAD = 15 * MILLISECOND;
/** An action any longer before the climax would keep the reader waiting. */
const MAX_WAIT = 100 * MILLISECOND;

/** A cluster that only loses its leader looks the same afterward as before, so show the action that leads to it. */
function startOf(scenario: Scenario): Microseconds | undefined {
  if (!LIVENESS_RULES.some((rule) => rule === scenario.breaking?.rule)) return undefined;
  const climax = scenarioClimaxTime(scenario) ?? 0;
  const cause = scenario.run.actions.findLast(({ at }) => at < climax && at > climax - MAX_WAIT);
  return cause && Math.max(0, cause.at - LEAD);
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
    get start() {
      return startOf(scenario);
    },
  };
});
