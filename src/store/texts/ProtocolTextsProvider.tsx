import { type ReactNode, useMemo } from 'react';
import { TextsProvider, useLocalizedResource, useTexts } from '../../i18n';
import { type ProtocolTextAdapter, protocolTextAdapterOf } from '../../picture/texts/protocol-text-adapter';

export interface ProtocolTextsProps {
  readonly children: ReactNode;
  /** The adapter to use until all of the protocol's texts have loaded. */
  readonly first?: ProtocolTextAdapter | undefined;
}

/** Provides texts in the wording of the given protocol. */
export function ProtocolTextsProvider({
  protocol,
  children,
  first,
}: ProtocolTextsProps & { readonly protocol: string }) {
  const here = useTexts();
  const texts = here.protocolOverrides?.others ?? here;
  const { data: all, failed } = useLocalizedResource(protocolTextAdapterOf(protocol));
  const speak = all ?? (failed ? undefined : first);
  const own = useMemo(() => speak?.(texts, protocol) ?? texts, [texts, speak, protocol]);
  return <TextsProvider value={own}>{children}</TextsProvider>;
}
