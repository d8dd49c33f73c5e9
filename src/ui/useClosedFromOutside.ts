import { useEventListener } from './useEventListener';

/** Closes a menu or a card when the user presses elsewhere or resizes the window. */
export function useClosedFromOutside(ref: { readonly current: HTMLElement | null }, onClose: () => void): void {
  const onPointer = (event: PointerEvent) => {
    const target = event.target as Element;
    // An open menu's own button closes it on click, so ignore that press.
    const isButton = target.closest('[aria-haspopup=menu][aria-expanded=true]') !== null;
    if (!isButton && !ref.current?.contains(target)) onClose();
  };
  useEventListener('document', 'pointerdown', onPointer, { capture: true });
  useEventListener('window', 'resize', onClose);
}
