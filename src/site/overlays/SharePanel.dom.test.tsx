import { expect, test, vi } from 'vitest';
import {
  DIALOG_TEXTS,
  EXPLANATION_TEXTS,
  INSPECTOR_TEXTS,
  NOTICE_TEXTS,
  PLAYBACK_TOOL_TEXTS,
  SCENARIO_TEXTS,
  SCREEN_READER_TEXTS,
  TextsProvider,
} from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { StoreProvider } from '../../store/store-hooks';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { createStrictRoot } from '../../testing/strict-root';
import { SharePanel } from './SharePanel';

test('the link to an instant follows whoever moves on', async () => {
  await Promise.all(
    [
      INSPECTOR_TEXTS,
      DIALOG_TEXTS,
      NOTICE_TEXTS,
      SCENARIO_TEXTS,
      SCREEN_READER_TEXTS,
      PLAYBACK_TOOL_TEXTS,
      EXPLANATION_TEXTS,
    ].map((part) => part.load('en')),
  );
  const { store } = createFakeEnvironment();
  const host = document.createElement('div');
  const root = createStrictRoot(host);
  root.render(
    <TextsProvider value={loadAllTextsSync('en')}>
      <StoreProvider value={store}>
        <SharePanel />
      </StoreProvider>
    </TextsProvider>,
  );
  const texts = () => [...host.querySelectorAll('textarea')].map(({ value }) => value);
  for (const time of [300, 450]) {
    store.seek(time * 1000);
    await vi.waitFor(() => {
      const [address, copy] = texts();
      expect(address).toMatch(new RegExp(`&t=${time}$`));
      expect(copy).toContain(`at ${time}\u00a0ms](${address})`);
    }, 20_000);
  }
  root.unmount();
  store.dispose();
});
