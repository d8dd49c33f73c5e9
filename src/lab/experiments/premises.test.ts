import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { availableLeader, type Run, SECOND, simulateRaftRun } from '../../engine/sim';
import { runsOf } from '../../testing/seeded-sample';
import {
  type Experiment,
  experimentSeriesOf,
  findExperiment,
  type PartialExperimentSettings,
  resultsToCsv,
  runOfTrial,
  runTrial,
  seriesResultsOf,
} from '.';

/** The first trial of one variant of an experiment, with other settings and no sweep. */
function trialOf(id: string, variant: number, settings: PartialExperimentSettings, seed = 1) {
  const preset = findExperiment(id) as Experiment;
  const variants = [preset.variants[variant]];
  const experiment = { ...preset, settings: { ...preset.settings, ...settings }, variants, sweep: null, seed };
  const [line] = experimentSeriesOf(experiment);
  return { experiment, outcome: runTrial(experiment, line, 0), run: runOfTrial(experiment, line, 0) as Run };
}

const EXTREMES = fc
  .record({
    electionMin: fc.constantFrom(20, 150, 1500),
    heartbeat: fc.constantFrom(0, 50, 2000),
    latency: fc.constantFrom(1, 30, 120, 300),
    jitter: fc.constantFrom(0, 40),
    diskMax: fc.constantFrom(2, 400),
  })
  .map((settings) => ({ ...settings, electionMax: 2 * settings.electionMin }));

function leadersOf(run: Run, until: number): number[] {
  const leaders = new Set<number>();
  simulateRaftRun(run, until, ({ server, after }) => void (after?.role === 'leader' && leaders.add(server!)));
  return [...leaders];
}

type Check = (trial: ReturnType<typeof trialOf>) => void;

const CLAIMS: [claim: string, id: string, variant: number, settings: PartialExperimentSettings, check: Check][] = [
  [
    'the leader stays in Sydney',
    'continents',
    4,
    { length: 5 },
    ({ run }) => expect(leadersOf(run, 5 * SECOND)).toEqual([5]),
  ],
  [
    'the slow servers stay followers',
    'write-latency',
    2,
    { length: 2, writers: 1, slow: 5, loss: 30 },
    ({ run }) => expect(Math.max(...leadersOf(run, 2 * SECOND))).toBeLessThan(3),
  ],
  [
    'the crash hits the leader',
    'split-votes',
    1,
    { latency: 1, diskMax: 2 },
    ({ run, outcome }) => expect(availableLeader(simulateRaftRun(run, outcome.at - 1))?.id).toBe(5),
  ],
  [
    'the follower catches up from a snapshot',
    'recovery',
    2,
    { lag: 20 },
    ({ run, outcome }) => {
      const { hosts } = simulateRaftRun(run, outcome.at + Math.ceil(outcome.value! * 1000));
      expect(hosts[4].server.snapshot).not.toBeNull();
    },
  ],
  ['Raft takes two messages per follower', 'decision-messages', 3, {}, ({ outcome }) => expect(outcome.value).toBe(8)],
  ['every Zab server writes once', 'decision-writes', 2, {}, ({ outcome }) => expect(outcome.value).toBe(5)],
  ['every Raft server writes once', 'decision-writes', 3, {}, ({ outcome }) => expect(outcome.value).toBe(5)],
];

test.each(CLAIMS)(
  'in every trial that has a value, %s',
  async (_, id, variant, fixed, check) => {
    await fc.assert(
      fc.property(EXTREMES, fc.nat(1000), (settings, seed) => {
        const trial = trialOf(id, variant, { ...settings, ...fixed }, seed);
        fc.pre(trial.outcome.value !== null);
        check(trial);
      }),
      { seed: 1, numRuns: runsOf(15), endOnFailure: true },
    );
  },
  60_000,
);

test.each<[string, string, PartialExperimentSettings]>([
  ['noLeader', 'churn-latency', { latency: 500, length: 5 }],
  ['unanswered', 'read-rate', { loss: 60 }],
  [
    'overloaded',
    'churn-loss',
    { servers: 9, latency: 500, jitter: 500, heartbeat: 1, electionMin: 3000, electionMax: 6000 },
  ],
])('a trial is left out as %s in %s, and the CSV says so', (reason, id, settings) => {
  const { experiment, outcome } = trialOf(id, 0, settings);
  expect(outcome).toMatchObject({ value: null, leftOut: reason });
  expect(seriesResultsOf(experiment, [[outcome]])).toMatchObject([{ leftOut: [outcome], summary: { count: 0 } }]);
  const csv = resultsToCsv(experiment, [[outcome]]);
  expect(csv).toContain(`# left out (${reason}): line ${experiment.variants[0].id} trials 0\n`);
  expect(csv).toContain(`,0,1,,${outcome.at}\n`);
});

test('two-phase commit resumes after a long downtime', () => {
  expect(trialOf('without-service', 0, { downtime: 20 }).outcome.value).toBeGreaterThan(20_000);
});
