import { type RefObject, useEffect, useState } from 'react';
import { Icon } from './icons';
import { observeContent } from './useFocusableScroll';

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
    const stop = observeContent(element, look);
    element.addEventListener('scroll', look, { passive: true });
    return () => {
      stop();
      element.removeEventListener('scroll', look);
    };
  }, [box]);
  if (!isMore) return null;
  const go = () => box.current?.scrollBy({ left: box.current.clientWidth * 0.7, behavior: 'smooth' });
  return (
    <button type="button" className="more-sideways" aria-hidden="true" tabIndex={-1} onClick={go}>
      <Icon name="next" size={18} />
    </button>
  );
}
