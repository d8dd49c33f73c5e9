import { type ComponentProps, useRef } from 'react';
import { Button } from './Button';

type FileButtonProps = ComponentProps<typeof Button> & { readonly accept: string; onFile(file: File): void };

/** A button that opens the browser's file picker. */
export function FileButton({ accept, onFile, ...button }: FileButtonProps) {
  const input = useRef<HTMLInputElement>(null);
  const take = ({ target }: { readonly target: HTMLInputElement }) => {
    if (target.files?.[0]) onFile(target.files[0]);
    // Choosing the same file again has to fire another change event.
    target.value = '';
  };
  return (
    <>
      <Button {...button} onClick={() => input.current?.click()} />
      <input ref={input} type="file" accept={accept} hidden onChange={take} />
    </>
  );
}
