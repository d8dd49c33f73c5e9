import { useLayoutEffect, useState } from 'react';

/** The smallest font size in the standard themes, in pixels. */
const TEXT_MIN = 12;

/**
 * How much larger the theme's text is than usual, which is at least 1, and 2 on a projector. Pictures that do their own
 * layout use a smaller size and then scale up by this factor, which is capped at `most`.
 */
export function useTextScale(most: number): number {
  const [scale, setScale] = useState(1);
  useLayoutEffect(() => {
    const root = document.documentElement;
    const read = () =>
      setScale((Number.parseFloat(getComputedStyle(root).getPropertyValue('--text-min')) || TEXT_MIN) / TEXT_MIN);
    read();
    const observer = new MutationObserver(read);
    observer.observe(root, { attributes: true, attributeFilter: ['data-theme'] });
    return () => observer.disconnect();
  }, []);
  return Math.max(1, Math.min(scale, most));
}
