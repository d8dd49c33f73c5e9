import { expect, onTestFinished, test, vi } from 'vitest';
import {
  DIALOG_TEXTS,
  EXPLANATION_TEXTS,
  INSPECTOR_TEXTS,
  NOTICE_TEXTS,
  PLAYBACK_TOOL_TEXTS,
  SCENARIO_TEXTS,
  SCREEN_READER_TEXTS,
  SHARE_TEXTS,
  TextsProvider,
} from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { StoreProvider } from '../../store/store-hooks';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { createStrictRoot } from '../../testing/strict-root';
import { SharePanel } from './SharePanel';

async function renderPanel() {
  await Promise.all(
    [
      INSPECTOR_TEXTS,
      DIALOG_TEXTS,
      NOTICE_TEXTS,
      SCENARIO_TEXTS,
      SCREEN_READER_TEXTS,
      PLAYBACK_TOOL_TEXTS,
      EXPLANATION_TEXTS,
      SHARE_TEXTS,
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
  onTestFinished(() => {
    root.unmount();
    store.dispose();
  });
  return { store, host };
}

test('the link to an instant follows whoever moves on', async () => {
  const { store, host } = await renderPanel();
  const texts = () => [...host.querySelectorAll('pre')].map(({ textContent }) => textContent);
  for (const time of [300, 450]) {
    store.seek(time * 1000);
    await vi.waitFor(() => {
      const [address, copy] = texts();
      expect(address).toMatch(new RegExp(`&t=${time}$`));
      expect(copy).toContain(`at ${time}\u00a0ms](${address})`);
    }, 20_000);
  }
});

test('a run with several groups is offered an iframe, but no figure', async () => {
  const { store, host } = await renderPanel();
  await vi.waitFor(() => expect(host.textContent).toContain('Make a figure'), 20_000);
  const { run } = store.getState().session;
  store.openRun({ ...run, config: { ...run.config, groups: 2 } }, 0);
  await vi.waitFor(() => expect(host.textContent).not.toContain('figure'), 20_000);
  expect(host.textContent).toContain('in an iframe');
});
