import { type RefObject, useEffect, useState } from 'react';
import { Icon } from './icons';

/**
 * A button that shows that a box has more content to the right, and scrolls there. It's for mouse and touch, since the
 * keyboard scrolls the box itself. Place it next to the box, in a positioned parent.
 */
export function ScrollRightButton({ box }: { readonly box: RefObject<HTMLElement | null> }) {
  const [isMore, setMore] = useState(false);
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    const look = () => setMore(element.scrollLeft + element.clientWidth < element.scrollWidth - 8);
    const sizes = new ResizeObserver(look);
    const observe = () => {
      for (const part of [element, ...element.children]) sizes.observe(part);
    };
    observe();
    // Content may be added later.
    const changes = new MutationObserver(observe);
    changes.observe(element, { childList: true });
    element.addEventListener('scroll', look, { passive: true });
    return () => {
      sizes.disconnect();
      changes.disconnect();
      element.removeEventListener('scroll', look);
    };
  }, [box]);
  if (!isMore) return null;
  const go = () => {
    const { current } = box;
    current?.scrollBy({ left: current.clientWidth * 0.7, behavior: 'smooth' });
  };
  return (
    <button type="button" className="more-sideways" aria-hidden="true" tabIndex={-1} onClick={go}>
      <Icon name="next" size={18} />
    </button>
  );
}
