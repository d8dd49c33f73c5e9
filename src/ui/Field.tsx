import { type ComponentProps, type ReactNode, useId } from 'react';

interface TextFieldProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly label: string;
  /** A hint on what to enter, shown after the label. */
  readonly hint?: string;
  readonly value: string;
  /** The number of rows for a textarea. By default, the field is a single-line input. */
  readonly rows?: number;
  readonly onChange: (text: string) => void;
  /** Shown below the field. */
  readonly children?: ReactNode;
}

/** A labeled text input or textarea. */
export function TextField({ label, hint, rows, className = '', onChange, children, ...input }: TextFieldProps) {
  const id = useId();
  const Line = rows === undefined ? 'input' : ('textarea' as 'input');
  return (
    <div className={`field ${className}`}>
      <label className="field__label" htmlFor={id}>
        {label}
        {hint === undefined ? null : <small> {hint}</small>}
      </label>
      <Line
        id={id}
        className="input"
        autoComplete="off"
        {...(rows === undefined ? {} : { rows })}
        {...input}
        onChange={({ target }) => onChange(target.value)}
      />
      {children}
    </div>
  );
}

interface NumberFieldProps {
  readonly label: string;
  readonly unit?: string;
  /** The text as typed, which may not be a number yet. */
  readonly text: string;
  /** The value that applies while the field is empty. */
  readonly placeholder?: string | undefined;
  /** An error message, or null. */
  readonly fault: string | null;
  readonly onChange: (text: string) => void;
  /** Focuses the field and selects its text when its side sheet opens. */
  readonly first?: boolean;
}

/** A field for a number, with an optional unit and an error message below. */
export function NumberField({ label, unit, text, placeholder, fault, onChange, first }: NumberFieldProps) {
  const id = useId();
  return (
    <div className="field">
      <label className="field__label" htmlFor={id}>
        {label}
      </label>
      <div className="field__row">
        <input
          id={id}
          className="input"
          inputMode="decimal"
          autoComplete="off"
          value={text}
          placeholder={placeholder}
          aria-invalid={fault !== null}
          aria-describedby={`${id}-fault`}
          data-first={first}
          onFocus={first ? ({ target }) => target.select() : undefined}
          onChange={(event) => onChange(event.target.value)}
        />
        {unit === undefined ? null : <span className="field__unit">{unit}</span>}
      </div>
      <p id={`${id}-fault`} className="field__fault" aria-live="polite">
        {fault}
      </p>
    </div>
  );
}

interface SelectFieldProps<Value extends string | number> {
  readonly label: string;
  readonly value: Value;
  /** Choices with the same `group` are listed together under that heading. */
  readonly choices: readonly { readonly value: Value; readonly label: string; readonly group?: string }[];
  readonly onChange: (value: Value) => void;
  /** Hides the label visually. */
  readonly quiet?: boolean;
}

/** A native select. */
export function SelectField<Value extends string | number>(props: SelectFieldProps<Value>) {
  const { label, value, choices, onChange, quiet = false } = props;
  const id = useId();
  const select = (
    <select
      id={id}
      className="input"
      value={value}
      aria-label={quiet ? label : undefined}
      onChange={({ target }) => onChange((typeof value === 'number' ? Number(target.value) : target.value) as Value)}
    >
      {[...new Set(choices.map(({ group }) => group))].map((group) => {
        const options = choices
          .filter((choice) => choice.group === group)
          .map((choice) => (
            <option key={choice.value} value={choice.value}>
              {choice.label}
            </option>
          ));
        return group === undefined ? (
          options
        ) : (
          <optgroup key={group} label={group}>
            {options}
          </optgroup>
        );
      })}
    </select>
  );
  if (quiet) return select;
  return (
    <div className="field">
      <label className="field__label" htmlFor={id}>
        {label}
      </label>
      {select}
    </div>
  );
}

/** A named group of fields. */
export function FieldGroup({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <fieldset className="field-group sections">
      <legend className="field-group__label">{label}</legend>
      {children}
    </fieldset>
  );
}
