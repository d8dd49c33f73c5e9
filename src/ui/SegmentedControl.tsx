import { useId } from 'react';

interface Choice<Value> {
  readonly value: Value;
  readonly label: string;
}

interface SegmentsProps<Value> {
  readonly label: string;
  readonly value: Value | null;
  readonly choices: readonly Choice<Value>[];
  readonly onChange: (value: Value) => void;
}

/** A few choices side by side, as radio buttons. `label` is visually hidden. */
export function SegmentedControl<Value extends string | number>({
  label,
  value,
  choices,
  onChange,
}: SegmentsProps<Value>) {
  const name = useId();
  return (
    <fieldset className="segments" aria-label={label}>
      {choices.map((choice) => (
        <label key={choice.value} className="segments__item">
          <input type="radio" name={name} checked={choice.value === value} onChange={() => onChange(choice.value)} />
          <span>{choice.label}</span>
        </label>
      ))}
    </fieldset>
  );
}
