import { type ComponentProps, useState } from 'react';
import { useTexts } from '../i18n';
import { TextField } from '../ui';

type LimitedTextFieldProps = ComponentProps<typeof TextField> & { readonly maxLength: number };

/** A text field that refuses too much text and says so. The browser's own `maxLength` silently cuts what's pasted. */
export function LimitedTextField({ maxLength, onChange, ...field }: LimitedTextFieldProps) {
  const { app } = useTexts();
  const [refused, setRefused] = useState<{ readonly value: string; readonly length: number } | null>(null);
  const change = (text: string) => {
    const fits = text.length <= maxLength;
    setRefused(fits ? null : { value: field.value, length: text.length });
    if (fits) onChange(text);
  };
  return (
    <TextField {...field} onChange={change}>
      {refused?.value === field.value && (
        <p className="field__fault" role="alert">
          {app.textTooLong(refused.length, maxLength)}
        </p>
      )}
    </TextField>
  );
}
