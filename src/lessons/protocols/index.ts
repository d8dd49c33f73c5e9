/** The scenarios of the protocols beside Raft. */
import type { NonRaftProtocolId } from '../../engine/protocols/protocol-definition';
import { COUNTEREXAMPLE_PLANS } from './counterexamples';
import { NAIVE_REPLICATION_PLANS } from './naive-replication';
import { PAXOS_PLANS } from './paxos';
import { type ProtocolScenario, type ScenarioPlan, scenarioFromPlan } from './scenario-plan';
import { TWO_PHASE_COMMIT_PLANS } from './two-phase-commit';
import { VIEWSTAMPED_REPLICATION_PLANS } from './viewstamped-replication';
import { ZAB_PLANS } from './zab';

export { COUNTEREXAMPLE_PLANS };

export const SCENARIO_PLANS: Readonly<Record<NonRaftProtocolId, readonly ScenarioPlan[]>> = {
  'two-phase-commit': TWO_PHASE_COMMIT_PLANS,
  paxos: PAXOS_PLANS,
  zab: ZAB_PLANS,
  copying: NAIVE_REPLICATION_PLANS,
  'viewstamped-replication': VIEWSTAMPED_REPLICATION_PLANS,
};

/** Whether there are scenarios of a protocol beside Raft. */
export const hasScenarioPlans = (id: string): id is NonRaftProtocolId => Object.hasOwn(SCENARIO_PLANS, id);

/** A protocol's demonstrations, followed by a counterexample for each of its rules. */
export const scenarioPlansOf = (protocol: NonRaftProtocolId): readonly ScenarioPlan[] => [
  ...SCENARIO_PLANS[protocol],
  ...(COUNTEREXAMPLE_PLANS[protocol] ?? []),
];

/** Cached, because resolving the times of a plan simulates its run up to each step. */
const carriedOut = new Map<ScenarioPlan, ProtocolScenario>();

/** The scenario with this id, or the protocol's first one. */
export function protocolScenario(protocol: NonRaftProtocolId, id: string | null): ProtocolScenario {
  const plans = scenarioPlansOf(protocol);
  const plan = plans.find((one) => one.id === id) ?? plans[0];
  const scenario = carriedOut.get(plan) ?? scenarioFromPlan(protocol, plan);
  carriedOut.set(plan, scenario);
  return scenario;
}
