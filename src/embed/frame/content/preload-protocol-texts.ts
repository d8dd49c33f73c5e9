/** Preloads the texts for the first picture of a non-Raft protocol. The rest loads lazily. */
import { NON_RAFT_PROTOCOL_LOADERS } from '../../../engine/protocols/protocol-registry';
import { type Language, PROTOCOL_STAGE_TEXTS } from '../../../i18n';
import type { ProtocolTextAdapter } from '../../../picture/texts/protocol-text-adapter';

/** Resolves to undefined for Raft, or if the texts can't be loaded. */
export async function preloadProtocolTexts(
  language: Language,
  protocol: string,
): Promise<ProtocolTextAdapter | undefined> {
  const isOther = (id: string) => Object.hasOwn(NON_RAFT_PROTOCOL_LOADERS, id);
  if (!isOther(protocol)) return undefined;
  const loaded = [import('../../../picture/texts/protocol-stage-texts'), PROTOCOL_STAGE_TEXTS.load(language)] as const;
  const found = await Promise.all(loaded).catch(() => undefined);
  if (found === undefined) return undefined;
  const [{ protocolStageTexts: ownStage }, words] = found;
  return (texts, id) => (isOther(id) ? ownStage(texts, words, id) : texts);
}
