import { type CSSProperties, type RefObject, useEffect, useState } from 'react';
import { onPageColorsChange, pageColorsAt } from './page-colors';

/** Tracks whether the page around an element is light or dark, and the color behind it. Returns both as styles. */
export function usePageColors(ref: RefObject<Element | null>): CSSProperties | undefined {
  const [colors, setColors] = useState<CSSProperties>();
  useEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const read = () => {
      const { colorScheme, background } = pageColorsAt(element);
      setColors({ colorScheme, '--page-background': background } as CSSProperties);
    };
    read();
    const listening = new AbortController();
    onPageColorsChange(element, read, listening.signal);
    return () => listening.abort();
  }, [ref]);
  return colors;
}
