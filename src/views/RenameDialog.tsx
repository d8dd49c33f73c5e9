import { useEffect, useId, useRef, useState } from 'react';
import { useTexts } from '../i18n';
import { Button, Dialog, TextField } from '../ui';

export interface RenameDialogProps {
  readonly words: { readonly title: string; readonly field: string; readonly submit: string };
  /** The current name, which may be empty. */
  readonly name: string;
  /** Returns why the name can't be used, which keeps the dialog open, or else null. */
  readonly onRename: (name: string) => string | null;
  readonly onClose: () => void;
}

export function RenameDialog({ words, name, onRename, onClose }: RenameDialogProps) {
  const { app } = useTexts();
  const [typed, setTyped] = useState(name);
  const [fault, setFault] = useState<string | null>(null);
  const faultId = useId();
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    const field = form.current?.querySelector('input');
    field?.focus();
    field?.select();
  }, []);
  return (
    <Dialog title={words.title} closeLabel={app.close} onClose={onClose}>
      <form
        ref={form}
        className="sections"
        onSubmit={(event) => {
          event.preventDefault();
          const refusal = typed.trim() === name ? null : onRename(typed);
          if (refusal === null) onClose();
          else setFault(refusal);
        }}
      >
        <TextField
          label={words.field}
          value={typed}
          enterKeyHint="done"
          aria-invalid={fault !== null}
          aria-describedby={faultId}
          onChange={(text) => {
            setTyped(text);
            setFault(null);
          }}
        >
          <p id={faultId} className="field__fault" aria-live="polite">
            {fault}
          </p>
        </TextField>
        <div>
          <Button type="submit" variant="primary" disabled={typed.trim() === ''}>
            {words.submit}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
