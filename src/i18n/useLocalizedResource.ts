import { useEffect, useRef, useState } from 'react';
import type { LazyCache } from './lazy-cache';
import { useTexts, withProtocolTextOverrides } from './texts-context';

/**
 * Loads a resource in the reader's language, after the first render. When the language changes, the previous value
 * stays until the new one has loaded.
 *
 * @param source a cache, an uncached loading function, or null to load nothing yet. It must be stable across renders.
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
  // This can't use `??`, because null is a valid resource.
  const data = isHere ? now : earlier;
  return {
    data: data === undefined ? undefined : withProtocolTextOverrides(texts, source, data),
    failed,
    retry: () => setState({ tries: tries + 1, failed: false }),
  };
}
