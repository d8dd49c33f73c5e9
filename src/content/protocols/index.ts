import type { NonRaftProtocolId } from '../../engine/protocols/protocol-definition';
import { COUNTEREXAMPLE_PLANS } from './counterexamples';
import { NAIVE_REPLICATION_SCENARIO_PLANS } from './naive-replication';
import { PAXOS_SCENARIO_PLANS } from './paxos';
import { type NonRaftScenario, type ScenarioPlan, scenarioFromPlan } from './scenario-plan';
import { TWO_PHASE_COMMIT_SCENARIO_PLANS } from './two-phase-commit';
import { VIEWSTAMPED_SCENARIO_PLANS } from './viewstamped-replication';
import { ZAB_SCENARIO_PLANS } from './zab';

export { COUNTEREXAMPLE_PLANS };

export const SCENARIO_PLANS: Readonly<Record<NonRaftProtocolId, readonly ScenarioPlan[]>> = {
  'two-phase-commit': TWO_PHASE_COMMIT_SCENARIO_PLANS,
  paxos: PAXOS_SCENARIO_PLANS,
  zab: ZAB_SCENARIO_PLANS,
  copying: NAIVE_REPLICATION_SCENARIO_PLANS,
  'viewstamped-replication': VIEWSTAMPED_SCENARIO_PLANS,
};

export const hasScenarioPlans = (id: string): id is NonRaftProtocolId => Object.hasOwn(SCENARIO_PLANS, id);

/** A protocol's demonstrations, followed by its counterexamples. */
export const scenarioPlansOf = (protocol: NonRaftProtocolId): readonly ScenarioPlan[] => [
  ...SCENARIO_PLANS[protocol],
  ...(COUNTEREXAMPLE_PLANS[protocol] ?? []),
];

/** Cached, because resolving the times of a plan simulates its run up to each step. */
const carriedOut = new Map<ScenarioPlan, NonRaftScenario>();

/** The scenario with this id, or the protocol's first one. */
export function nonRaftScenarioById(protocol: NonRaftProtocolId, id: string | null): NonRaftScenario {
  const plans = scenarioPlansOf(protocol);
  const plan = plans.find((one) => one.id === id) ?? plans[0];
  const scenario = carriedOut.get(plan) ?? scenarioFromPlan(protocol, plan);
  carriedOut.set(plan, scenario);
  return scenario;
}
