import { type ReactNode, useEffect, useId, useRef } from 'react';
import { IconButton } from './Button';
import { Icon } from './icons';
import { PanelBody } from './SideSheet';
import { usePanelMotion } from './usePanelMotion';

interface DialogProps {
  readonly title: string;
  readonly closeLabel: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
  readonly shape?: 'usual' | 'wide' | 'top' | 'panes';
  /** Hides the title visually, and leaves out the close button and the scrolling body. */
  readonly quiet?: boolean;
}

/** A modal dialog that's open while it's mounted. The browser traps the focus inside it. */
export function Dialog({ title, closeLabel, onClose, children, shape = 'usual', quiet = false }: DialogProps) {
  const ref = useRef<HTMLDialogElement>(null);
  const id = useId();
  // A stray click on the backdrop must not discard what the reader has written.
  const hasWriting = useRef(false);
  usePanelMotion(ref);
  useEffect(() => {
    const dialog = ref.current;
    const before = document.activeElement;
    dialog?.showModal();
    // A screen reader would begin with "Close." Orca says nothing at all if the title gets the focus instead.
    if (document.activeElement?.closest('.panel-head')) dialog?.focus();
    return () => {
      dialog?.close();
      // SVG elements, such as servers and messages, can have the focus too.
      if (before instanceof Element && before.isConnected) (before as HTMLElement).focus();
    };
  }, []);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Esc closes it too, through the cancel event.
    <dialog
      ref={ref}
      className={`dialog dialog--${shape}`}
      aria-labelledby={id}
      tabIndex={-1}
      onCancel={(event) => {
        event.preventDefault();
        onClose();
      }}
      // Chromium closes a dialog at a second Esc even if the first was canceled, but its owner decides when it closes.
      onClose={({ currentTarget }) => currentTarget.isConnected && !currentTarget.open && currentTarget.showModal()}
      onInput={({ target }) => {
        hasWriting.current ||= target instanceof HTMLTextAreaElement;
      }}
      onClick={(event) => {
        // The second half of a double click on the button that opened the dialog lands on the backdrop.
        if (event.target === ref.current && event.detail < 2 && !hasWriting.current) onClose();
      }}
    >
      <div className={quiet ? 'unseen' : 'panel-head'}>
        <h2 id={id}>{title}</h2>
        {quiet ? null : <IconButton label={closeLabel} tip="end" icon={<Icon name="close" />} onClick={onClose} />}
      </div>
      {quiet ? children : <PanelBody label={title}>{children}</PanelBody>}
    </dialog>
  );
}
