import { act } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import { encodeRun } from '../../engine/share/run-link';
import { defaultRunConfig, MILLISECOND as MS, type Run, SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { DIALOG_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { StoreProvider } from '../../store';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { enableReactAct } from '../../testing/react-act';
import { ledTrace } from '../../testing/runs/led-trace';
import { createStrictRoot } from '../../testing/strict-root';
import { TimingPanel } from './TimingPanel';

enableReactAct();
afterEach(() => vi.useRealTimers());

const { app: words } = await DIALOG_TEXTS.load('en');
const { network, timing } = defaultRunConfig();
const USUAL = { ...network, ...timing, interval: 0 };

/** Drags a thumb by these numbers of stops, one after another, and returns the settings that the run then uses. */
async function settingsAfterDrag(name: string, ...moves: number[]) {
  const { store } = createFakeEnvironment({ hash: `#run=${encodeRun(ledTrace().run as Run)}&t=400` });
  const box = document.createElement('div');
  const root = createStrictRoot(box);
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <TimingPanel />
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  vi.useFakeTimers();
  const input = box.querySelector(`[aria-label="${name}"]`) as HTMLInputElement;
  const fire = (type: string) => act(() => void input.dispatchEvent(new Event(type, { bubbles: true })));
  const start = input.value;
  for (const move of moves) {
    // React ignores an event if the value was set through its own setter.
    Reflect.set(HTMLInputElement.prototype, 'value', String(Number(input.value) + move), input);
    fire('input');
  }
  fire('pointerup');
  if (input.value !== start) fire('change');
  act(() => void vi.runOnlyPendingTimers());
  const frame = frameAt(store.getState().session.trace, SECOND);
  act(() => root.unmount());
  return { ...frame.network.quality, ...frame.timing, interval: frame.clients[0].interval };
}

test.each([
  [words.sliders.loss, { loss: 50_000 }],
  [words.sliders.latency, { latency: { min: 20 * MS, max: 40 * MS } }],
  [words.timing.electionMin, { electionMin: 160 * MS }],
  [words.timing.electionMax, { electionMax: 400 * MS }],
  [words.timing.heartbeat, { heartbeat: 100 * MS }],
  [words.sliders.load, { interval: SECOND }],
])('“%s” changes its own setting in the run, and no other', async (name, change) => {
  expect(await settingsAfterDrag(name, 1)).toEqual({ ...USUAL, ...change });
});

test('a thumb that is dragged out and back still applies how far it pushed the other', async () => {
  expect(await settingsAfterDrag(words.timing.electionMin, 9, -9)).toEqual({ ...USUAL, electionMax: 900 * MS });
});
