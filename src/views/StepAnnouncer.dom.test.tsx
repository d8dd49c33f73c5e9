import { act } from 'react';
import type { Root } from 'react-dom/client';
import { expect, test, vi } from 'vitest';
import { nonRaftScenarioById } from '../content/protocols';
import { emptyRun } from '../engine/protocols/default-config';
import { loadProtocol } from '../engine/protocols/kit-registry';
import { NON_RAFT_PROTOCOL_IDS } from '../engine/protocols/protocol-registry';
import { serializeAnyRun } from '../engine/protocols/serialize-any-run';
import type { AnyRun } from '../engine/sim';
import { CLIENT_TEXTS, SCREEN_READER_TEXTS, TextsProvider } from '../i18n';
import { loadAllTextsSync } from '../i18n/all-texts-eager';
import type { AppStore } from '../store/app-store';
import { createFakeEnvironment } from '../store/fake-environment';
import { StoreProvider } from '../store/store-hooks';
import { enableReactAct } from '../testing/react-act';
import { createStrictRoot } from '../testing/strict-root';
import { ANY, en, exactly, startingWith } from '../testing/wording';
import { StepAnnouncer } from './StepAnnouncer';

enableReactAct();

const showIn = (root: Root, store: AppStore) =>
  act(() =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <StepAnnouncer />
        </StoreProvider>
      </TextsProvider>,
    ),
  );

test('playing and pausing are announced, also where the browser drops every other frame', async () => {
  await Promise.all([CLIENT_TEXTS, SCREEN_READER_TEXTS].map((part) => part.load('en')));
  const { store, page } = createFakeEnvironment();
  store.pause();
  const host = document.createElement('div');
  const root = createStrictRoot(host);
  vi.useFakeTimers();
  const show = (shown: AppStore) => showIn(root, shown);
  await show(store);
  const pass = async (frames: number) => {
    for (let i = 0; i < frames; i++) {
      const length = i % 2 === 0 ? 16 : 32;
      await act(async () => {
        page.pass(length);
        vi.advanceTimersByTime(length);
      });
    }
  };
  for (let i = 0; i < 3; i++) {
    await act(() => store.play());
    await pass(50);
    expect(host.textContent).toBe(en.screenReader.playing);
    await act(() => store.pause());
    await pass(20);
    expect(host.textContent).toMatch(exactly(en.screenReader.pausedAt(ANY)));
  }

  // Playback stops at the answer to a write, and that answer is still announced.
  store.showOutcomes(true);
  const operation = { type: 'put', key: 'x', value: 'tea' } as const;
  await act(() => store.act({ type: 'clientRequest', client: 1, operation, to: null }));
  while (store.getState().playback.playing) await pass(10);
  expect(host.textContent).toMatchInlineSnapshot(`"Playing.x←tea: ok, committed at index 2 after 262 ms."`);

  // A second page has its own paused store. Starting it is announced too, although the text is the same as before.
  await act(() => store.play());
  await pass(50);
  const said = host.querySelector('span');
  const other = createFakeEnvironment();
  other.store.pause();
  await show(other.store);
  await act(() => other.store.play());
  await act(async () => void vi.advanceTimersByTime(500));
  expect(host.textContent).toMatch(startingWith(en.screenReader.playing));
  expect(host.querySelector('span')).not.toBe(said);
  vi.useRealTimers();
  await act(() => root.unmount());
  store.dispose();
  other.store.dispose();
});

test.each(NON_RAFT_PROTOCOL_IDS)('the answer at which a run of %s opens is told in its own words', async (id) => {
  await Promise.all([loadProtocol(id), CLIENT_TEXTS.load('en'), SCREEN_READER_TEXTS.load('en')]);
  const { store } = createFakeEnvironment();
  store.pause();
  const host = document.createElement('div');
  const root = createStrictRoot(host);
  await showIn(root, store);
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '5' }, to: 1 } as const;
  const run = { ...emptyRun(id, 7, 5), actions: [{ at: 400_000, action: write }] } as AnyRun;
  await act(() => store.importRun(serializeAnyRun(run), 'saved.run.json'));
  await vi.waitFor(async () => {
    await act(() => new Promise((done) => setTimeout(done, 100)));
    expect(host.textContent).toMatch(/client/i);
  });
  await act(() => root.unmount());
  store.dispose();
});

test('a write that is called off is announced as refused', async () => {
  await Promise.all([loadProtocol('two-phase-commit'), CLIENT_TEXTS.load('en'), SCREEN_READER_TEXTS.load('en')]);
  const { store, page } = createFakeEnvironment();
  store.openRun(nonRaftScenarioById('two-phase-commit', 'one-says-no').run, 0);
  const host = document.createElement('div');
  const root = createStrictRoot(host);
  await showIn(root, store);
  await act(() => store.play());
  for (let i = 0; i < 2000 && store.time() < 300_000; i++) await act(async () => page.pass(100));
  expect(host.textContent).toContain('x←5: rejected.');
  await act(() => root.unmount());
  store.dispose();
});
