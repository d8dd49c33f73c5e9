import type { RuleSwitch } from '../../engine/raft';
import { assert } from '../../engine/utils';
import { CHAPTER_SCENARIOS } from './chapter-scenarios';
import { FIGURE_7_SCENARIOS } from './figure7';
import { FIGURE_8_SCENARIOS } from './figure8';
import { MEMBERSHIP_SCENARIOS } from './membership';
import { MULTI_RAFT_SCENARIOS } from './multi-raft';
import { OPERATOR_SCENARIOS } from './operator-scenarios';
import { RANDOM_TIMEOUT_SCENARIOS } from './random-timeouts';
import { READ_SCENARIOS } from './reads';
import type { Scenario } from './scenario-builders';
import { RULE_COUNTEREXAMPLES } from './shortest';
import { SNAPSHOT_SCENARIOS } from './snapshots';
import { STABLE_LEADERSHIP_SCENARIOS } from './stable-leadership';

export * from './chapter-scenarios';
export { FIGURE_7_LOGS, FIGURE_7_MATCHED_AT, FIGURE_7_REPAIRED_AT, figure7Scenario } from './figure7';
export { FIGURE_8_TIMES, figure8CommitScenario, figure8Scenario, figure8UnsafeScenario } from './figure8';
export * from './membership';
export { manyGroupsScenario } from './multi-raft';
export * from './operator-scenarios';
export { replicationScenario } from './random-timeouts';
export * from './reads';
export * from './scenario-builders';
export { entryAfterSnapshotKeptScenario, installSnapshotScenario, logsGrowScenario } from './snapshots';
export * from './stable-leadership';

export const SCENARIOS: readonly Scenario[] = [
  ...RANDOM_TIMEOUT_SCENARIOS,
  ...FIGURE_7_SCENARIOS,
  ...FIGURE_8_SCENARIOS,
  ...MEMBERSHIP_SCENARIOS,
  ...SNAPSHOT_SCENARIOS,
  ...STABLE_LEADERSHIP_SCENARIOS,
  ...READ_SCENARIOS,
  ...MULTI_RAFT_SCENARIOS,
  ...OPERATOR_SCENARIOS,
  ...CHAPTER_SCENARIOS,
  ...RULE_COUNTEREXAMPLES,
];

export function counterexampleScenarioFor(rule: RuleSwitch): Scenario {
  const found = SCENARIOS.find(({ breaking }) => breaking?.rule === rule);
  assert(found !== undefined, 'every rule has a scenario that breaks it');
  return found;
}

export function findScenario(id: string): Scenario | null {
  return SCENARIOS.find((scenario) => scenario.id === id) ?? null;
}
