import { useEffect, useRef, useState } from 'react';
import { SCENARIO_LIST_TEXTS, useTexts } from '../../i18n';
import { Button, Dialog, TextField } from '../../ui';

interface RenameDialogProps {
  /** Empty if the scenario has no title of its own. */
  readonly title: string;
  readonly onRename: (title: string) => void;
  readonly onClose: () => void;
}

export function RenameDialog({ title, onRename, onClose }: RenameDialogProps) {
  const { app } = useTexts();
  const words = useTexts(SCENARIO_LIST_TEXTS);
  const [typed, setTyped] = useState(title);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    const field = form.current?.querySelector('input');
    field?.focus();
    field?.select();
  }, []);
  return (
    <Dialog title={words.rename} closeLabel={app.close} onClose={onClose}>
      <form
        ref={form}
        className="sections"
        onSubmit={(event) => {
          event.preventDefault();
          if (typed.trim() !== title) onRename(typed);
          onClose();
        }}
      >
        <TextField label={words.titleField} value={typed} onChange={setTyped} />
        <div>
          <Button type="submit" variant="primary" disabled={typed.trim() === ''}>
            {words.rename}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
