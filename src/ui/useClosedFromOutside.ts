import { useEffect } from 'react';
import { useLatest } from './useLatest';

/** Closes a menu or a card on a press elsewhere, and when the window changes its size. */
export function useClosedFromOutside(ref: { readonly current: HTMLElement | null }, onClose: () => void): void {
  const close = useLatest(onClose);
  useEffect(() => {
    const onPointer = (event: PointerEvent) => {
      const target = event.target as Element;
      // The button of an open menu closes it by itself, with its click.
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
