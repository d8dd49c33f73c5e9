/** Availability of a cluster, and how often its leader changes. */

import {
  advanceCluster,
  advanceClusterUntil,
  availableLeader,
  type Microseconds,
  type SimulatedCluster,
} from '../../../engine/sim';
import { advanceTrial, type ExperimentTrial, leaveOut, type TrialMeasurement } from '../trial-setup';
import { highestTerm } from './leaderless';

/**
 * The percentage of time in which the cluster is available, not counting the first election unless it takes more
 * than three timeouts. `at` is the start of the longest outage.
 */
export function availabilityPercent({ cluster, run, limit }: ExperimentTrial): TrialMeasurement {
  let since = -1;
  let last: Microseconds = 0;
  let wasUp = false;
  let up = 0;
  let downSince: Microseconds = 0;
  let longest = { length: 0, at: 0 };
  const account = (now: Microseconds, isUp: boolean): void => {
    if (since < 0 && !isUp) return;
    if (since < 0) since = now;
    else if (wasUp) up += now - last;
    if (wasUp && !isUp) downSince = now;
    if (!isUp && now - downSince > longest.length) longest = { length: now - downSince, at: downSince };
    last = now;
    wasUp = isUp;
  };
  advanceClusterUntil(cluster, run, limit, (now) => {
    account(now.time, availableLeader(now) !== null);
    return false;
  });
  if (since < 0) return { value: 0, at: 0 };
  account(limit, wasUp);
  since = Math.min(since, 3 * run.config.timing.electionMax);
  return { value: limit > since ? (up * 100) / (limit - since) : 100, at: longest.at };
}

/** New leaders per minute, not counting the first. `at` is the time of the first change. */
export function leaderChangesPerMinute({ cluster, run, limit }: ExperimentTrial): TrialMeasurement {
  let term = 0;
  let changes = -1;
  let since: Microseconds = 0;
  let at: Microseconds = 0;
  advanceClusterUntil(cluster, run, limit, (now) => {
    for (const { status, server } of now.hosts) {
      if (server.role !== 'leader' || status === 'crashed' || server.currentTerm <= term) continue;
      term = server.currentTerm;
      changes++;
      if (changes === 0) since = now.time;
      if (changes === 1) at = now.time;
    }
    return false;
  });
  if (changes < 0) return leaveOut('noLeader');
  return { value: limit > since ? (changes * 60_000_000) / (limit - since) : 0, at: at === 0 ? since : at };
}

/**
 * Elections per hour after the first leader, whether or not they're won. Each new term counts as one election. `at` is
 * the start of the first one.
 */
export function electionsPerHour({ cluster, run, limit }: ExperimentTrial): TrialMeasurement {
  if (!advanceClusterUntil(cluster, run, limit, ({ hosts }) => hosts.some(({ server }) => server.role === 'leader')))
    return leaveOut('noLeader');
  const since = cluster.time;
  const first = highestTerm(cluster);
  const found = advanceClusterUntil(cluster, run, limit, (now) => highestTerm(now) > first);
  const at = found ? cluster.time : since;
  advanceCluster(cluster, run, limit);
  return { value: ((highestTerm(cluster) - first) * 3_600_000_000) / (limit - since), at };
}

// How long a restarted server needs to catch up.

/**
 * Time in milliseconds from the last restart until that server has the same last entry and commit index as the leader.
 */
export function measureRecoveryTime(trial: ExperimentTrial): TrialMeasurement {
  const { cluster, run, limit } = trial;
  const restart = run.actions.findLast(({ action }) => action.type === 'restart');
  if (restart === undefined || restart.action.type !== 'restart') return { value: null, at: 0 };
  const { server } = restart.action;
  advanceTrial(trial, restart.at);
  const found = advanceTrial(trial, restart.at + limit, (now) => hasAll(now, server));
  return { value: found ? (cluster.time - restart.at) / 1000 : null, at: restart.at };
}

function hasAll({ hosts }: SimulatedCluster, id: number): boolean {
  const { log, commitIndex, currentTerm } = hosts[id - 1].server;
  for (const { status, server } of hosts) {
    if (status !== 'up' || server.role !== 'leader' || server.currentTerm < currentTerm) continue;
    return log.index === server.log.index && log.term === server.log.term && commitIndex === server.commitIndex;
  }
  return false;
}
