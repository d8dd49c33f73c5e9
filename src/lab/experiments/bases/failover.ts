/**
 * A leader sends heartbeats to all servers, so that their timers start together, and crashes before it sends the next
 * ones (§9.3). Its election is nearly instant and doesn't depend on the seed, so all trials share that part.
 */

import {
  advanceCluster,
  advanceClusterUntil,
  cloneRaftCluster,
  createRaftCluster,
  createRaftRun,
  type Microseconds,
  type RecordedAction,
  type Run,
  SECOND,
} from '../../../engine/sim';
import { seededRandomBetween } from '../../../engine/utils';
import type { ExperimentSettings } from '../experiment-parameters';
import {
  durationRangeOf,
  msToMicroseconds,
  secondsToMicroseconds,
  type TrialSetup,
  trialConfig,
  trialHeartbeatInterval,
  trialLinkQuality,
} from '../trial-setup';

/** A random stream that the simulation does not use. */
const CRASH_STREAM = 81;

/** The one-way latency until the leader is elected, in microseconds. */
const SETUP_LATENCY = 50;
const QUIET_LINK = { shape: 'uniform', loss: 0, duplication: 0 } as const;
const FIRST_TIMEOUT_AT: Microseconds = 1000;
/** A time at which the votes have been granted, and the responses are in flight. */
const VOTED = FIRST_TIMEOUT_AT + SETUP_LATENCY + 20;
/** A time just before the responses arrive. */
const PREPARED = FIRST_TIMEOUT_AT + 2 * SETUP_LATENCY - 1;
/** A time at which the heartbeats are in flight. */
const SENT = PREPARED + 30;

/** Maximum time to wait for a leader. With equal timeouts there may never be one. */
const FAILOVER_LIMIT: Microseconds = 100 * SECOND;

export const failoverTrialSetup: TrialSetup = {
  parameters: [
    'servers',
    'electionMin',
    'electionMax',
    'heartbeat',
    'latency',
    'jitter',
    'loss',
    'diskMin',
    'diskMax',
    'skew',
    'unequal',
    'preVote',
  ],
  prepare(settings) {
    const before = runBefore(settings);
    const start = createRaftCluster(before);
    advanceCluster(start, before, PREPARED);
    const elected = electedAt(start, before);
    return (seed) => {
      const failure = crash(settings, seed, elected);
      return {
        run: { ...before, seed, actions: [...before.actions, failure] },
        cluster: cloneRaftCluster(start),
        limit: FAILOVER_LIMIT,
        brokenPremise: ({ time, hosts }) =>
          time < failure.at && hosts.some(({ id, server }) => id !== settings.servers && server.role !== 'follower')
            ? 'earlyElection'
            : null,
      };
    };
  },
};

/** The run up to the crash. */
function runBefore(settings: ExperimentSettings): Run {
  const { servers } = settings;
  const config = trialConfig(settings);
  const others = Array.from({ length: servers - 1 }, (_, i) => i + 1);
  const swift = { ...QUIET_LINK, latency: { min: SETUP_LATENCY, max: SETUP_LATENCY } };
  // The heartbeats are sent together and arrive slightly apart.
  const last = { ...QUIET_LINK, latency: { min: SETUP_LATENCY, max: SETUP_LATENCY + msToMicroseconds(settings.skew) } };
  const disk = durationRangeOf(settings.diskMin, settings.diskMax);
  const lengths = lengthsOf(settings);
  const actions: RecordedAction[] = [
    { at: FIRST_TIMEOUT_AT, action: { type: 'expireTimer', server: servers } },
    ...others.map((to, i) => ({
      at: VOTED + i,
      action: { type: 'setLink', from: servers, to, quality: last } as const,
    })),
    ...others.map((server, i) => ({ at: VOTED + 10 + i, action: { type: 'setDisk', server, latency: disk } as const })),
    // Cut the links from followers with short logs, or the leader would repair them and the logs would become equal.
    ...others
      .filter((id) => lengths[id - 1] < lengths[servers - 1])
      .map((from, i) => ({ at: SENT + i, action: { type: 'cut', from, to: servers } as const })),
    { at: SENT + 10, action: { type: 'setNetwork', quality: trialLinkQuality(settings) } },
    { at: SENT + 11, action: { type: 'setOptions', options: { ...config.options, noop: false } } },
  ];
  const initial = lengths.map((length) => ({ currentTerm: 1, votedFor: null, log: new Array<number>(length).fill(1) }));
  // PreVote would add another round to the first election.
  const options = { ...config.options, noop: false, preVote: false, checkQuorum: false };
  return { ...createRaftRun(0, { ...config, options, network: swift, disk: { min: 0, max: 0 }, initial }), actions };
}

/**
 * The lengths of the logs. If they differ, each server has one entry fewer than the one before it, and the leader has
 * as many as the longest log among its voters. With five servers, two of the four that survive the crash then can't
 * win.
 */
function lengthsOf({ servers, unequal }: ExperimentSettings): number[] {
  const lengths = Array.from({ length: servers - 1 }, (_, i) => (unequal === 1 ? servers - 1 - i : 1));
  return [...lengths, unequal === 1 ? Math.floor(servers / 2) : 1];
}

/** When the leader has received the votes and sends its heartbeats. */
function electedAt(start: ReturnType<typeof createRaftCluster>, run: Run): Microseconds {
  const cluster = cloneRaftCluster(start);
  advanceClusterUntil(cluster, run, SENT, ({ hosts }) => hosts[hosts.length - 1].server.role === 'leader');
  return cluster.time;
}

/** Crashes the leader at a random time of the heartbeat interval. */
function crash(settings: ExperimentSettings, seed: number, elected: Microseconds): RecordedAction {
  const at = elected + seededRandomBetween(seed, CRASH_STREAM, 0, 1, trialHeartbeatInterval(settings));
  return { at: Math.max(at, SENT + 12), action: { type: 'crash', server: settings.servers } };
}

// A cluster with no clients and no actions, so that only its settings have an effect.

export const quietClusterTrialSetup: TrialSetup = {
  parameters: [
    'servers',
    'loss',
    'latency',
    'jitter',
    'electionMin',
    'electionMax',
    'heartbeat',
    'preVote',
    'checkQuorum',
    'length',
    'diskMin',
    'diskMax',
    'heartbeatsWait',
  ],
  prepare(settings) {
    const config = trialConfig(settings);
    return (seed) => {
      const run = createRaftRun(seed, config);
      return { run, cluster: createRaftCluster(run), limit: secondsToMicroseconds(settings.length) };
    };
  },
};
