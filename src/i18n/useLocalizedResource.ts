import { useEffect, useRef, useState } from 'react';
import type { LazyCache } from './lazy-cache';
import { useTexts, withProtocolTextOverrides } from './texts-context';

/**
 * Loads something in the reader's language, after the first render. While another language loads, the previous one stays.
 *
 * @param source must be the same in each render. A function is called anew each time; null: nothing yet
 */
export function useLocalizedResource<Value>(
  source: LazyCache<Value> | ((language: string, id: string) => Promise<Value>) | null,
  id = '',
) {
  const texts = useTexts();
  const { language } = texts;
  const [{ tries, failed }, setState] = useState({ tries: 0, failed: false });
  const last = useRef<{ readonly source: unknown; readonly id: string; readonly data: Value }>(undefined);
  const now = typeof source === 'function' ? undefined : source?.peek(language, id);
  useEffect(() => {
    if (now !== undefined) last.current = { source, id, data: now };
  }, [source, id, now]);
  const isHere = now !== undefined;
  useEffect(() => {
    if (source === null || isHere) return;
    let isWanted = true;
    const asked = typeof source === 'function' ? source(language, id) : source.load(language, id);
    asked.then(
      (here) => {
        if (!isWanted) return;
        last.current = { source, id, data: here };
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
  const earlier = last.current?.source === source && last.current.id === id ? last.current.data : undefined;
  // Not `??`: a resource may be null.
  const data = isHere ? now : earlier;
  return {
    data: data === undefined ? undefined : withProtocolTextOverrides(texts, source, data),
    failed,
    retry: () => setState({ tries: tries + 1, failed: false }),
  };
}
