import { useLayoutEffect, useRef, useState } from 'react';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { NumberField } from '../../ui';
import { formatNumberInput, MILLISECONDS_INPUT_RANGE, type NumberInputRange, parseNumberInput } from './number-input';

interface NumberSettingProps {
  readonly label: string;
  readonly unit?: string;
  readonly value: number;
  readonly range: NumberInputRange;
  /** Whether the value may stand for several that differ, so that typing it again can change something. */
  readonly isSummary?: boolean;
  readonly onChange: (value: number) => void;
}

/** A number in the run's settings. It applies on Enter or blur, so that typing 100 doesn't also apply 1 and 10. */
export function NumberSetting({ value, range, isSummary, onChange, ...field }: NumberSettingProps) {
  const { faults } = useTexts(DIALOG_TEXTS).app;
  const [typed, setTyped] = useState<string | null>(null);
  const parsed = typed === null ? null : parseNumberInput(typed, range, faults);
  const apply = (event: { preventDefault(): void }) => {
    event.preventDefault();
    if (parsed?.fault !== null) return;
    setTyped(null);
    if (isSummary || parsed.value !== value) onChange(parsed.value);
  };
  const text = typed ?? formatNumberInput(value, range);
  const form = useRef<HTMLFormElement>(null);
  // Leaving the previous field can change this one just after Tab selected it, and typing should still replace it.
  useLayoutEffect(() => {
    if (text !== typed) form.current?.querySelector<HTMLInputElement>('input:focus')?.select();
  }, [text, typed]);
  return (
    <form ref={form} onSubmit={apply} onBlur={apply}>
      <NumberField {...field} text={text} fault={parsed?.fault ?? null} onChange={setTyped} />
    </form>
  );
}

interface DurationRange {
  readonly min: number;
  readonly max: number;
}

interface RangeSettingProps extends Pick<NumberSettingProps, 'isSummary'> {
  readonly labels: readonly [min: string, max: string];
  readonly value: DurationRange;
  /** In milliseconds, the lowest value, and also how far apart the two must be. */
  readonly margin?: number;
  readonly onChange: (value: DurationRange) => void;
}

/** A shortest and a longest duration. Moving one past the other moves both, so they can be typed in either order. */
export function RangeSetting({ labels, value: { min, max }, margin = 0, onChange, ...shared }: RangeSettingProps) {
  const range = MILLISECONDS_INPUT_RANGE;
  const gap = margin * range.factor;
  return (
    <>
      <NumberSetting
        unit="ms"
        range={{ ...range, min: margin, max: range.max - margin }}
        {...shared}
        label={labels[0]}
        value={min}
        onChange={(to) => onChange({ min: to, max: Math.max(to + gap, max) })}
      />
      <NumberSetting
        unit="ms"
        range={{ ...range, min: 2 * margin }}
        {...shared}
        label={labels[1]}
        value={max}
        onChange={(to) => onChange({ min: Math.min(to - gap, min), max: to })}
      />
    </>
  );
}
