/** Describes the cluster in sentences: what a sighted reader would see at a glance. */
import { describeFrameForScreenReader } from '../../../engine/trace/explain/describe-frame';
import { type Language, loadTexts, SCREEN_READER_TEXTS, withProtocolTextOverrides } from '../../../i18n';
import { protocolTextAdapterOf } from '../../../picture/texts/protocol-text-adapter';
import type { AppStore } from '../../../store';

/** What a store shows. Loads the words first. */
export async function describeClusterForScreenReader(store: AppStore, language: Language): Promise<string[]> {
  const { id } = store.getState().session.trace.kit;
  const [texts, spoken, speak] = await Promise.all([
    loadTexts(language),
    SCREEN_READER_TEXTS.load(language),
    protocolTextAdapterOf(id)?.load(language),
  ]);
  return describeFrameForScreenReader(
    store.frame(),
    withProtocolTextOverrides(speak?.(texts, id) ?? texts, SCREEN_READER_TEXTS, spoken).describe,
  );
}
