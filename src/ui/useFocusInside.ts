import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react';

/**
 * The element to focus again when the current box closes. A box that opens at the same moment takes over this target.
 */
let closing: Element | null = null;

/** Where the focus was before each box. */
const cameFrom = new WeakMap<Element, Element | null>();

/**
 * Moves the focus into a box while it's mounted, and restores it afterward unless the reader has moved it elsewhere.
 *
 * @param startOf chooses the element to focus. It must be the same function on every render.
 */
export function useFocusInside(ref: RefObject<HTMLElement | null>, startOf: (box: HTMLElement) => HTMLElement | null) {
  const before = useRef<Element | null>(null);
  const isSettled = useRef(false);
  // Focus before painting, so that a key pressed as soon as the box is visible goes to it.
  useLayoutEffect(() => {
    const box = ref.current;
    before.current = document.activeElement === document.body ? closing : document.activeElement;
    if (box !== null) {
      // A field of the box may have taken the focus already.
      if (!box.contains(before.current)) cameFrom.set(box, before.current);
      startOf(box)?.focus({ preventScroll: true });
    }
    return () => {
      closing = before.current;
      // Preact skips the effect below, and its cleanup, if the box closes within a frame.
      if (!isSettled.current) giveBack(box, before.current);
    };
  }, [ref, startOf]);
  useEffect(() => {
    isSettled.current = true;
    const box = ref.current;
    // A dialog that closed at the same moment may have restored the focus elsewhere.
    if (box !== null && !box.contains(document.activeElement)) {
      before.current = document.activeElement;
      startOf(box)?.focus({ preventScroll: true });
    }
    return () => {
      closing = null;
      giveBack(box, before.current);
    };
  }, [ref, startOf]);
}

function giveBack(box: HTMLElement | null, before: Element | null): void {
  const isLost = box?.contains(document.activeElement) || document.activeElement === document.body;
  // SVG elements, such as servers and messages, can have the focus too.
  if (isLost) (standInFor(before) as HTMLElement | null)?.focus({ preventScroll: true });
}

/** The element itself or, if it was unmounted with its box (a menu item), what had the focus before that box. */
function standInFor(element: Element | null): Element | null {
  if (element === null || element.isConnected) return element;
  return standInFor(cameFrom.get(element) ?? element.parentElement);
}
