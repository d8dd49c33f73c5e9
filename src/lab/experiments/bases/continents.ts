/** A server on each of five continents. */
import { createRaftCluster, createRaftRun, LOCAL_ROUND_TRIP, MILLISECOND, pairsOf } from '../../../engine/sim';
import { durationRangeOf, onlyLeaders, secondsToMicroseconds, type TrialSetup, trialConfig } from '../trial-setup';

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

const SITES = ['us-east-1', 'sa-east-1', 'eu-west-1', 'ap-northeast-1', 'ap-southeast-2'].map((name, i) => ({
  name,
  servers: [i + 1],
}));

/** How much longer than the mean a message may take, as a fraction. */
const JITTER = 0.05;

const WRITE_EVERY = 800 * MILLISECOND;

const latencyOf = (roundTrip: number) => durationRangeOf(roundTrip / 2, (roundTrip / 2) * (1 + JITTER));

export const continentsTrialSetup: TrialSetup = {
  parameters: ['leader', 'client', 'electionMin', 'electionMax', 'heartbeat', 'diskMin', 'diskMax', 'loss', 'length'],
  prepare(settings) {
    const config = trialConfig({ ...settings, servers: AWS_REGIONS.length });
    // Client messages use the default link quality, and each pair of servers has its own.
    const network = {
      latency: latencyOf(ROUND_TRIPS[settings.client - 1][settings.leader - 1] || LOCAL_ROUND_TRIP / MILLISECOND),
      shape: 'uniform',
      loss: Math.round(settings.loss * 10_000),
      duplication: 0,
    } as const;
    const clients = { ...config.clients, count: 1, interval: WRITE_EVERY, timeout: secondsToMicroseconds(5) };
    const roundTrips = pairsOf(SITES).map((pair) => {
      const { min, max } = latencyOf(ROUND_TRIPS[pair.one][pair.other]);
      return { ...pair, time: { min: 2 * min, max: 2 * max } };
    });
    // The first microseconds are unused, which keeps the results that were measured with these seeds.
    const start = { at: 2 * roundTrips.length + 1, action: { type: 'expireTimer', server: settings.leader } } as const;
    const brokenPremise = onlyLeaders((id) => id === settings.leader);
    return (seed) => {
      const run = {
        ...createRaftRun(seed, { ...config, network, clients, sites: SITES, roundTrips }),
        actions: [start],
      };
      return { run, cluster: createRaftCluster(run), limit: secondsToMicroseconds(settings.length), brokenPremise };
    };
  },
};
