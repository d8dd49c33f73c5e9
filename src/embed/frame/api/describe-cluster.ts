/** Describes the cluster in sentences: what a sighted reader would see at a glance. */

import { type Language, loadTexts } from '../../../i18n';
import { protocolTextAdapterOf } from '../../../picture/texts/protocol-text-adapter';
import type { AppStore } from '../../../store';
import { describeStage } from '../../../views/screen-reader/describe-stage';

/** Describes the cluster in a store, after loading the texts. */
export async function describeClusterForScreenReader(store: AppStore, language: Language): Promise<string[]> {
  const { id } = store.getState().session.trace.kit;
  const [texts, speak] = await Promise.all([loadTexts(language), protocolTextAdapterOf(id)?.load(language)]);
  return describeStage(store, (speak?.(texts, id) ?? texts).stage);
}
