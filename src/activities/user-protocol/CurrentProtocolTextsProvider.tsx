import { useCallback, useSyncExternalStore } from 'react';
import { useAppStore } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { type ProtocolTextsProps, ProtocolTextsProvider } from '../../store/texts/ProtocolTextsProvider';

/** Provides the texts for the current run's protocol. For a user-written protocol, it also mounts the runner. */
export function CurrentProtocolTextsProvider({ children, first }: ProtocolTextsProps) {
  const store = useAppStore();
  // Pages open their run during render, when other components must not be updated.
  const subscribe = useCallback((listener: () => void) => store.subscribe(() => queueMicrotask(listener)), [store]);
  const protocol = useSyncExternalStore(subscribe, () => store.getState().session.trace.kit.id);
  return (
    <ProtocolTextsProvider protocol={protocol} first={first}>
      {children}
      {protocol === 'own' ? <LazyUserProtocolRunner /> : null}
    </ProtocolTextsProvider>
  );
}

const LazyUserProtocolRunner = lazyComponent<object>(
  async () => (await import('./UserProtocolRunner')).UserProtocolRunner,
  () => null,
);
