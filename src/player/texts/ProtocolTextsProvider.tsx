import { type ReactNode, useCallback, useMemo, useSyncExternalStore } from 'react';
import { TextsProvider, useLocalizedResource, useTexts } from '../../i18n';
import { type ProtocolTextAdapter, protocolTextAdapterOf } from '../../picture/texts/protocol-text-adapter';
import { useAppStore } from '../store';
import { LazyUserProtocolRunner } from '../user-protocol/LazyUserProtocolRunner';

interface OwnTextsProps {
  readonly children: ReactNode;
  /** The fallback until all texts of a protocol are loaded. */
  readonly first?: ProtocolTextAdapter | undefined;
}

/** Provides texts in the wording of the current run's protocol. */
export function CurrentProtocolTextsProvider({ children, first }: OwnTextsProps) {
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

/** Provides texts in the wording of the given protocol. */
export function ProtocolTextsProvider({ protocol, children, first }: OwnTextsProps & { readonly protocol: string }) {
  const here = useTexts();
  const texts = here.protocolOverrides?.others ?? here;
  const { data: all, failed } = useLocalizedResource(protocolTextAdapterOf(protocol));
  const speak = all ?? (failed ? undefined : first);
  const own = useMemo(() => speak?.(texts, protocol) ?? texts, [texts, speak, protocol]);
  return <TextsProvider value={own}>{children}</TextsProvider>;
}
