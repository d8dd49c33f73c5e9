import { useEffect } from 'react';
import { useLatest } from './useLatest';

type Events = WindowEventMap & DocumentEventMap;

/** Listens while the component is mounted. The target is a name, because prerendering has no window. */
export function useEventListener<Type extends keyof Events>(
  target: 'window' | 'document',
  type: Type,
  listener: (event: Events[Type]) => unknown,
  { capture = false } = {},
): void {
  const latest = useLatest(listener);
  useEffect(() => {
    const hear = (event: Event) => latest.current(event as Events[Type]);
    window[target].addEventListener(type, hear, capture);
    return () => window[target].removeEventListener(type, hear, capture);
  }, [target, type, capture]);
}
