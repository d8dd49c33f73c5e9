import { type RefObject, useEffect, useRef } from 'react';
import { pageOverflows } from '../../steps/reader-keys';

/** At high zoom levels, the page is taller than the window, so scroll to the caption whenever `sentence` changes. */
export function useSentenceInView(sentence: string): RefObject<HTMLElement | null> {
  const caption = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the caption shows the sentence.
  useEffect(() => {
    // In a frame, this would scroll the host page too.
    if (window === top && pageOverflows()) caption.current?.scrollIntoView({ block: 'start' });
  }, [sentence]);
  return caption;
}
