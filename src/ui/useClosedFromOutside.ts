import { useEffect } from 'react';
import { useLatest } from './useLatest';

/** Closes a menu or a card when the user presses elsewhere or resizes the window. */
export function useClosedFromOutside(ref: { readonly current: HTMLElement | null }, onClose: () => void): void {
  const close = useLatest(onClose);
  useEffect(() => {
    const onPointer = (event: PointerEvent) => {
      const target = event.target as Element;
      // An open menu's own button closes it on click, so ignore that press.
      const isButton = target.closest('[aria-haspopup=menu][aria-expanded=true]') !== null;
      if (!isButton && !ref.current?.contains(target)) close.current();
    };
    const onResize = () => close.current();
    document.addEventListener('pointerdown', onPointer, true);
    window.addEventListener('resize', onResize);
    return () => {
      document.removeEventListener('pointerdown', onPointer, true);
      window.removeEventListener('resize', onResize);
    };
  }, [ref]);
}
