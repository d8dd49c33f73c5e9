import { useEffect, useId, useState } from 'react';
import { LAB_TEXTS, useTexts } from '../../i18n';
import {
  type Experiment,
  type ExperimentParameterId,
  experimentParameterOf,
  experimentSeriesOf,
  fixedExperimentParameters,
  validateExperiment,
} from '../../lab';
import { Button } from '../../ui';
import { CustomExperimentForm } from './CustomExperimentForm';
import { CUSTOM_EXPERIMENT } from './lab-address';
import { parameterUnitText, parameterValueText } from './plot-labels';
import { RangeList, type RangeListProps } from './RangeList';
import { applyTypedSettings, rejectionMessage, type TypedSettings } from './typed-settings';
import { type TypedField, useTypedField } from './useTypedField';

interface SetUpProps extends RangeListProps {
  readonly preset: Experiment;
  /** Called with whether all the typed values are valid. */
  readonly onSound: (isSound: boolean) => void;
}

/** The variants and parameters of the experiment. Invalid values show an error next to their field. */
export function ExperimentSetupForm({ preset, experiment, results, panel, busy, onChange, onSound }: SetUpProps) {
  const texts = useTexts(LAB_TEXTS);
  /** Typed values that were rejected. */
  const [typed, setTyped] = useState<TypedSettings>({});
  const { settings } = experimentSeriesOf(experiment)[0];
  const isSound = Object.keys(typed).length === 0 && validateExperiment(experiment).ok;
  useEffect(() => onSound(isSound), [onSound, isSound]);
  const apply = (base: Experiment, fields: TypedSettings) => {
    const next = applyTypedSettings(base, fields);
    setTyped(next.rejected);
    if (JSON.stringify(next.experiment) !== JSON.stringify(experiment)) onChange(next.experiment);
  };
  // Another kind of run or another swept parameter has different fields.
  const change = (next: Experiment) =>
    apply(next, next.base === experiment.base && next.sweep?.parameter === experiment.sweep?.parameter ? typed : {});
  const field = (id: string, value: number | string): TypedField => ({
    text: typed[id] ?? String(value),
    fault: id in typed ? rejectionMessage(experiment, id, typed[id], texts.faults) : null,
    onType: (text, before = text) =>
      apply(applyTypedSettings(experiment, { [id]: before }).experiment, { ...typed, [id]: text }),
  });
  const changed = experiment !== preset && JSON.stringify(experiment) !== JSON.stringify(preset);
  return (
    <div className="set-up stack">
      {experiment.id === CUSTOM_EXPERIMENT.id ? (
        <CustomExperimentForm
          experiment={experiment}
          values={field('values', experiment.sweep?.values.join(', ') ?? '')}
          busy={busy}
          onChange={change}
        />
      ) : null}
      <RangeList experiment={experiment} results={results} panel={panel} busy={busy} onChange={change} />
      <h2 className="set-up__head">{texts.cluster}</h2>
      {fixedExperimentParameters(experiment).map((id) =>
        ['switch', 'place', 'mode'].includes(experimentParameterOf(id).unit) ? (
          <Choices
            key={id}
            id={id}
            value={settings[id]}
            disabled={busy}
            onChange={(value) => apply(experiment, { ...typed, [id]: String(value) })}
          />
        ) : (
          <Stepper
            key={id}
            label={texts.parameters[id]}
            unit={parameterUnitText(texts, id)}
            {...field(id, id === 'heartbeat' && settings[id] === 0 ? '' : settings[id])}
            placeholder={id === 'heartbeat' ? String(settings.electionMin / 2) : undefined}
            step={stepOf(id, settings[id])}
            disabled={busy}
          />
        ),
      )}
      <Stepper
        label={texts.trialsEach}
        {...field('trials', experiment.trials)}
        step={experiment.trials >= 200 ? 100 : 10}
        disabled={busy}
      />
      <Stepper label={texts.seed} {...field('seed', experiment.seed)} step={1} disabled={busy} />
      {changed || Object.keys(typed).length > 0 ? (
        <Button
          disabled={busy}
          onClick={() => {
            setTyped({});
            onChange(preset);
          }}
        >
          {texts.usual}
        </Button>
      ) : null}
    </div>
  );
}

/** The step of the + and − buttons, which grows with the value. */
function stepOf(id: ExperimentParameterId, value: number): number {
  if (experimentParameterOf(id).whole) return value >= 100 ? 50 : value >= 20 ? 10 : 1;
  if (value >= 100) return 25;
  if (value >= 20) return 5;
  return value >= 1 ? 0.5 : 0.05;
}

interface ChoicesProps {
  readonly id: ExperimentParameterId;
  readonly value: number;
  readonly disabled: boolean;
  readonly onChange: (value: number) => void;
}

/** A parameter with named values. */
function Choices({ id, value, disabled, onChange }: ChoicesProps) {
  const texts = useTexts(LAB_TEXTS);
  const field = useId();
  const { min, max } = experimentParameterOf(id);
  const values = Array.from({ length: max - min + 1 }, (_, i) => min + i);
  return (
    <div className="stepper">
      <label htmlFor={field}>{texts.parameters[id]}</label>
      <select
        id={field}
        className="input"
        value={value}
        disabled={disabled}
        onChange={(event) => onChange(Number(event.target.value))}
      >
        {values.map((one) => (
          <option key={one} value={one}>
            {parameterValueText(texts, id, one)}
          </option>
        ))}
      </select>
    </div>
  );
}

interface StepperProps extends TypedField {
  readonly label: string;
  readonly unit?: string;
  /** Shown while the field is empty. */
  readonly placeholder?: string;
  readonly step: number;
  readonly disabled: boolean;
}

/** A number field between − and +, with its label before and its error below. */
function Stepper({ label, unit = '', text, placeholder, step, fault, disabled, onType }: StepperProps) {
  const input = useTypedField({ text, fault, onType });
  const texts = useTexts(LAB_TEXTS);
  const id = useId();
  const go = (by: number) => {
    const value = Number(text === '' ? (placeholder ?? '') : text);
    input.onBlur();
    onType(String(Math.max(0, Math.round((value + by) * 1000) / 1000)));
  };
  return (
    <div className="stepper">
      <label htmlFor={id}>{label}</label>
      <span className="stepper__box" data-fault={fault !== null || undefined}>
        <button type="button" aria-label={texts.fewer(label)} disabled={disabled} onClick={() => go(-step)}>
          −
        </button>
        <input
          id={id}
          inputMode="decimal"
          autoComplete="off"
          {...input}
          placeholder={placeholder}
          disabled={disabled}
          aria-describedby={`${id}-fault`}
          size={Math.max(2, (input.value || (placeholder ?? '')).length)}
        />
        {unit === '' ? null : <span className="stepper__unit">{unit}</span>}
        <button type="button" aria-label={texts.more(label)} disabled={disabled} onClick={() => go(step)}>
          +
        </button>
      </span>
      <p id={`${id}-fault`} className="field__fault stepper__fault" aria-live="polite">
        {fault}
      </p>
    </div>
  );
}
