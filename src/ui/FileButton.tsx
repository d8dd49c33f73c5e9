import { type ComponentProps, useRef } from 'react';
import { Button } from './Button';

type FileButtonProps = ComponentProps<typeof Button> & {
  readonly accept: string;
  readonly multiple?: boolean;
  onFile(file: File, ...more: File[]): void;
};

/** A button that opens the browser's file picker. */
export function FileButton({ accept, multiple, onFile, ...button }: FileButtonProps) {
  const input = useRef<HTMLInputElement>(null);
  const take = ({ target }: { readonly target: HTMLInputElement }) => {
    const [file, ...more] = target.files ?? [];
    if (file) onFile(file, ...more);
    // Choosing the same file again has to fire another change event.
    target.value = '';
  };
  return (
    <>
      <Button {...button} onClick={() => input.current?.click()} />
      <input ref={input} type="file" accept={accept} multiple={multiple} hidden onChange={take} />
    </>
  );
}
