/** How long a cluster has no leader after a crash, and how many terms the election takes (§9.3). */
import type { SimulatedCluster } from '../../../engine/sim';
import { advanceTrial, type ExperimentTrial, type TrialMeasurement } from '../trial-setup';

/** Time in milliseconds from the leader's crash until all running servers have heard from the new leader. */
export function measureLeaderlessTime(trial: ExperimentTrial): TrialMeasurement {
  const { cluster, limit } = trial;
  const crash = toCrash(trial);
  if (crash === null) return { value: null, at: 0 };
  const found = advanceTrial(trial, crash + limit, followsOne);
  return { value: found ? (cluster.time - crash) / 1000 : null, at: crash };
}

/** Number of terms that ended without a leader before the new leader's term. */
export function measureTermsWithoutLeader(trial: ExperimentTrial): TrialMeasurement {
  const { cluster, limit } = trial;
  const crash = toCrash(trial);
  if (crash === null) return { value: null, at: 0 };
  const before = highestTerm(cluster);
  const found = advanceTrial(trial, crash + limit, (now) => leaderTerm(now) > 0);
  return { value: found ? leaderTerm(cluster) - before - 1 : null, at: crash };
}

/** Simulates up to the run's last crash. Returns its time, or null if there is none. */
function toCrash(trial: ExperimentTrial): number | null {
  const crash = trial.run.actions.findLast(({ action }) => action.type === 'crash');
  if (crash === undefined) return null;
  advanceTrial(trial, crash.at);
  return crash.at;
}

/** Whether all running servers follow one running leader. */
function followsOne({ hosts }: SimulatedCluster): boolean {
  let leader = 0;
  for (const { status, server } of hosts) {
    if (status !== 'crashed' && server.role === 'leader' && server.currentTerm > 0) leader = server.id;
  }
  if (leader === 0) return false;
  const { currentTerm } = hosts[leader - 1].server;
  for (const { status, server } of hosts) {
    if (status === 'crashed') continue;
    if (server.currentTerm !== currentTerm || server.leader !== leader) return false;
  }
  return true;
}

export function highestTerm({ hosts }: SimulatedCluster): number {
  return Math.max(...hosts.map(({ server }) => server.currentTerm));
}

/** The newest term that has a running leader, or 0. */
function leaderTerm({ hosts }: SimulatedCluster): number {
  let term = 0;
  for (const { status, server } of hosts)
    if (status !== 'crashed' && server.role === 'leader') term = Math.max(term, server.currentTerm);
  return term;
}
