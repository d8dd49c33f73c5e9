import { useState } from 'react';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { NumberField } from '../../ui';
import { formatNumberInput, type NumberInputRange, parseNumberInput } from './number-input';

interface NumberSettingProps {
  readonly label: string;
  readonly unit?: string;
  readonly value: number;
  readonly range: NumberInputRange;
  readonly onChange: (value: number) => void;
}

/** A number in the run's settings. It applies on Enter or blur, so that typing 100 doesn't also apply 1 and 10. */
export function NumberSetting({ value, range, onChange, ...field }: NumberSettingProps) {
  const { faults } = useTexts(DIALOG_TEXTS).app;
  const [typed, setTyped] = useState<string | null>(null);
  const parsed = typed === null ? null : parseNumberInput(typed, range, faults);
  const apply = (event: { preventDefault(): void }) => {
    event.preventDefault();
    if (parsed?.fault !== null) return;
    setTyped(null);
    if (parsed.value !== value) onChange(parsed.value);
  };
  const text = typed ?? formatNumberInput(value, range);
  return (
    <form onSubmit={apply} onBlur={apply}>
      <NumberField {...field} text={text} fault={parsed?.fault ?? null} onChange={setTyped} />
    </form>
  );
}
