import { expect, test, vi } from 'vitest';
import { NON_RAFT_PROTOCOL_IDS } from '../../../engine/protocols/protocol-registry';
import { LANGUAGES, PROTOCOL_TEXTS, STARTUP_TEXTS } from '../../../i18n';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from '../../../picture/texts/protocol-text-adapter';
import { preloadProtocolTexts } from './preload-protocol-texts';

test('Raft speaks in the words of the page', async () => {
  expect(await preloadProtocolTexts('en', 'raft')).toBeUndefined();
});

test('the first words of another protocol need few texts, and none of them changes afterwards', async () => {
  const load = vi.spyOn(PROTOCOL_TEXTS, 'load');
  for (const language of LANGUAGES) {
    const texts = await STARTUP_TEXTS.load(language);
    for (const protocol of NON_RAFT_PROTOCOL_IDS) {
      load.mockClear();
      const speak = await preloadProtocolTexts(language, protocol);
      expect(load).not.toHaveBeenCalled();
      const first = speak?.(texts, protocol);
      const all = (await LAZY_PROTOCOL_TEXT_ADAPTER.load(language))(texts, protocol);
      expect(first?.protocolOverrides?.name).toBe(all.protocolOverrides?.name);
      expect(first?.app.quiet).toBe(all.app.quiet);
      expect(first?.stage.states).toEqual(all.stage.states);
      expect(speak?.(texts, 'raft')).toBe(texts);
    }
  }
  load.mockRestore();
});
