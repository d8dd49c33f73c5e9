import { act } from 'react';
import { expect, test } from 'vitest';
import { formatInstant, TextsProvider } from '../i18n';
import { loadAllTextsSync } from '../i18n/all-texts-eager';
import { StoreProvider } from '../store/store-hooks';
import { createFakeEnvironment } from '../testing/fake-environment';
import { enableReactAct } from '../testing/react-act';
import { createStrictRoot } from '../testing/strict-root';
import { PlaybackControls } from './PlaybackControls';

enableReactAct();

test('the clock keeps up on a slow device, is not written in every frame, and is exact at rest', async () => {
  const { store, page } = createFakeEnvironment();
  const host = document.createElement('div');
  const root = createStrictRoot(host);
  await act(() =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <PlaybackControls />
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  const clock = () => host.querySelector('.time__digits')?.textContent;
  await act(async () => {
    store.setRate(1 / 20);
    store.play();
  });
  // Simulate three seconds at 25 frames per second. On a device that slow, most text updates only once a second.
  const shown = new Set<unknown>();
  for (let frame = 0; frame < 75; frame++) {
    await act(async () => page.pass(40));
    shown.add(clock());
  }
  expect(shown.size).toBeGreaterThanOrEqual(24);
  expect(shown.size).toBeLessThanOrEqual(35);
  await act(async () => store.pause());
  expect(clock()).toBe(formatInstant(store.time()));
  await act(() => root.unmount());
  store.dispose();
});
