import type { Scenario } from '../scenario-builders';
import { electionCounterexamples } from './elections';
import { livenessCounterexamples } from './liveness';
import { logCounterexamples } from './logs';
import { membershipCounterexamples, readCounterexamples } from './membership-and-reads';
import { snapshotLeaseSessionCounterexamples } from './snapshots-leases-sessions';

/**
 * One run for each rule that can be turned off, which shows why the rule exists by failing without it and not with it.
 * For 22 rules, the shortest schedule is known, and the run takes at most twice as many steps.
 */
export const RULE_COUNTEREXAMPLES: readonly Scenario[] = [
  ...electionCounterexamples,
  ...logCounterexamples,
  ...membershipCounterexamples,
  ...readCounterexamples,
  ...snapshotLeaseSessionCounterexamples,
  ...livenessCounterexamples,
];
