import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SCREEN_READER_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { createStepPlayer } from '../../steps/step-player';
import { StoreProvider } from '../../store';
import { storePlayback } from '../../store/playback/store-playback';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { stepsOfChapter } from '../../testing/pictures/chapter-films';
import { enableReactAct } from '../../testing/react-act';
import { createStrictRoot } from '../../testing/strict-root';
import { LiveStage } from '../../views/LiveStage';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';

enableReactAct();

test('a jump between clusters of different sizes never shows a step with the other cluster', async () => {
  await SCREEN_READER_TEXTS.load('en');
  // The claim names S4, which the smaller cluster doesn't have.
  const about = { claim: { type: 'members', of: [1, 4] } } as const;
  const steps = (await stepsOfChapter('staying-calm')).map((step) =>
    step.id === 'removed' ? { ...step, about } : step,
  );
  const large = steps.findIndex(({ id }) => id === 'removed');
  const small = steps.findIndex(({ run }) => run.config.servers < steps[large].run.config.servers);
  const { store } = createFakeEnvironment();
  const player = createStepPlayer(storePlayback(store), steps, { first: large });
  const page = document.createElement('div');
  const root = createStrictRoot(page);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const description = () => {
    act(() => void vi.runOnlyPendingTimers());
    return page.textContent;
  };
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <ScreenReaderText announces={false} />
          <LiveStage player={player} />
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  const described = description();
  expect(described).toContain('S4 needs');
  act(() => player.goTo(small));
  expect(description()).not.toContain('S4 needs');
  // In a synchronized window, the step arrives before its run.
  act(() => player.follow({ index: large, goal: null }));
  expect(description()).not.toContain('S4 needs');
  act(() => player.goTo(large));
  expect(description()).toBe(described);
  act(() => root.unmount());
  player.dispose();
});
