/** A server on each of five continents. */
import { createRaftCluster, createRaftRun, MILLISECOND, type RecordedAction } from '../../../engine/sim';
import type { ExperimentSettings } from '../experiment-parameters';
import { durationRangeOf, secondsToMicroseconds, type TrialSetup, trialConfig } from '../trial-setup';

/** The regions of S1 to S5: Amazon's us-east-1, sa-east-1, eu-west-1, ap-northeast-1 and ap-southeast-2. */
export const AWS_REGIONS = ['virginia', 'saoPaulo', 'ireland', 'tokyo', 'sydney'] as const;

/**
 * The mean round-trip times between the regions in milliseconds, with one row per region. They were measured in 2017
 * and published in the table "Latency Between AWS Global Regions" at
 * acomputerscientistlearnsaws.blogspot.com/2017/04/aws-regions.html.
 */
const ROUND_TRIPS = [
  [0, 119.5, 80.55, 145.3, 230],
  [119.5, 0, 191.3, 256.8, 322.5],
  [80.55, 191.3, 0, 212.4, 309.6],
  [145.3, 256.8, 212.4, 0, 103.9],
  [230, 322.5, 309.6, 103.9, 0],
] as const;

/** Round trip within a region, in milliseconds. */
const LOCAL_TRIP = 1;

/** How much longer than the mean a message may take, as a fraction. */
const JITTER = 0.05;

const WRITE_EVERY = 800 * MILLISECOND;

/** Round trip between two regions in milliseconds. Regions are numbered from 1. */
function regionRoundTripMs(one: number, other: number): number {
  return one === other ? LOCAL_TRIP : ROUND_TRIPS[one - 1][other - 1];
}

export const continentsTrialSetup: TrialSetup = {
  parameters: ['leader', 'client', 'electionMin', 'electionMax', 'heartbeat', 'diskMin', 'diskMax', 'loss', 'length'],
  prepare(settings) {
    const config = trialConfig({ ...settings, servers: AWS_REGIONS.length });
    // Client messages use the default link quality, and each pair of servers has its own.
    const network = qualityOf(settings, regionRoundTripMs(settings.client, settings.leader));
    const clients = { ...config.clients, count: 1, interval: WRITE_EVERY, timeout: secondsToMicroseconds(5) };
    const actions = actionsOf(settings);
    return (seed) => {
      const run = { ...createRaftRun(seed, { ...config, network, clients }), actions };
      return { run, cluster: createRaftCluster(run), limit: secondsToMicroseconds(settings.length) };
    };
  },
};

function actionsOf(settings: ExperimentSettings): RecordedAction[] {
  const actions: RecordedAction[] = [];
  for (let from = 1; from <= AWS_REGIONS.length; from++) {
    for (let to = 1; to <= AWS_REGIONS.length; to++) {
      if (from === to) continue;
      const quality = qualityOf(settings, regionRoundTripMs(from, to));
      actions.push({ at: actions.length + 1, action: { type: 'setLink', from, to, quality } });
    }
  }
  return [...actions, { at: actions.length + 1, action: { type: 'expireTimer', server: settings.leader } }];
}

function qualityOf({ loss }: ExperimentSettings, trip: number) {
  const quality = { shape: 'uniform', loss: Math.round(loss * 10_000), duplication: 0 } as const;
  return { ...quality, latency: durationRangeOf(trip / 2, (trip / 2) * (1 + JITTER)) };
}
