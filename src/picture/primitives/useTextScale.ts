import { useLayoutEffect, useState } from 'react';

/** The smallest text of the usual themes, in pixels. */
const TEXT_MIN = 12;

/**
 * How much larger the theme's texts are than usual, at least 1; 2 on a projector. Pictures with their own geometry are
 * laid out smaller and scaled up by this factor, limited by `most`.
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
