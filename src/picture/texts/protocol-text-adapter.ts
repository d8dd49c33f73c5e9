/** The wording of non-Raft protocols, loaded lazily with the adapter that applies it over Raft's default texts. */
import { NON_RAFT_PROTOCOL_LOADERS as LIST } from '../../engine/protocols/protocol-registry';
import { createLazyCache, type Language, loadTexts, PROTOCOL_TEXTS, type Texts } from '../../i18n';

/** Applies a protocol's wording to the texts of the page. */
export type ProtocolTextAdapter = (texts: Texts, protocol: string) => Texts;

export const LAZY_PROTOCOL_TEXT_ADAPTER = createLazyCache(async (language): Promise<ProtocolTextAdapter> => {
  const loaded = [import('./protocol-page-texts'), PROTOCOL_TEXTS.load(language), loadTexts(language)] as const;
  const [{ protocolPageTexts }, words] = await Promise.all(loaded);
  return (texts, protocol) => (Object.hasOwn(LIST, protocol) ? protocolPageTexts(texts, words, protocol) : texts);
});

/** A protocol's text adapter, or null if it uses the default texts. */
export const protocolTextAdapterOf = (protocol: string) =>
  Object.hasOwn(LIST, protocol) ? LAZY_PROTOCOL_TEXT_ADAPTER : null;

/** Pages preload these texts before showing a protocol, or its servers would briefly show Raft's wording. */
export async function preloadProtocolPageTexts(language: Language, protocol: string): Promise<void> {
  await protocolTextAdapterOf(protocol)
    ?.load(language)
    .catch(() => undefined);
}
