import { describe, expect, it } from 'vitest';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { advanceCluster, hashCluster, type Run, simulateRaftRun } from '../../engine/sim';
import { runGeneratorToEnd } from '..';
import {
  differsNotablyFromPaper,
  EXPERIMENTS,
  type Experiment,
  experimentSeriesOf,
  experimentSettingsWith,
  findExperiment,
  fixedExperimentParameters,
  paperFigure16CurveFor,
  quantile,
  resultsToCsv,
  resultsToJson,
  runOfTrial,
  runTrial,
  runTrialBatch,
  seriesResultsOf,
  splitIntoTrialBatches,
  summarizeSample,
  trialSetupOf,
  validateExperiment,
  wilsonInterval,
} from '.';

const FIGURE_16 = findExperiment('figure-16') as Experiment;

function outcomesOf(experiment: Experiment) {
  return experimentSeriesOf(experiment).map(({ index, trials }) =>
    runGeneratorToEnd(runTrialBatch, { experiment, line: index, from: 0, count: trials }),
  );
}

describe('every experiment', () => {
  it.each(EXPERIMENTS.map((one) => [one.id, one] as const))('%s is valid, and its runs can be shared', (_, one) => {
    expect(validateExperiment(one)).toEqual({ ok: true, value: one });
    for (const line of experimentSeriesOf(one)) {
      const run = runOfTrial(one, line, 0);
      const read = decodeAnyRun(encodeAnyRun(run));
      expect(read.ok && read.value).toEqual(run);
    }
    expect(fixedExperimentParameters(one)).not.toContain(one.sweep?.parameter);
  });

  it('is rejected if it is invalid', () => {
    const bad = (change: Partial<Experiment>) => validateExperiment({ ...FIGURE_16, ...change });
    expect(bad({ trials: 0 })).toMatchObject({ ok: false, error: 'trials must be a whole number from 1 to 10000' });
    expect(bad({ seed: -1 }).ok).toBe(false);
    expect(bad({ settings: { servers: 10 } })).toMatchObject({ ok: false, error: 'servers must be from 3 to 9' });
    expect(bad({ settings: { servers: 4.5 } }).ok).toBe(false);
    expect(bad({ settings: { diskMin: 8, diskMax: 7 } }).ok).toBe(false);
    expect(bad({ sweep: { parameter: 'loss', values: [61] } }).ok).toBe(false);
    expect(bad({ sweep: { parameter: 'loss', values: [] } }).ok).toBe(false);
    expect(bad({ variants: [] }).ok).toBe(false);
  });
});

describe('a trial of a crashed leader', () => {
  const settings = [
    { latency: 0.05, diskMin: 1, diskMax: 7, skew: 1, unequal: 1 },
    { servers: 9, latency: 3, jitter: 5, loss: 10, unequal: 1, preVote: 1 },
    { servers: 3, electionMin: 5, electionMax: 6, skew: 1 },
    { servers: 4, unequal: 1 },
  ];

  it('starts from a prepared cluster that equals its run at that time', () => {
    for (const some of settings) {
      const make = trialSetupOf('failover').prepare(experimentSettingsWith(some));
      for (let seed = 0; seed < 8; seed++) {
        const { run, cluster } = make(seed);
        advanceCluster(cluster, run, 400_000);
        expect(hashCluster(cluster)).toBe(hashCluster(simulateRaftRun(run, 400_000)));
      }
    }
  });

  it('lets two of four servers win: those with the longest logs', () => {
    const [line] = experimentSeriesOf(FIGURE_16).filter(({ variant }) => variant.id === '150-300');
    const winners = new Set<number>();
    for (let trial = 0; trial < 60; trial++) {
      const { hosts } = simulateRaftRun(runOfTrial(FIGURE_16, line, trial) as Run, 2_000_000);
      for (const { status, server } of hosts) if (status === 'up' && server.role === 'leader') winners.add(server.id);
    }
    expect([...winners].sort()).toEqual([1, 2]);
  });
});

describe('Figure 16', () => {
  const some = outcomesOf({ ...FIGURE_16, trials: 300, variants: FIGURE_16.variants.slice(1) });
  const summaries = seriesResultsOf({ ...FIGURE_16, variants: FIGURE_16.variants.slice(1) }, some);
  const differing = ['150-151'];

  it.each(summaries.map(({ line, summary }) => [line.variant.id, summary] as const))(
    "has the paper's median for %s, or an explained difference",
    (range, { median }) => {
      const paper = paperFigure16CurveFor(range);
      expect(differsNotablyFromPaper(median, paper?.median ?? 0)).toBe(differing.includes(range));
    },
  );

  it('never finishes with equal timeouts, because simulated clocks do not drift', () => {
    const [line] = experimentSeriesOf(FIGURE_16);
    for (let trial = 0; trial < 3; trial++) expect(runTrial(FIGURE_16, line, trial).value).toBeNull();
  });

  it('gives the same result for the same seed, however it is run', () => {
    const line = experimentSeriesOf(FIGURE_16)[3];
    const all = runGeneratorToEnd(runTrialBatch, { experiment: FIGURE_16, line: 3, from: 0, count: 20 });
    expect(all.map(({ trial }) => runTrial(FIGURE_16, line, trial))).toEqual(all);
    expect(runGeneratorToEnd(runTrialBatch, { experiment: FIGURE_16, line: 3, from: 12, count: 8 })).toEqual(
      all.slice(12),
    );
    // Every JavaScript engine gives exactly these numbers.
    expect(all.slice(0, 4).map(({ value }) => value)).toMatchInlineSnapshot(`
      [
        169.527,
        143.496,
        136.306,
        114.031,
      ]
    `);
  });
});

describe('the parts of an experiment', () => {
  it('cover all trials once, alternate between lines, and skip finished ones', () => {
    const one = { ...FIGURE_16, trials: 120 };
    const count = (line: number, done: number[] = []) =>
      splitIntoTrialBatches(one, done)
        .filter((share) => share.line === line)
        .reduce((sum, share) => sum + share.count, 0);
    expect([count(0), count(1), count(9)]).toEqual([100, 120, 120]);
    expect(count(1, [0, 70])).toBe(50);
    expect(
      splitIntoTrialBatches(one)
        .slice(0, 10)
        .map(({ line }) => line),
    ).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 0]);
  });
});

describe('summaries of trials', () => {
  it('have quantiles that count unfinished trials as the largest', () => {
    const summary = summarizeSample([4, 1, null, 3, 2]);
    expect(summary).toMatchObject({ count: 5, never: 1, median: 3, max: Number.POSITIVE_INFINITY, mean: 2.5 });
    expect(summarizeSample([])).toMatchObject({ count: 0, never: 0 });
    expect([0, 0.5, 0.75, 1].map((p) => quantile([1, 2, 3, 4], p))).toEqual([1, 2, 3, 4]);
  });

  it('have Wilson intervals for shares', () => {
    const { share, shareLow, shareHigh } = wilsonInterval(5, 10);
    expect(share).toBe(0.5);
    expect(shareLow).toBeCloseTo(0.2366, 3);
    expect(shareHigh).toBeCloseTo(0.7634, 3);
    expect(summarizeSample([0, 0, 3, 1]).share).toBe(0.5);
  });

  it('are saved with parameters and seeds', () => {
    const one = { ...FIGURE_16, trials: 2, seed: 7, variants: FIGURE_16.variants.slice(3, 4) };
    const outcomes = outcomesOf(one);
    const text = resultsToCsv(one, outcomes);
    expect(text).toContain('# trials=2 seeds=7..8');
    expect(text).toContain('skew=1');
    expect(text).toContain('# line 150-175 electionMin=150 electionMax=175\n');
    expect(text.trimEnd().split('\n').at(-1)).toBe(`150-175,1,8,${outcomes[0][1].value},${outcomes[0][1].at}`);
    const never = resultsToCsv(one, [[{ trial: 0, value: null, at: 5 }]]);
    expect(never.trimEnd().split('\n').at(-1)).toBe('150-175,0,7,,5');
    expect(resultsToJson(one, outcomes).lines[0].trials).toEqual(
      outcomes[0].map(({ value, at }, i) => ({ seed: 7 + i, value, at })),
    );
    expect(JSON.stringify(resultsToJson(one, outcomes))).not.toContain('Infinity');
    expect(text).not.toContain('unfinished');
    expect(never).toContain('# unfinished: only 1 of 2 trials have run\n');
  });

  it('are saved with the names that numbers stand for, and each line’s own number of trials', () => {
    const regions = '1=virginia 2=saoPaulo 3=ireland 4=tokyo 5=sydney';
    const text = resultsToCsv(findExperiment('continents')!, []);
    expect(text).toContain(`# values of leader: ${regions}\n# values of client: ${regions}\n`);
    expect(resultsToCsv(FIGURE_16, [])).toContain('# line 150-150 electionMin=150 electionMax=150 trials=100\n');
  });
});
