import { act } from 'react';
import type { Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { emptyRun } from '../engine/protocols/default-config';
import { loadProtocol } from '../engine/protocols/kit-registry';
import { NON_RAFT_PROTOCOL_IDS } from '../engine/protocols/protocol-registry';
import { serializeAnyRun } from '../engine/protocols/serialize-any-run';
import type { AnyRun } from '../engine/sim';
import { SCREEN_READER_TEXTS, TextsProvider } from '../i18n';
import { loadAllTextsSync } from '../i18n/all-texts-eager';
import type { AppStore } from '../store/app-store';
import { StoreProvider } from '../store/store-hooks';
import { createFakeEnvironment } from '../testing/fake-environment';
import { recordSpeech } from '../testing/heard';
import { enableReactAct } from '../testing/react-act';
import { createStrictRoot } from '../testing/strict-root';
import { ANY, en, exactly } from '../testing/wording';
import { StepAnnouncer } from './StepAnnouncer';

enableReactAct();

const showIn = (root: Root, store: AppStore, hasCaption = true) =>
  act(() =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <StepAnnouncer hasCaption={hasCaption} />
        </StoreProvider>
      </TextsProvider>,
    ),
  );

beforeEach(() => {
  vi.useFakeTimers();
  // A new body gets an announcer that isn't waiting on another test's timers.
  document.body.replaceWith(document.createElement('body'));
});
afterEach(() => void vi.useRealTimers());

const wait = () => act(() => vi.advanceTimersByTimeAsync(2000));

test('playing, pausing, and stepping are announced, but an action is left to the caption', async () => {
  await SCREEN_READER_TEXTS.load('en');
  const { store, page } = createFakeEnvironment();
  store.pause();
  const heard = recordSpeech();
  const root = createStrictRoot(document.createElement('div'));
  await showIn(root, store);
  for (let i = 0; i < 3; i++) {
    await act(() => store.play());
    await act(() => page.pass(16));
    await wait();
    await act(() => store.pause());
    await wait();
    expect(heard.splice(0)).toEqual([
      en.screenReader.playing,
      expect.stringMatching(exactly(en.screenReader.pausedAt(ANY))),
    ]);
  }
  await act(() => store.act({ type: 'crash', server: 2 }));
  await wait();
  expect(heard).toEqual([]);
  const crashedAt = store.time();
  await act(() => store.seek(0));
  await wait();
  await act(() => store.seek(crashedAt));
  await vi.waitFor(async () => {
    await wait();
    expect(heard.at(-1)).toMatch(/S2.*crash/i);
  });
  await act(() => root.unmount());
  store.dispose();
});

test.each(NON_RAFT_PROTOCOL_IDS)('the answer at which a run of %s opens is told in its own words', async (id) => {
  await Promise.all([loadProtocol(id), SCREEN_READER_TEXTS.load('en')]);
  const { store } = createFakeEnvironment();
  store.pause();
  const heard = recordSpeech();
  const root = createStrictRoot(document.createElement('div'));
  await showIn(root, store, false);
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '5' }, to: 1 } as const;
  const run = { ...emptyRun(id, 7, 5), actions: [{ at: 400_000, action: write }] } as AnyRun;
  await act(() => store.importRun(serializeAnyRun(run), 'saved.run.json'));
  await vi.waitFor(async () => {
    await wait();
    expect(heard.join()).toMatch(/client/i);
  });
  await act(() => root.unmount());
  store.dispose();
});
