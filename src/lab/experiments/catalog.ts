/** The built-in experiments. */
import type { Experiment, ExperimentVariant } from './experiment';
import type { PartialExperimentSettings } from './experiment-parameters';

/** An election timeout range, named as in Figure 16. */
export function timeoutRangeVariant(
  min: number,
  max: number,
  panels: readonly number[],
  trials?: number,
): ExperimentVariant {
  const settings = { electionMin: min, electionMax: max };
  return { id: `${min}-${max}`, settings, panels, ...(trials === undefined ? {} : { trials }) };
}

/**
 * Both panels of Figure 16, each of which includes the 150–300 ms timeout range. The disk, skew, and log lengths are
 * chosen to reproduce the published curves.
 */
const FIGURE_16: Omit<Experiment, 'seed'> = {
  id: 'figure-16',
  base: 'failover',
  settings: { servers: 5, latency: 0.05, diskMin: 1, diskMax: 7, skew: 1, unequal: 1 },
  variants: [
    timeoutRangeVariant(150, 150, [0], 100),
    timeoutRangeVariant(150, 151, [0]),
    timeoutRangeVariant(150, 155, [0]),
    timeoutRangeVariant(150, 175, [0]),
    timeoutRangeVariant(150, 200, [0]),
    timeoutRangeVariant(12, 24, [1]),
    timeoutRangeVariant(25, 50, [1]),
    timeoutRangeVariant(50, 100, [1]),
    timeoutRangeVariant(100, 200, [1]),
    timeoutRangeVariant(150, 300, [0, 1]),
  ],
  sweep: null,
  trials: 1000,
  measure: 'leaderless',
};

const variants = (all: Readonly<Record<string, PartialExperimentSettings>>): ExperimentVariant[] =>
  Object.entries(all).map(([id, settings]) => ({ id, settings }));

const ONE = variants({ all: {} });

const STABILIZERS = variants({
  plain: {},
  preVote: { preVote: 1 },
  checkQuorum: { checkQuorum: 1 },
  both: { preVote: 1, checkQuorum: 1 },
});

/** One variant per protocol, in the order of `COMPARED_PROTOCOLS`. */
const PROTOCOLS = variants({
  twoPhaseCommit: { protocol: 1 },
  paxos: { protocol: 2 },
  zab: { protocol: 3 },
  raft: { protocol: 4 },
});

const DEFINITIONS: readonly Omit<Experiment, 'seed'>[] = [
  FIGURE_16,
  {
    id: 'split-votes',
    base: 'failover',
    settings: { latency: 5, diskMin: 0, diskMax: 0, electionMin: 150 },
    variants: variants({ servers3: { servers: 3 }, servers5: { servers: 5 }, servers9: { servers: 9 } }),
    sweep: { parameter: 'electionMax', values: [151, 155, 160, 170, 185, 200, 225, 250, 300, 400] },
    trials: 300,
    measure: 'lostTerms',
  },
  {
    id: 'availability',
    base: 'repairs',
    settings: { uptime: 20, downtime: 5, length: 120 },
    variants: ONE,
    sweep: { parameter: 'servers', values: [3, 4, 5, 6, 7, 8, 9] },
    trials: 40,
    measure: 'available',
  },
  {
    id: 'throughput',
    base: 'writes',
    settings: { latency: 1, jitter: 0.5, length: 3, writers: 9, slowFollowers: 3 },
    variants: variants({
      single: { batch: 1 },
      batch: { batch: 8 },
      pipeline: { batch: 1, pipeline: 1 },
      both: { batch: 8, pipeline: 1 },
    }),
    sweep: { parameter: 'slow', values: [0, 5, 20, 50] },
    trials: 10,
    measure: 'operationRate',
  },
  {
    id: 'write-latency',
    base: 'writes',
    settings: { latency: 1, jitter: 0.5, length: 3, writers: 9, batch: 8, pipeline: 1 },
    variants: variants({
      slow1: { slowFollowers: 1 },
      slow2: { slowFollowers: 2 },
      slow3: { slowFollowers: 3 },
    }),
    sweep: { parameter: 'slow', values: [0, 5, 10, 20, 40] },
    trials: 10,
    measure: 'writeLatency',
  },
  {
    id: 'churn-loss',
    base: 'quiet',
    settings: { latency: 10, jitter: 10, heartbeat: 50, length: 60 },
    variants: STABILIZERS,
    sweep: { parameter: 'loss', values: [0, 5, 10, 15, 20, 25, 30, 40] },
    trials: 30,
    measure: 'leaderChanges',
  },
  {
    id: 'churn-latency',
    base: 'quiet',
    settings: { jitter: 20, heartbeat: 50, length: 60 },
    variants: STABILIZERS,
    sweep: { parameter: 'latency', values: [5, 20, 40, 60, 80, 100, 120] },
    trials: 20,
    measure: 'leaderChanges',
  },
  {
    id: 'recovery',
    base: 'lagging',
    settings: { latency: 5, jitter: 5 },
    variants: variants({
      plain: {},
      hint: { conflictHint: 1 },
      snapshot: { snapshot: 1 },
    }),
    sweep: { parameter: 'lag', values: [1, 10, 30, 100, 300, 900] },
    trials: 20,
    measure: 'recovery',
  },
  {
    id: 'read-rate',
    base: 'reads',
    settings: { latency: 2, jitter: 1, length: 4 },
    variants: variants({ log: { reads: 0 }, readIndex: { reads: 1 }, lease: { reads: 2 }, stale: { reads: 3 } }),
    sweep: { parameter: 'latency', values: [0.5, 1, 2, 5, 10] },
    trials: 10,
    measure: 'readRate',
  },
  {
    id: 'staleness',
    base: 'reads',
    settings: { latency: 2, jitter: 1, length: 4 },
    variants: variants({ log: { reads: 0 }, readIndex: { reads: 1 }, lease: { reads: 2 }, stale: { reads: 3 } }),
    sweep: { parameter: 'loss', values: [0, 5, 10, 20, 30] },
    trials: 10,
    measure: 'staleness',
  },
  {
    id: 'continents',
    base: 'continents',
    settings: { electionMin: 1500, electionMax: 3000, heartbeat: 500, length: 40 },
    variants: [1, 2, 3, 4, 5].map((leader) => ({ id: `leader${leader}`, settings: { leader } })),
    sweep: { parameter: 'client', values: [1, 2, 3, 4, 5] },
    trials: 10,
    measure: 'writeLatency',
  },
  {
    // These are etcd's timeouts, with a heartbeat every 100 ms and an election after one to two seconds of silence.
    id: 'slow-disk',
    base: 'quiet',
    settings: { electionMin: 1000, electionMax: 2000, heartbeat: 100, preVote: 1, diskMin: 0, length: 300 },
    variants: variants({
      free: { heartbeatsWait: 0 },
      waiting: { heartbeatsWait: 1 },
      patient: { heartbeatsWait: 1, electionMin: 3000, electionMax: 6000 },
    }),
    sweep: { parameter: 'diskMax', values: [10, 100, 500, 1000, 1500, 2000, 3000] },
    trials: 10,
    measure: 'elections',
  },
  {
    id: 'decision-messages',
    base: 'protocols',
    settings: {},
    variants: PROTOCOLS,
    sweep: { parameter: 'servers', values: [3, 5, 7, 9] },
    trials: 5,
    measure: 'decisionMessages',
  },
  {
    id: 'decision-writes',
    base: 'protocols',
    settings: {},
    variants: PROTOCOLS,
    sweep: { parameter: 'servers', values: [3, 5, 7, 9] },
    trials: 5,
    measure: 'decisionWrites',
  },
  {
    id: 'without-service',
    base: 'protocols',
    settings: {},
    variants: PROTOCOLS,
    sweep: { parameter: 'downtime', values: [0.5, 1, 2, 3, 4] },
    trials: 20,
    measure: 'withoutService',
  },
];

export const EXPERIMENTS: readonly Experiment[] = DEFINITIONS.map((one) => ({ ...one, seed: 1 }));

export const EXPERIMENT_IDS = EXPERIMENTS.map(({ id }) => id);

export function findExperiment(id: string): Experiment | null {
  return EXPERIMENTS.find((one) => one.id === id) ?? null;
}
