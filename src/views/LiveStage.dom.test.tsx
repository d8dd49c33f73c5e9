import { act, Profiler } from 'react';
import { expect, test } from 'vitest';
import { TextsProvider } from '../i18n';
import { loadAllTextsSync } from '../i18n/all-texts-eager';
import { StoreProvider } from '../store';
import { createFakeEnvironment } from '../testing/fake-environment';
import { enableReactAct } from '../testing/react-act';
import { createStrictRoot } from '../testing/strict-root';
import { LiveStage } from './LiveStage';

enableReactAct();

/** Five servers, and two clients that write ten times a second. */
const BUSY = '#run=AQDXhwskAK9f&t=400';

/** How often the stage renders in 60 frames. */
async function rendersInASecond(rate: number | null): Promise<number> {
  const { store, page } = createFakeEnvironment({ hash: BUSY });
  let renders = 0;
  const root = createStrictRoot(document.createElement('div'));
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <Profiler id="stage" onRender={() => renders++}>
            <LiveStage />
          </Profiler>
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  act(() => {
    if (rate === null) store.setAuto(true);
    else store.setRate(rate);
    store.play();
  });
  const play = (frames: number) => {
    for (let i = 0; i < frames; i++) act(() => page.pass(1000 / 60));
  };
  play(10);
  renders = 0;
  play(60);
  expect(store.frame().clients.map(({ interval }) => interval > 0)).toEqual([true, true]);
  act(() => root.unmount());
  return renders;
}

test('a busy second is drawn a few times in real time, and in every frame at the automatic speed', async () => {
  expect(await rendersInASecond(1)).toBeLessThanOrEqual(10);
  expect(await rendersInASecond(null)).toBe(60);
});
