/** The base runs by name. */
import type { ProtocolTrialSetup, TrialSetup } from '../trial-setup';
import { continentsTrialSetup } from './continents';
import { failoverTrialSetup, quietClusterTrialSetup } from './failover';
import { laggingFollowerTrialSetup, logRepairTrialSetup } from './lagging-follower';
import { protocolComparisonTrialSetup } from './protocol-comparison';
import { readLoadTrialSetup } from './reads';
import { writeLoadTrialSetup } from './writes';

const BASES = {
  failover: failoverTrialSetup,
  repairs: logRepairTrialSetup,
  quiet: quietClusterTrialSetup,
  writes: writeLoadTrialSetup,
  lagging: laggingFollowerTrialSetup,
  reads: readLoadTrialSetup,
  continents: continentsTrialSetup,
  protocols: protocolComparisonTrialSetup,
} as const satisfies Record<string, TrialSetup | ProtocolTrialSetup>;

export type TrialSetupId = keyof typeof BASES;
export const TRIAL_SETUP_IDS = Object.keys(BASES) as TrialSetupId[];
export const trialSetupOf = <Id extends TrialSetupId>(id: Id): (typeof BASES)[Id] => BASES[id];
