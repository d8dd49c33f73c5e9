/** The parts of an experiment: base runs, which turn settings and a seed into a trial, and measures. */

import type { LeaderCrashRun } from '../../content/protocols/comparison-runs';
import { defaultRaftOptions } from '../../engine/raft';
import type { SimulatedCluster } from '../../engine/sim';
import {
  defaultRunConfig,
  type LinkQuality,
  MILLISECOND,
  type Microseconds,
  type Run,
  type RunConfig,
  SECOND,
} from '../../engine/sim';
import type { ExperimentParameterId, ExperimentSettings } from './experiment-parameters';

/** A run to measure. */
export interface ExperimentTrial {
  readonly run: Run;
  /** The run's cluster, at its start or later. Measuring advances it. */
  readonly cluster: SimulatedCluster;
  /** The latest time to simulate the run to. Measures that begin at a crash or a restart count it from that moment. */
  readonly limit: Microseconds;
}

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
  /** The measured value, or null if there was nothing to measure, as when the event being waited for never happened. */
  readonly value: number | null;
  /** The most interesting moment in the run. */
  readonly at: Microseconds;
}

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
