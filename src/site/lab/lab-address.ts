/** Converts experiments to URL hashes and back, as in `#lab=figure-16&servers=7&trials=200` or `#lab=own&base=…`. */
import { errorResult, type Result } from '../../engine/utils';
import {
  EXPERIMENT_LIMITS,
  type Experiment,
  type ExperimentMeasureId,
  type ExperimentParameterId,
  experimentSettingsWith,
  findExperiment,
  isExperimentParameterId,
  type TrialSetupId,
  timeoutRangeVariant,
  validateExperiment,
} from '../../lab';

export const CUSTOM_EXPERIMENT: Experiment = {
  id: 'own',
  base: 'failover',
  settings: {},
  variants: [{ id: 'all', settings: {} }],
  sweep: { parameter: 'latency', values: [1, 5, 10, 20, 40] },
  trials: 100,
  measure: 'leaderless',
  seed: 1,
};

/** The preset of an experiment; null if the name is unknown. */
export function experimentPreset(id: string): Experiment | null {
  return id === CUSTOM_EXPERIMENT.id ? CUSTOM_EXPERIMENT : findExperiment(id);
}

/** URL hashes longer than this are rejected. */
const LENGTH_MAX = 4000;

/** Applies the changes in a URL hash to a preset. Returns an error if any of them is invalid. */
export function parseExperimentAddress(hash: string, preset: Experiment): Result<Experiment> {
  if (hash.length > LENGTH_MAX) return errorResult('too long');
  const fields = new URLSearchParams(hash.replace(/^#/, ''));
  fields.delete('lab');
  let experiment = preset;
  const settings: Partial<Record<ExperimentParameterId, number>> = { ...preset.settings };
  for (const [name, text] of fields) {
    if (isExperimentParameterId(name)) settings[name] = text === '' ? Number.NaN : Number(text);
    else {
      const changed = withField(experiment, name, text);
      if (changed === null) return errorResult(`${name}=${text.slice(0, 40)}`);
      experiment = changed;
    }
  }
  return validateExperiment({ ...experiment, settings });
}

function withField(experiment: Experiment, name: string, text: string): Experiment | null {
  switch (name) {
    case 'trials':
      return { ...experiment, trials: Number(text) };
    case 'seed':
      return { ...experiment, seed: Number(text) };
    case 'ranges':
      return experiment.id === 'figure-16' ? withRanges(experiment, text) : null;
    case 'base':
      return experiment.id === CUSTOM_EXPERIMENT.id ? { ...experiment, base: text as TrialSetupId } : null;
    case 'measure':
      return experiment.id === CUSTOM_EXPERIMENT.id ? { ...experiment, measure: text as ExperimentMeasureId } : null;
    case 'sweep': {
      const [parameter, values = ''] = text.split(':');
      if (values === '') return null;
      const isOpen =
        experiment.sweep !== null &&
        (experiment.id === CUSTOM_EXPERIMENT.id || parameter === experiment.sweep.parameter);
      if (!isOpen || !isExperimentParameterId(parameter)) return null;
      return { ...experiment, sweep: { parameter, values: values.split(',').map(Number) } };
    }
    default:
      return null;
  }
}

/** Adds custom timeout ranges, written as `100-130,150-160`, to the paper's. They're drawn in both charts. */
function withRanges(experiment: Experiment, text: string): Experiment | null {
  const variants = [...experiment.variants];
  for (const range of text.split(',')) {
    const match = /^(\d+(?:\.\d+)?)-(\d+(?:\.\d+)?)$/.exec(range);
    if (match === null || variants.some(({ id }) => id === range)) return null;
    variants.push(timeoutRangeVariant(Number(match[1]), Number(match[2]), [0, 1]));
  }
  return variants.length <= EXPERIMENT_LIMITS.variants ? { ...experiment, variants } : null;
}

/** The URL hash for an experiment, which lists its differences from the preset. */
export function labAddress(experiment: Experiment): string {
  const preset = experimentPreset(experiment.id) ?? CUSTOM_EXPERIMENT;
  const parts = [`#lab=${experiment.id}`];
  const { base, measure, sweep, trials, seed, settings, variants } = experiment;
  if (base !== preset.base) parts.push(`base=${base}`);
  if (measure !== preset.measure) parts.push(`measure=${measure}`);
  if (sweep !== null && !isSame(sweep, preset.sweep)) parts.push(`sweep=${sweep.parameter}:${sweep.values.join(',')}`);
  const added = variants.slice(preset.variants.length).map(({ id }) => id);
  if (added.length > 0) parts.push(`ranges=${added.join(',')}`);
  // A setting that's changed back to its default must give the same URL, which is what identifies saved results.
  const usual = experimentSettingsWith(preset.settings);
  for (const [name, value] of Object.entries(settings))
    if (value !== usual[name as ExperimentParameterId]) parts.push(`${name}=${value}`);
  if (trials !== preset.trials) parts.push(`trials=${trials}`);
  if (seed !== preset.seed) parts.push(`seed=${seed}`);
  return parts.join('&');
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
