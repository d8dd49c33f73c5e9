import { useId, useState } from 'react';
import { LAB_TEXTS, useTexts } from '../../i18n';
import { type Experiment, type SeriesResult, timeoutRangeVariant, validateExperiment } from '../../lab';
import { Button, Icon, onSingleClick } from '../../ui';
import { experimentPreset } from './lab-address';
import { variantName, variantsInChart } from './plot-labels';

export interface RangeListProps {
  readonly experiment: Experiment;
  readonly results: readonly SeriesResult[];
  readonly panel: number;
  /** Whether a run is in progress or paused, which locks the settings. */
  readonly busy: boolean;
  readonly onChange: (experiment: Experiment) => void;
}

/** Lists Figure 16's ranges of timeouts, with the number of trials that have run, and lets the reader add more. */
export function RangeList({ experiment, results, panel, busy, onChange }: RangeListProps) {
  const texts = useTexts(LAB_TEXTS);
  const variants = variantsInChart(experiment, panel);
  if (experiment.id !== 'figure-16') return null;
  const ownRanges = new Set(experiment.variants.slice(experimentPreset(experiment.id)?.variants.length));
  return (
    <div className="range-list stack">
      <div className="set-up__head row apart">
        <h2>{texts.ranges}</h2>
        <span className="quiet">{texts.trials}</span>
      </div>
      <ul>
        {variants.map((variant) => {
          const mine = results.filter(({ line }) => line.variant.id === variant.id);
          const name = variantName(texts, experiment, variant);
          return (
            <li key={variant.id} className="range-list__line row">
              <span>{name}</span>
              {ownRanges.has(variant) ? (
                <button
                  type="button"
                  className="button button--plain range-list__remove"
                  aria-label={texts.removeRange(name)}
                  disabled={busy}
                  onClick={onSingleClick(() =>
                    onChange({ ...experiment, variants: experiment.variants.filter((one) => one !== variant) }),
                  )}
                >
                  <Icon name="close" size={12} />
                </button>
              ) : null}
              <span className="range-list__count quiet">
                {mine.reduce((sum, { outcomes }) => sum + outcomes.length, 0).toLocaleString('en')}
              </span>
            </li>
          );
        })}
      </ul>
      <AddRange experiment={experiment} busy={busy} onChange={onChange} />
    </div>
  );
}

/** A form for adding a custom range of timeouts, which is drawn in both charts. */
function AddRange({ experiment, busy, onChange }: Pick<RangeListProps, 'experiment' | 'busy' | 'onChange'>) {
  const texts = useTexts(LAB_TEXTS);
  const { common } = useTexts();
  const id = useId();
  const [text, setText] = useState<readonly [string, string] | null>(null);
  const [fault, setFault] = useState<string | null>(null);
  if (text === null) {
    return (
      <Button disabled={busy} onClick={() => setText(['', ''])}>
        {texts.addRange}
      </Button>
    );
  }
  const add = () => {
    const [min, max] = text.map((one) => (one.trim() === '' ? Number.NaN : Number(one)));
    const variant = timeoutRangeVariant(min, max, [0, 1]);
    if (experiment.variants.some((one) => one.id === variant.id)) return setFault(texts.faults.twice);
    const next = { ...experiment, variants: [...experiment.variants, variant] };
    if (!validateExperiment(next).ok) return setFault(min <= max ? texts.faults.range(5, 10_000) : texts.faults.pair);
    setText(null);
    setFault(null);
    onChange(next);
  };
  const field = (place: 0 | 1, label: string) => (
    <input
      className="input"
      aria-label={label}
      inputMode="decimal"
      autoComplete="off"
      value={text[place]}
      aria-invalid={fault !== null}
      aria-describedby={`${id}-fault`}
      onChange={(event) => {
        setFault(null);
        setText(place === 0 ? [event.target.value, text[1]] : [text[0], event.target.value]);
      }}
    />
  );
  return (
    <form
      className="add-range wrap"
      onSubmit={(event) => {
        event.preventDefault();
        add();
      }}
    >
      {field(0, common.parts([texts.ranges, texts.rangeMin]))}–{field(1, common.parts([texts.ranges, texts.rangeMax]))}
      <span>{texts.units.ms}</span>
      <Button type="submit">{texts.add}</Button>
      <p id={`${id}-fault`} className="field__fault" aria-live="polite">
        {fault}
      </p>
    </form>
  );
}
