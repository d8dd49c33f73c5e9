import { type ReactNode, useId, useRef } from 'react';
import { IconButton } from './Button';
import { Icon } from './icons';
import { useEventListener } from './useEventListener';
import { useFocusableScroll } from './useFocusableScroll';
import { useFocusInside } from './useFocusInside';
import { usePanelMotion } from './usePanelMotion';

const firstIn = (sheet: HTMLElement) =>
  sheet.querySelector<HTMLElement>('[data-first]') ?? sheet.querySelector<HTMLElement>('h2[tabindex]') ?? sheet;

interface SheetProps {
  readonly title: string;
  readonly closeLabel: string;
  readonly onClose: () => void;
  /** Orca reads all of a focused dialog's text. That suits an explanation, so other sheets focus their title instead. */
  readonly isReadWhole?: boolean;
  readonly children: ReactNode;
}

/** The scrolling content below a panel's header. */
export function PanelBody({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <div className="panel-body" {...useFocusableScroll<HTMLDivElement>(label)}>
      {children}
    </div>
  );
}

/** A side panel that leaves the rest of the page usable. It takes the focus and restores it. */
export function SideSheet({ title, closeLabel, onClose, isReadWhole = false, children }: SheetProps) {
  const ref = useRef<HTMLElement>(null);
  const id = useId();
  usePanelMotion(ref);
  useFocusInside(ref, firstIn);
  // Esc closes the sheet wherever the focus is, unless a menu, a dialog, or a shortcut handles the key first.
  useEventListener('document', 'keydown', (event) => {
    if (event.key !== 'Escape' || event.defaultPrevented || document.querySelector('dialog[open]') !== null) return;
    event.preventDefault();
    onClose();
  });
  return (
    <section ref={ref} className="sheet" role="dialog" aria-labelledby={id} tabIndex={-1}>
      <div className="panel-head">
        <h2 id={id} tabIndex={isReadWhole ? undefined : -1}>
          {title}
        </h2>
        <IconButton label={closeLabel} tip="end" icon={<Icon name="close" />} onClick={onClose} />
      </div>
      <PanelBody key={title} label={title}>
        {children}
      </PanelBody>
    </section>
  );
}
