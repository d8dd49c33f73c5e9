import { type RefObject, useState } from 'react';
import type { PixelSize } from './place-menu';
import { useBrowserLayoutEffect } from './useBrowserLayoutEffect';

/** The size of an element's content box in whole pixels, kept up to date. It's null until the element is measured. */
export function useSize(ref: RefObject<Element | null>): PixelSize | null {
  const [size, setSize] = useState<PixelSize | null>(null);
  useBrowserLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const take = ({ width, height }: PixelSize) => {
      const [w, h] = [Math.floor(width), Math.floor(height)];
      setSize((kept) => (kept !== null && kept.width === w && kept.height === h ? kept : { width: w, height: h }));
    };
    take({ width: element.clientWidth, height: element.clientHeight });
    const observer = new ResizeObserver((entries) => take(entries[entries.length - 1].contentRect));
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref]);
  return size;
}
