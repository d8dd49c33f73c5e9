import { useEffect, useRef, useState } from 'react';
import type { LazyCache } from './lazy-cache';
import { useTexts, withProtocolTextOverrides } from './texts-context';

/**
 * Loads something in the reader's language, after the first render. While another language loads, the previous one stays.
 *
 * @param source must be the same in each render. A function is called anew each time; null: nothing yet
 */
export function useLocalizedResource<What>(
  source: LazyCache<What> | ((language: string, id: string) => Promise<What>) | null,
  id = '',
) {
  const texts = useTexts();
  const { language } = texts;
  const [{ tries, failed }, setState] = useState({ tries: 0, failed: false });
  const last = useRef<{ readonly source: unknown; readonly id: string; readonly here: What }>(undefined);
  const now = typeof source === 'function' ? undefined : source?.here(language, id);
  if (now !== undefined) last.current = { source, id, here: now };
  const isHere = now !== undefined;
  useEffect(() => {
    if (source === null || isHere) return;
    let isWanted = true;
    const asked = typeof source === 'function' ? source(language, id) : source.load(language, id);
    asked.then(
      (here) => {
        if (!isWanted) return;
        last.current = { source, id, here };
        setState({ tries, failed: false });
      },
      () => {
        if (isWanted) setState({ tries, failed: true });
      },
    );
    return () => {
      isWanted = false;
    };
  }, [source, language, id, tries, isHere]);
  const isAsked = last.current?.source === source && last.current.id === id;
  return {
    here: isAsked ? withProtocolTextOverrides(texts, source, last.current?.here) : undefined,
    failed,
    retry: () => setState({ tries: tries + 1, failed: false }),
  };
}
