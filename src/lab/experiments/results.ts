/** Results of an experiment: the outcome of each trial, and their text formats. */
import { group, sum } from 'd3';
import { trialSetupOf } from './bases';
import { AWS_REGIONS } from './bases/continents';
import {
  type Experiment,
  type ExperimentSeries,
  experimentSeriesOf,
  experimentUnit,
  fixedExperimentParameters,
  trialSeed,
} from './experiment';
import type { ExperimentParameterId } from './experiment-parameters';
import { experimentMeasureById } from './measures';
import type { TrialOutcome } from './run-trials';
import { type SampleSummary, summarizeSample } from './statistics';

/** The outcomes of each series, in order of the trials. While the experiment runs there may be gaps. */
export type ExperimentResults = readonly (readonly TrialOutcome[])[];

export interface SeriesResult {
  readonly line: ExperimentSeries;
  /** The trials that count, which are the ones that `summary` describes. */
  readonly outcomes: readonly TrialOutcome[];
  readonly leftOut: readonly TrialOutcome[];
  readonly summary: SampleSummary;
}

export function seriesResultsOf(experiment: Experiment, results: ExperimentResults): SeriesResult[] {
  return experimentSeriesOf(experiment).map((line) => {
    const all = results[line.index] ?? [];
    const [outcomes, leftOut] = [all.filter((one) => !one.leftOut), all.filter((one) => one.leftOut)];
    return { line, outcomes, leftOut, summary: summarizeSample(outcomes.map(({ value }) => value)) };
  });
}

/**
 * The number that represents a series, which is a median, mean, or percentage depending on the measure. NaN if there's
 * none yet.
 */
export function seriesSummaryValue({ measure }: Experiment, summary: SampleSummary): number {
  if (summary.count === 0) return Number.NaN;
  const kind = experimentMeasureById(measure).summary;
  if (kind === 'share') return summary.share * 100;
  return kind === 'mean' ? summary.mean : summary.median;
}

/** One line per trial, after comment lines (#) that describe the experiment. Equal results give equal text. */
export function resultsToCsv(experiment: Experiment, results: ExperimentResults): string {
  const { sweep } = experiment;
  const head = [...resultsMetadataLines(experiment, results), ...leftOutLines(experiment, results)].map(
    (text) => `# ${text}`,
  );
  const columns = [
    'line',
    ...(sweep === null ? [] : [sweep.parameter]),
    'trial',
    'seed',
    `${experiment.measure}`,
    'at_us',
  ];
  const rows = experimentSeriesOf(experiment).flatMap((line) =>
    (results[line.index] ?? []).map(({ trial, value, at }) =>
      [...keyOf(line), trial, trialSeed(experiment, trial), value ?? '', at].join(','),
    ),
  );
  return `${[...head, columns.join(','), ...rows].join('\n')}\n`;
}

const keyOf = ({ variant, x }: ExperimentSeries) => (x === null ? [variant.id] : [variant.id, x]);

/** Names the trials that were left out, with one line for each series and reason. */
const leftOutLines = (experiment: Experiment, results: ExperimentResults): string[] =>
  seriesResultsOf(experiment, results).flatMap(({ line, leftOut }) =>
    [...group(leftOut, (one) => one.leftOut)].map(
      ([reason, all]) =>
        `left out (${reason}): line ${keyOf(line).join(' ')} trials ${all.map(({ trial }) => trial).join(' ')}`,
    ),
  );

/** Everything as plain data: the parameters, seeds, outcomes and summary of each series. */
export function resultsToJson(experiment: Experiment, results: ExperimentResults) {
  const { id, base, measure, trials, seed, sweep } = experiment;
  const lines = seriesResultsOf(experiment, results).map(({ line, summary }) => ({
    line: line.variant.id,
    ...(sweep === null ? {} : { [sweep.parameter]: line.x }),
    settings: line.settings,
    summary: finite(summary),
    trials: (results[line.index] ?? []).map(({ trial, ...measured }) => ({
      seed: trialSeed(experiment, trial),
      ...measured,
    })),
  }));
  return { experiment: id, base, measure, unit: experimentUnit(experiment), trials, seed, lines };
}

const REGIONS = AWS_REGIONS.map((name, i) => `${i + 1}=${name}`).join(' ');

/** The parameters whose numbers stand for names. A protocol or a way of reading is named by its line instead. */
const VALUE_NAMES: Partial<Record<ExperimentParameterId, string>> = { leader: REGIONS, client: REGIONS };

/** What a reader needs to repeat the experiment. */
export function resultsMetadataLines(experiment: Experiment, results: ExperimentResults): string[] {
  const { id, base, measure, trials, seed } = experiment;
  const series = experimentSeriesOf(experiment);
  const [{ settings: all }] = series;
  const [done, total] = [results.flat().length, sum(series, (line) => line.trials)];
  const fixed = fixedExperimentParameters(experiment).map((name) => `${name}=${all[name]}`);
  return [
    `raftarium experiment=${id} base=${base} measure=${measure} unit=${experimentUnit(experiment)}`,
    `trials=${trials} seeds=${seed}..${trialSeed(experiment, trials - 1)}, one for each trial, the same for all lines`,
    ...(done < total ? [`unfinished: only ${done} of ${total} trials have run`] : []),
    `settings ${fixed.join(' ')}`,
    ...experiment.variants.map(
      ({ id: name, settings, trials: own = trials }) =>
        `line ${name}${Object.entries({ ...settings, ...(own < trials && { trials: own }) })
          .map(([key, value]) => ` ${key}=${value}`)
          .join('')}`,
    ),
    ...trialSetupOf(base).parameters.flatMap((name) =>
      name in VALUE_NAMES ? `values of ${name}: ${VALUE_NAMES[name]}` : [],
    ),
    'an empty value: the trial was left out, or it did not happen within the time that the run was watched',
  ];
}

/** JSON has no Infinity or NaN, so these become null. */
function finite(summary: SampleSummary): Record<keyof SampleSummary, number | null> {
  const entries = Object.entries(summary).map(([key, value]) => [key, Number.isFinite(value) ? value : null]);
  return Object.fromEntries(entries);
}

/**
 * The curves of Figure 16 of the extended paper (also section 9.4 of the dissertation) as quantiles read from the
 * published vector graphics. They match the numbers in the text within one percent.
 */
export interface PaperFigure16Curve {
  /** The election timeout range in milliseconds, as named in the figure. */
  readonly range: string;
  /** Pairs of a share of the trials and the milliseconds within which that share had a leader, in ascending order. */
  readonly curve: readonly (readonly [number, number])[];
  readonly median: number;
  readonly p99: number;
  readonly max: number;
}

/** The share of trials for each column below. The first and last stand for the extremes. */
const SHARES = [0.0005, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 0.9995] as const;

const READINGS: Readonly<Record<string, readonly number[]>> = {
  '150-150': [9865.9, 19971.6, 28496.3, 41110.2, 60674.3, 84948.1, 121447.7, 528081.4, 528081.4],
  '150-151': [86.2, 434.4, 736.6, 1198.6, 1943.6, 3132.5, 4007.3, 6013.2, 8232.3],
  '150-155': [85.3, 119.2, 154.4, 287.3, 434.8, 609.4, 763.8, 1242.3, 2143.1],
  '150-175': [84.4, 106.8, 120.9, 141, 164.3, 291.2, 313.5, 466.8, 610.1],
  '150-200': [87.1, 110.5, 124.9, 146.5, 166.7, 193.5, 296.3, 352, 512.5],
  '150-300': [92.7, 124.7, 144.3, 171.3, 207.7, 244.3, 265.2, 414.6, 603.3],
  '12-24': [15.3, 19.7, 24.4, 30, 42.1, 53, 66.8, 86.9, 151.7],
  '25-50': [24, 30.6, 35.4, 43, 52.5, 73.7, 83.1, 118.9, 276.3],
  '50-100': [37.1, 47.5, 56.1, 66.7, 79.5, 95.8, 119.8, 168.9, 253.3],
  '100-200': [65.7, 85.1, 100.1, 120.1, 145.3, 165.5, 182.5, 277.1, 335.2],
};

/** The paper's curve for a range, or null. */
export function paperFigure16CurveFor(range: string): PaperFigure16Curve | null {
  const values = Object.hasOwn(READINGS, range) ? READINGS[range] : null;
  if (values === null) return null;
  const curve = SHARES.map((share, i) => [share, values[i]] as const);
  return { range, curve, median: values[3], p99: values[7], max: values[8] };
}

/** If a result differs from the paper's by more than this fraction, an explanation is shown. */
const NOTABLE = 0.15;

export function differsNotablyFromPaper(ours: number, theirs: number): boolean {
  return !(Math.abs(ours - theirs) <= NOTABLE * theirs);
}
