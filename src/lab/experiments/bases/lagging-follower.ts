/**
 * A follower restarts missing some entries, and holding just as many that no other server has, like (f) in Figure 7.
 */

import { snapshotLastIndex } from '../../../engine/raft';
import {
  availableLeader,
  createRaftCluster,
  createRaftRun,
  MILLISECOND,
  type Microseconds,
  type RecordedAction,
  SECOND,
  type SimulatedCluster,
} from '../../../engine/sim';
import { seededRandomBetween } from '../../../engine/utils';
import { inOrder } from '../../raft/chaos-runs';
import type { ExperimentSettings } from '../experiment-parameters';
import { secondsToMicroseconds, type TrialSetup, trialConfig, trialHeartbeatInterval } from '../trial-setup';

/** A random stream that the simulation does not use. */
const RESTART_STREAM = 84;

/** Number of entries common to all logs. */
const SHARED = 10;

const COMPACT = 500 * MILLISECOND;
const RESTART = SECOND;

export const laggingFollowerTrialSetup: TrialSetup = {
  parameters: [
    'servers',
    'lag',
    'conflictHint',
    'snapshot',
    'batch',
    'pipeline',
    'latency',
    'jitter',
    'loss',
    'diskMin',
    'diskMax',
    'electionMin',
    'electionMax',
    'heartbeat',
  ],
  prepare(settings) {
    const config = { ...trialConfig(settings), initial: logsOf(settings) };
    return (seed) => {
      const run = { ...createRaftRun(seed, config), actions: actionsOf(settings, seed) };
      const restart = run.actions[run.actions.length - 1].at;
      const brokenPremise = (cluster: SimulatedCluster) => {
        if (cluster.time < restart) return null;
        const leader = availableLeader(cluster);
        if (leader === null) return cluster.time === restart ? 'noLeader' : null;
        return settings.snapshot === 1 && snapshotLastIndex(leader.server) < SHARED + settings.lag
          ? 'noSnapshot'
          : null;
      };
      return { run, cluster: createRaftCluster(run), limit: secondsToMicroseconds(60), brokenPremise };
    };
  },
};

function logsOf({ servers, lag }: ExperimentSettings) {
  const logOf = (term: number) => [...new Array<number>(SHARED).fill(1), ...new Array<number>(lag).fill(term)];
  return Array.from({ length: servers }, (_, i) => {
    const term = i === servers - 1 ? 2 : 3;
    return { currentTerm: term, votedFor: null, log: logOf(term) };
  });
}

function actionsOf(settings: ExperimentSettings, seed: number): RecordedAction[] {
  const { servers, snapshot } = settings;
  const actions: RecordedAction[] = [
    { at: 1, action: { type: 'crash', server: servers } },
    { at: 2, action: { type: 'expireTimer', server: 1 } },
  ];
  if (snapshot === 1) actions.push({ at: COMPACT, action: { type: 'compact', server: 1 } });
  // The restart is at a random point of the heartbeat interval, because catching up begins with the next heartbeat.
  const restart = RESTART + seededRandomBetween(seed, RESTART_STREAM, 0, 1, trialHeartbeatInterval(settings));
  return [...actions, { at: restart, action: { type: 'restart', server: servers } }];
}

// Servers that crash and are repaired independently.

/**
 * Each server's failures use the random stream at this number plus its ID. The simulation doesn't use these streams.
 */
const FAULT_STREAM = 820;

export const logRepairTrialSetup: TrialSetup = {
  parameters: [
    'servers',
    'uptime',
    'downtime',
    'length',
    'electionMin',
    'electionMax',
    'heartbeat',
    'latency',
    'jitter',
    'loss',
    'preVote',
    'checkQuorum',
  ],
  prepare(settings) {
    const config = trialConfig(settings);
    return (seed) => {
      const run = { ...createRaftRun(seed, config), actions: faultsOf(settings, seed) };
      return { run, cluster: createRaftCluster(run), limit: secondsToMicroseconds(settings.length) };
    };
  },
};

/**
 * Generates random crashes and restarts. Times between failures are uniform from 0 to twice their mean, and repair
 * times are uniform from 0.5 to 1.5 times their mean.
 */
function faultsOf(settings: ExperimentSettings, seed: number): RecordedAction[] {
  const [uptime, downtime, end] = [settings.uptime, settings.downtime, settings.length].map(secondsToMicroseconds);
  const actions: RecordedAction[] = [];
  for (let server = 1; server <= settings.servers; server++) {
    let n = 0;
    const next = (low: Microseconds, high: Microseconds) =>
      seededRandomBetween(seed, FAULT_STREAM + server, n++, low, high);
    for (let at = next(1, 2 * uptime); at < end; at += next(1, 2 * uptime)) {
      actions.push({ at, action: { type: 'crash', server } });
      at += next(Math.ceil(downtime / 2), Math.ceil(1.5 * downtime));
      actions.push({ at, action: { type: 'restart', server } });
    }
  }
  return inOrder(actions.filter(({ at }) => at < end));
}
