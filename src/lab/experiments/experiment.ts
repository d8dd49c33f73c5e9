/**
 * An experiment is data: a base run, the settings that differ between series, a number of trials and a measure. All
 * series share their seeds.
 */
import { errorResult, okResult, type Result } from '../../engine/utils';
import { TRIAL_SETUP_IDS, type TrialSetupId, trialSetupOf } from './bases';
import {
  type ExperimentParameterId,
  type ExperimentSettings,
  experimentParameterError,
  experimentParameterOf,
  experimentSettingsWith,
  isExperimentParameterId,
  type PartialExperimentSettings,
  validateExperimentSettings,
} from './experiment-parameters';
import { EXPERIMENT_MEASURE_IDS, type ExperimentMeasureId, experimentMeasureById } from './measures';

/** A variant of an experiment's settings. All of its series share a name and a color. */
export interface ExperimentVariant {
  /** Identifies the variant within its experiment, such as `servers3` or `150-300`. */
  readonly id: string;
  readonly settings: PartialExperimentSettings;
  /** The number of trials, if it's lower than the experiment's. */
  readonly trials?: number;
  /** The panels that the variant is drawn in. Defaults to all of them. */
  readonly panels?: readonly number[];
}

export interface ParameterSweep {
  readonly parameter: ExperimentParameterId;
  readonly values: readonly number[];
}

export interface Experiment {
  readonly id: string;
  readonly base: TrialSetupId;
  /** The settings that every series shares. */
  readonly settings: PartialExperimentSettings;
  readonly variants: readonly ExperimentVariant[];
  /** The parameter to sweep, or null to compare only the variants. */
  readonly sweep: ParameterSweep | null;
  readonly trials: number;
  readonly measure: ExperimentMeasureId;
  /** The seed of each series' first trial. Later trials use the following numbers. */
  readonly seed: number;
}

/** All trials with the same settings. */
export interface ExperimentSeries {
  /** Index among the series. */
  readonly index: number;
  readonly variant: ExperimentVariant;
  /** The value of the swept parameter, or null if there's no sweep. */
  readonly x: number | null;
  readonly settings: ExperimentSettings;
  readonly trials: number;
}

export const EXPERIMENT_LIMITS = { trials: 10_000, values: 30, variants: 16, seed: 0xffffffff } as const;

export function experimentSeriesOf(experiment: Experiment): ExperimentSeries[] {
  const { variants, sweep, trials } = experiment;
  const lines: ExperimentSeries[] = [];
  for (const variant of variants) {
    for (const x of sweep?.values ?? [null]) {
      const swept = sweep === null || x === null ? {} : { [sweep.parameter]: x };
      const settings = experimentSettingsWith({ ...experiment.settings, ...variant.settings, ...swept });
      lines.push({ index: lines.length, variant, x, settings, trials: Math.min(trials, variant.trials ?? trials) });
    }
  }
  return lines;
}

/**
 * The seed of a trial, where trials are numbered from 0. All series use the same seeds, so they differ only in their
 * settings.
 */
export function trialSeed({ seed }: Experiment, trial: number): number {
  return (seed + trial) >>> 0;
}

/** The parameters that affect an experiment and are the same for all its series. */
export function fixedExperimentParameters({ base, sweep, variants }: Experiment): ExperimentParameterId[] {
  const varied = new Set<string>(variants.flatMap(({ settings }) => Object.keys(settings)));
  return trialSetupOf(base).parameters.filter((id) => id !== sweep?.parameter && !varied.has(id));
}

/** The experiment if it is valid, otherwise one sentence about the problem. */
export function validateExperiment(experiment: Experiment): Result<Experiment> {
  const { base, measure, trials, seed, sweep, variants } = experiment;
  if (!TRIAL_SETUP_IDS.includes(base)) return errorResult(`there is no base run "${base}"`);
  if (!EXPERIMENT_MEASURE_IDS.includes(measure)) return errorResult(`there is no measure "${measure}"`);
  if ('compare' in trialSetupOf(base) !== 'compare' in experimentMeasureById(measure)) {
    return errorResult(`${measure} cannot be read from ${base}`);
  }
  if (!isWhole(trials, 1, EXPERIMENT_LIMITS.trials))
    return errorResult(`trials must be a whole number from 1 to ${EXPERIMENT_LIMITS.trials}`);
  if (!isWhole(seed, 0, EXPERIMENT_LIMITS.seed))
    return errorResult(`seed must be a whole number from 0 to ${EXPERIMENT_LIMITS.seed}`);
  if (variants.length < 1 || variants.length > EXPERIMENT_LIMITS.variants)
    return errorResult('an experiment has 1 to 16 variants');
  const swept = sweep === null ? null : sweepFault(sweep);
  if (swept !== null) return errorResult(swept);
  for (const line of experimentSeriesOf(experiment)) {
    const checked = validateExperimentSettings(line.settings);
    if (!checked.ok) return errorResult(checked.error);
  }
  return okResult(experiment);
}

function sweepFault({ parameter, values }: ParameterSweep): string | null {
  if (!isExperimentParameterId(parameter)) return `there is no parameter "${parameter}"`;
  if (values.length < 1 || values.length > EXPERIMENT_LIMITS.values)
    return `a sweep has 1 to ${EXPERIMENT_LIMITS.values} values`;
  const { min, max } = experimentParameterOf(parameter);
  const wrong = values.find((value) => experimentParameterError(parameter, value) !== null);
  return wrong === undefined ? null : `${parameter} must be from ${min} to ${max}, not ${wrong}`;
}

const isWhole = (value: number, low: number, high: number): boolean =>
  Number.isInteger(value) && value >= low && value <= high;

export const experimentUnit = ({ measure }: Experiment) => experimentMeasureById(measure).unit;
