import { type RefObject, useEffect, useRef } from 'react';
import { pageOverflows } from '../../steps/reader-keys';

/** At high zoom levels, the page is taller than the window, so scroll to the caption whenever `sentence` changes. */
export function useSentenceInView(sentence: string): RefObject<HTMLElement | null> {
  const caption = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the caption shows the sentence.
  useEffect(() => {
    // If the scene is only part of a page, such as a list or an iframe's host, the reader decides where to scroll.
    const isWholePage = window === top && caption.current?.closest('.learn.tour') != null;
    if (isWholePage && pageOverflows()) caption.current?.scrollIntoView({ block: 'start' });
  }, [sentence]);
  return caption;
}
