/** The parts of an experiment: base runs, which turn settings and a seed into a trial, and measures. */

import type { LeaderCrashRun } from '../../content/protocols/comparison-runs';
import { defaultRaftOptions } from '../../engine/raft';
import {
  advanceClusterUntil,
  defaultRunConfig,
  type LinkQuality,
  MILLISECOND,
  type Microseconds,
  type Run,
  type RunConfig,
  SECOND,
  type SimulatedCluster,
} from '../../engine/sim';
import type { ExperimentParameterId, ExperimentSettings } from './experiment-parameters';

/** Why a trial can't measure what its label says. Saved results refer to these by position, so add to the end. */
export const LEFT_OUT_REASONS = [
  'leaderMoved',
  'earlyElection',
  'noLeader',
  'noSnapshot',
  'unanswered',
  'overloaded',
  'followerBehind',
] as const;
export type LeftOutReason = (typeof LEFT_OUT_REASONS)[number];

/** A run to measure. */
export interface ExperimentTrial {
  readonly run: Run;
  /** The run's cluster, at its start or later. Measuring advances it. */
  readonly cluster: SimulatedCluster;
  /** The latest time to simulate the run to. Measures that begin at a crash or a restart count it from that moment. */
  readonly limit: Microseconds;
  /** Why the cluster isn't in the state that the trial assumes, or null if it is. */
  readonly brokenPremise?: (cluster: SimulatedCluster) => LeftOutReason | null;
}

/** Simulates a trial until `enough` is true, and returns whether it was. A broken premise stops the trial for good. */
export function advanceTrial(
  { cluster, run, brokenPremise }: ExperimentTrial,
  until: Microseconds,
  enough: (cluster: SimulatedCluster) => boolean = () => false,
): boolean {
  const isBroken = () => Boolean(brokenPremise?.(cluster));
  return !isBroken() && advanceClusterUntil(cluster, run, until, () => isBroken() || enough(cluster)) && !isBroken();
}

/** The premise that only certain servers ever become the leader. */
export const onlyLeaders =
  (mayLead: (id: number) => boolean) =>
  ({ hosts }: SimulatedCluster) =>
    hosts.some(({ id, server }) => server.role === 'leader' && !mayLead(id)) ? 'leaderMoved' : null;

/** A setup for runs that compare the four protocols. */
export interface ProtocolTrialSetup {
  readonly parameters: readonly ExperimentParameterId[];
  readonly compare: (settings: ExperimentSettings) => (seed: number) => LeaderCrashRun;
}

export interface TrialSetup {
  /** The parameters that affect this setup. */
  readonly parameters: readonly ExperimentParameterId[];
  /**
   * Does the work that all trials with these settings share, and returns a function that creates the trial for a seed.
   */
  readonly prepare: (settings: ExperimentSettings) => (seed: number) => ExperimentTrial;
}

/** The result of one trial. */
export interface TrialMeasurement {
  /** The measured value, or null if the trial is left out or the awaited event didn't happen in time. */
  readonly value: number | null;
  /** The most interesting moment in the run. */
  readonly at: Microseconds;
  readonly leftOut?: LeftOutReason;
}

export const leaveOut = (leftOut: LeftOutReason, at: Microseconds = 0): TrialMeasurement => ({
  value: null,
  at,
  leftOut,
});

export const msToMicroseconds = (milliseconds: number): Microseconds => Math.round(milliseconds * MILLISECOND);
export const secondsToMicroseconds = (seconds: number): Microseconds => Math.round(seconds * SECOND);

export const durationRangeOf = (min: number, max: number) => ({
  min: msToMicroseconds(min),
  max: msToMicroseconds(Math.max(min, max)),
});

/** The default quality of all links. */
export function trialLinkQuality({ latency, jitter, loss }: ExperimentSettings): LinkQuality {
  return {
    latency: durationRangeOf(latency, latency + jitter),
    shape: 'uniform',
    loss: Math.round(loss * 10_000),
    duplication: 0,
  };
}

/** The heartbeat interval, which defaults to half of the shortest election timeout. */
export function trialHeartbeatInterval({ heartbeat, electionMin }: ExperimentSettings): Microseconds {
  return Math.max(1000, msToMicroseconds(heartbeat === 0 ? electionMin / 2 : heartbeat));
}

/** The configuration for these settings, without clients. */
export function trialConfig(settings: ExperimentSettings): RunConfig {
  const base = defaultRunConfig(settings.servers);
  const { electionMin, electionMax, diskMin, diskMax } = settings;
  return {
    ...base,
    options: {
      ...defaultRaftOptions(),
      preVote: settings.preVote === 1,
      checkQuorum: settings.checkQuorum === 1,
      conflictHint: settings.conflictHint === 1,
      pipeline: settings.pipeline === 1,
      batchMax: settings.batch,
      ...(settings.heartbeatsWait === 1 ? { heartbeatsWait: true } : {}),
    },
    timing: {
      electionMin: msToMicroseconds(electionMin),
      electionMax: msToMicroseconds(electionMax),
      heartbeat: trialHeartbeatInterval(settings),
    },
    network: trialLinkQuality(settings),
    disk: durationRangeOf(diskMin, diskMax),
    clients: { ...base.clients, count: 0 },
  };
}
