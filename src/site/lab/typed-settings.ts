/** Checks what's typed in an experiment's form as a whole, because one field can make another valid or invalid. */
import type { LabTexts } from '../../i18n';
import {
  EXPERIMENT_LIMITS,
  type Experiment,
  experimentParameterError,
  experimentParameterOf,
  experimentSeriesOf,
  isExperimentParameterId,
  validateExperiment,
  validateExperimentSettings,
} from '../../lab';

/** The text of each field, by its parameter's ID, `trials`, `seed`, or `values` for the swept parameter. */
export type TypedSettings = Readonly<Record<string, string>>;

const numberOf = (text: string) => (text.trim() === '' ? Number.NaN : Number(text));

const numbersOf = (text: string) =>
  [
    ...new Set(
      text
        .split(/[,，、;\s]+/)
        .filter(Boolean)
        .map(Number),
    ),
  ].sort((a, b) => a - b);

function withField(experiment: Experiment, [id, text]: readonly [string, string]): Experiment {
  const { sweep, settings } = experiment;
  if (id === 'values') return { ...experiment, sweep: sweep && { ...sweep, values: numbersOf(text) } };
  if (!isExperimentParameterId(id)) return { ...experiment, [id]: numberOf(text) };
  // An empty heartbeat field selects the default interval.
  return { ...experiment, settings: { ...settings, [id]: id === 'heartbeat' ? Number(text) : numberOf(text) } };
}

/** Applies the fields that are valid, alone or in pairs such as a minimum and a maximum, and returns the rest. */
export function applyTypedSettings(
  experiment: Experiment,
  typed: TypedSettings,
): { experiment: Experiment; rejected: TypedSettings } {
  const fields = Object.entries(typed);
  for (const pair of fields.flatMap((one, i) => fields.slice(i).map((other) => [one, other]))) {
    const next = pair.reduce(withField, experiment);
    if (validateExperiment(next).ok)
      return applyTypedSettings(next, Object.fromEntries(fields.filter((field) => !pair.includes(field))));
  }
  return { experiment, rejected: typed };
}

export function rejectionMessage(experiment: Experiment, id: string, text: string, texts: LabTexts['faults']): string {
  const values = id === 'values' ? numbersOf(text) : [numberOf(text)];
  const isList = values.length > 0 && values.length <= EXPERIMENT_LIMITS.values && values.every(Number.isFinite);
  if (id === 'values' && !isList) return texts.list(EXPERIMENT_LIMITS.values);
  const parameter = (id === 'values' && experiment.sweep?.parameter) || id;
  if (!isExperimentParameterId(parameter)) {
    const [low, high] = id === 'trials' ? [1, EXPERIMENT_LIMITS.trials] : [0, EXPERIMENT_LIMITS.seed];
    return Number.isInteger(values[0]) ? texts.range(low, high) : texts.whole;
  }
  const { min, max, whole } = experimentParameterOf(parameter);
  const errors = values.map((value) => experimentParameterError(parameter, value));
  if (errors.includes('number')) return whole ? texts.whole : texts.number;
  if (errors.includes('range')) return texts.range(min, max);
  for (const { settings } of experimentSeriesOf(withField(experiment, [id, text]))) {
    const at = validateExperimentSettings(settings).at?.parameter;
    if (at === 'electionMax' || at === 'diskMax' || at === 'slowFollowers') return texts[at];
  }
  return texts.number;
}
