import { LAB_TEXTS, useTexts } from '../../i18n';
import {
  EXPERIMENT_MEASURE_IDS,
  type Experiment,
  type ExperimentMeasureId,
  type ExperimentParameterId,
  experimentParameterOf,
  TRIAL_SETUP_IDS,
  type TrialSetupId,
  trialSetupOf,
  validateExperiment,
} from '../../lab';
import { SelectField } from '../../ui';
import { type TypedField, useTypedField } from './useTypedField';

/** The measures that apply to each kind of run. */
const MEASURES: Readonly<Record<TrialSetupId, readonly ExperimentMeasureId[]>> = {
  failover: ['leaderless', 'lostTerms', 'available'],
  repairs: ['available', 'leaderChanges'],
  quiet: ['leaderChanges', 'available'],
  writes: ['operationRate', 'writeLatency', 'leaderChanges', 'available'],
  lagging: ['recovery'],
  reads: ['readRate', 'staleness', 'operationRate', 'writeLatency'],
  continents: ['writeLatency', 'operationRate', 'leaderChanges', 'available'],
  protocols: ['withoutService', 'decisionMessages', 'decisionWrites'],
};

interface OwnChoicesProps {
  readonly experiment: Experiment;
  readonly values: TypedField;
  readonly busy: boolean;
  readonly onChange: (experiment: Experiment) => void;
}

/** The settings of a custom experiment: what it runs, varies and measures. */
export function CustomExperimentForm({ experiment, values, busy, onChange }: OwnChoicesProps) {
  const texts = useTexts(LAB_TEXTS);
  const { base, measure, sweep } = experiment;
  const parameter = sweep?.parameter ?? trialSetupOf(base).parameters[0];
  return (
    <fieldset className="own stack" disabled={busy}>
      <SelectField
        label={texts.own.base}
        value={base}
        choices={TRIAL_SETUP_IDS.map((id) => ({ value: id, label: texts.own.bases[id] }))}
        onChange={(next) => onChange(withBase(experiment, next))}
      />
      <SelectField
        label={texts.own.sweep}
        value={parameter}
        choices={trialSetupOf(base).parameters.map((id) => ({ value: id, label: texts.parameters[id] }))}
        onChange={(id) => onChange(withSweep(experiment, id))}
      />
      <Values key={parameter} {...values} />
      <SelectField
        label={texts.own.measure}
        value={measure}
        choices={EXPERIMENT_MEASURE_IDS.filter((id) => MEASURES[base].includes(id)).map((id) => ({
          value: id,
          label: texts.measures[id],
        }))}
        onChange={(next) => onChange({ ...experiment, measure: next })}
      />
    </fieldset>
  );
}

/** The values of the swept parameter, separated by commas. */
function Values(field: TypedField) {
  const texts = useTexts(LAB_TEXTS);
  const input = useTypedField(field);
  return (
    <div className="field">
      <label className="field__label" htmlFor="own-values">
        {texts.own.values}
      </label>
      <input id="own-values" className="input" autoComplete="off" aria-describedby="own-values-fault" {...input} />
      <p id="own-values-fault" className="field__fault" aria-live="polite">
        {field.fault}
      </p>
    </div>
  );
}

/** Switches to another trial setup, keeping the measure and any settings that still apply. */
function withBase(experiment: Experiment, base: TrialSetupId): Experiment {
  const { parameters } = trialSetupOf(base);
  const settings = Object.fromEntries(
    Object.entries(experiment.settings).filter(([id]) => parameters.includes(id as ExperimentParameterId)),
  );
  const measure = MEASURES[base].includes(experiment.measure) ? experiment.measure : MEASURES[base][0];
  const next = {
    ...experiment,
    base,
    measure,
    settings,
    trials: base === 'failover' ? experiment.trials : Math.min(20, experiment.trials),
  };
  const parameter = experiment.sweep?.parameter;
  return parameter !== undefined && parameters.includes(parameter) ? next : withSweep(next, parameters[0]);
}

/** Sweeps a parameter. It starts with all of its values if there are only a few, or else with some near its default. */
function withSweep(experiment: Experiment, parameter: ExperimentParameterId): Experiment {
  const { [parameter]: _, ...settings } = experiment.settings;
  const { min, max, usual, unit, whole } = experimentParameterOf(parameter);
  const named = ['switch', 'place', 'mode', 'protocol', 'count'].includes(unit) && max - min < 12;
  const parts = [0.5, 1, 2, 4].map((part) => (usual === 0 ? part * Math.min(10, max / 4) : part * usual));
  const rough = named ? Array.from({ length: max - min + 1 }, (_, i) => min + i) : parts;
  const values = rough.map((value) => Math.min(max, Math.max(min, whole ? Math.round(value) : value)));
  const next = { ...experiment, settings, sweep: { parameter, values: [...new Set(values)] } };
  if (validateExperiment(next).ok) return next;
  // Some values conflict with other settings, such as a minimum timeout above the maximum.
  const sound = next.sweep.values.filter(
    (value) => validateExperiment({ ...next, sweep: { parameter, values: [value] } }).ok,
  );
  return { ...next, sweep: { parameter, values: sound.length > 0 ? sound : [usual] } };
}
