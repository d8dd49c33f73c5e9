import { useLayoutEffect, useRef, useState } from 'react';

/**
 * Makes a box focusable while its content overflows, so that the keyboard can scroll it.
 *
 * @param label a short name, so that screen readers don't read out the whole content. Omit it if the box already has
 * one.
 */
export function useFocusableScroll<Box extends HTMLElement>(label?: string) {
  const ref = useRef<Box>(null);
  const [scrolls, setScrolls] = useState(false);
  useLayoutEffect(() => {
    const box = ref.current;
    if (box === null) return;
    return observeContent(box, () =>
      setScrolls(box.scrollHeight > box.clientHeight + 1 || box.scrollWidth > box.clientWidth + 1),
    );
  }, []);
  const named = label === undefined ? {} : { role: 'group', 'aria-label': label };
  return { ref, ...(scrolls ? { tabIndex: 0, ...named } : {}) };
}

/** Calls `look` whenever a box or one of its children changes size. Returns a function that stops it. */
export function observeContent(box: Element, look: () => void): () => void {
  const sizes = new ResizeObserver(look);
  const observe = () => {
    sizes.disconnect();
    for (const element of [box, ...box.children]) sizes.observe(element);
  };
  observe();
  // Content may be added later.
  const changes = new MutationObserver(observe);
  changes.observe(box, { childList: true });
  return () => {
    sizes.disconnect();
    changes.disconnect();
  };
}
