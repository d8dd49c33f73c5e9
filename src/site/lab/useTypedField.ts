import { type ChangeEvent, useState } from 'react';

export interface TypedField {
  readonly text: string;
  readonly fault: string | null;
  /** @param before the text before typing began, which stays in effect if the new text is rejected */
  readonly onType: (text: string, before?: string) => void;
}

/** An input's props. It keeps the exact text while the reader types, or “0.” would turn into “0”. */
export function useTypedField({ text, fault, onType }: TypedField) {
  const [typing, setTyping] = useState<{ readonly before: string; readonly now: string } | null>(null);
  return {
    value: typing?.now ?? text,
    'aria-invalid': fault !== null,
    onChange: ({ target }: ChangeEvent<HTMLInputElement>) => {
      const before = typing?.before ?? text;
      setTyping({ before, now: target.value });
      onType(target.value, before);
    },
    onBlur: () => setTyping(null),
  };
}
