import { useEffect, useId, useState } from 'react';
import { LAB_TEXTS, type LabTexts, useTexts } from '../../i18n';
import {
  EXPERIMENT_LIMITS,
  type Experiment,
  type ExperimentParameterId,
  experimentParameterError,
  experimentParameterOf,
  experimentSeriesOf,
  fixedExperimentParameters,
  type SeriesResult,
  validateExperiment,
  validateExperimentSettings,
} from '../../lab';
import { Button } from '../../ui';
import { CustomExperimentForm } from './CustomExperimentForm';
import { CUSTOM_EXPERIMENT } from './lab-address';
import { PlotLegend } from './PlotLegend';
import { parameterUnitText, parameterValueText } from './plot-labels';

interface SetUpProps {
  readonly preset: Experiment;
  readonly experiment: Experiment;
  readonly results: readonly SeriesResult[];
  readonly panel: number;
  /** Whether a run is in progress or paused, which locks the settings. */
  readonly busy: boolean;
  readonly onChange: (experiment: Experiment) => void;
  /** Called with whether all the typed values are valid. */
  readonly onSound: (isSound: boolean) => void;
}

type Texts = Readonly<Partial<Record<string, string>>>;

/** The variants and parameters of the experiment. Invalid values show an error next to their field. */
export function ExperimentSetupForm({ preset, experiment, results, panel, busy, onChange, onSound }: SetUpProps) {
  const texts = useTexts(LAB_TEXTS);
  /** Typed values that were rejected. */
  const [typed, setTyped] = useState<Texts>({});
  const { settings } = experimentSeriesOf(experiment)[0];
  const faults = faultsOf(typed, experiment, texts.faults);
  const isSound = Object.keys(typed).length === 0 && validateExperiment(experiment).ok;
  useEffect(() => onSound(isSound), [onSound, isSound]);
  const type = (id: string, text: string, make: (value: number) => Experiment): void => {
    const value = text.trim() === '' ? Number.NaN : Number(text);
    const next = make(value);
    if (validateExperiment(next).ok) {
      setTyped(({ [id]: _, ...rest }) => rest);
      onChange(next);
    } else setTyped((previous) => ({ ...previous, [id]: text }));
  };
  const setting = (id: ExperimentParameterId) => (text: string) =>
    type(id, text, (value) => ({ ...experiment, settings: { ...experiment.settings, [id]: value } }));
  const changed = experiment !== preset && JSON.stringify(experiment) !== JSON.stringify(preset);
  return (
    <div className="set-up stack">
      {experiment.id === CUSTOM_EXPERIMENT.id ? (
        <CustomExperimentForm experiment={experiment} busy={busy} onChange={onChange} />
      ) : null}
      <PlotLegend experiment={experiment} results={results} panel={panel} busy={busy} onChange={onChange} />
      <h2 className="set-up__head">{texts.cluster}</h2>
      {fixedExperimentParameters(experiment).map((id) =>
        ['switch', 'place', 'mode'].includes(experimentParameterOf(id).unit) ? (
          <Choices
            key={id}
            id={id}
            value={settings[id]}
            disabled={busy}
            onChange={(value) => setting(id)(String(value))}
          />
        ) : (
          <Stepper
            key={id}
            label={texts.parameters[id]}
            unit={parameterUnitText(texts, id)}
            text={typed[id] ?? (id === 'heartbeat' && settings[id] === 0 ? '' : String(settings[id]))}
            placeholder={id === 'heartbeat' ? String(settings.electionMin / 2) : undefined}
            step={stepOf(id, settings[id])}
            fault={faults[id] ?? null}
            disabled={busy}
            onChange={(text) => setting(id)(id === 'heartbeat' && text.trim() === '' ? '0' : text)}
          />
        ),
      )}
      <Stepper
        label={texts.trialsEach}
        text={typed.trials ?? String(experiment.trials)}
        step={experiment.trials >= 200 ? 100 : 10}
        fault={faults.trials ?? null}
        disabled={busy}
        onChange={(text) => type('trials', text, (trials) => ({ ...experiment, trials }))}
      />
      <Stepper
        label={texts.seed}
        text={typed.seed ?? String(experiment.seed)}
        step={1}
        fault={faults.seed ?? null}
        disabled={busy}
        onChange={(text) => type('seed', text, (seed) => ({ ...experiment, seed }))}
      />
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

type FaultTexts = LabTexts['faults'];

/** The error for each rejected value. */
function faultsOf(typed: Texts, experiment: Experiment, texts: FaultTexts): Readonly<Record<string, string>> {
  const faults: Record<string, string> = {};
  for (const [id, text] of Object.entries(typed)) {
    const value = (text ?? '').trim() === '' ? Number.NaN : Number(text);
    if (id === 'trials' || id === 'seed') {
      const [low, high] = id === 'trials' ? [1, EXPERIMENT_LIMITS.trials] : [0, EXPERIMENT_LIMITS.seed];
      faults[id] = Number.isInteger(value) ? texts.range(low, high) : texts.whole;
    } else faults[id] = settingFault(id as ExperimentParameterId, value, experiment, texts);
  }
  return faults;
}

function settingFault(id: ExperimentParameterId, value: number, experiment: Experiment, texts: FaultTexts): string {
  const { min, max, whole } = experimentParameterOf(id);
  const fault = experimentParameterError(id, value);
  if (fault === 'number') return whole ? texts.whole : texts.number;
  if (fault === 'range') return texts.range(min, max);
  for (const { settings } of experimentSeriesOf({ ...experiment, settings: { ...experiment.settings, [id]: value } })) {
    const checked = validateExperimentSettings(settings);
    const at = checked.at?.parameter;
    if (at === 'electionMax' || at === 'diskMax' || at === 'slowFollowers') return texts[at];
  }
  return texts.number;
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

interface StepperProps {
  readonly label: string;
  readonly unit?: string;
  /** The text as typed, which may not be a number yet. */
  readonly text: string;
  /** Shown while the field is empty. */
  readonly placeholder?: string;
  readonly step: number;
  readonly fault: string | null;
  readonly disabled: boolean;
  readonly onChange: (text: string) => void;
}

/** A number field between − and +, with its label before and its error below. */
function Stepper({ label, unit = '', text, placeholder, step, fault, disabled, onChange }: StepperProps) {
  const texts = useTexts(LAB_TEXTS);
  const id = useId();
  const go = (by: number) => {
    const value = Number(text === '' ? (placeholder ?? '') : text);
    onChange(String(Math.max(0, Math.round((value + by) * 1000) / 1000)));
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
          value={text}
          placeholder={placeholder}
          disabled={disabled}
          aria-invalid={fault !== null}
          aria-describedby={`${id}-fault`}
          size={Math.max(2, (text || (placeholder ?? '')).length)}
          onChange={(event) => onChange(event.target.value)}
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
