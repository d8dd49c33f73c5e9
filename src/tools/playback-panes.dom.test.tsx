import { act, type ReactNode } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { createRaftRun } from '../engine/sim';
import {
  ALGORITHM_TEXTS,
  DIALOG_TEXTS,
  LISTING_TEXTS,
  NOTICE_TEXTS,
  PLAYBACK_TOOL_TEXTS,
  TextsProvider,
} from '../i18n';
import { loadAllTextsSync } from '../i18n/all-texts-eager';
import { StoreProvider } from '../store';
import { createFakeEnvironment } from '../testing/fake-environment';
import { enableReactAct } from '../testing/react-act';
import { createStrictRoot } from '../testing/strict-root';
import { AlgorithmPane } from './algorithm/AlgorithmPane';
import { type LineSelection, useSelectedLine } from './algorithm/useSelectedLine';
import { BreakpointsPanel } from './breakpoints/BreakpointsPanel';

enableReactAct();

const words = await ALGORITHM_TEXTS.load('en');
const { loop } = await PLAYBACK_TOOL_TEXTS.load('en');
await Promise.all([DIALOG_TEXTS, LISTING_TEXTS, NOTICE_TEXTS].map((texts) => texts.load('en')));

/** Shows a pane for a paused cluster of three servers, in which S1 is the leader. */
async function show(pane: ReactNode) {
  const { store } = createFakeEnvironment({ hash: '#run=AQBAAP-4&t=600', reduced: false });
  const box = document.createElement('div');
  const root = createStrictRoot(box);
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>{pane}</StoreProvider>
      </TextsProvider>,
    ),
  );
  onTestFinished(() => act(() => root.unmount()));
  const button = (text: string) => [...box.querySelectorAll('button')].find((one) => one.textContent === text);
  return { store, box, button };
}

test('a server that has nothing to do doesn’t disable Next for the others', async () => {
  const { store, button } = await show(<AlgorithmPane />);
  await act(async () => {
    store.act({ type: 'crash', server: 1 });
    store.select({ type: 'server', id: 1, isByKey: true });
  });
  await act(async () => button(words.next)?.click());
  expect(button(words.next)?.disabled).toBe(true);
  await act(async () => store.select(null));
  expect(button(words.next)?.disabled).toBe(false);
});

test('the search for a line resumes after an action, but not in another run', async () => {
  let selection: LineSelection;
  function Search() {
    selection = useSelectedLine(true);
    return null;
  }
  const { store } = await show(<Search />);
  act(() => selection.select('newTerm'));
  act(() => selection.search(1));
  act(() => void store.act({ type: 'crash', server: 1 }));
  expect(store.getState().playback.playing).toBe(true);
  act(() => store.openRun(createRaftRun(3), 0));
  expect(store.getState().playback.playing).toBe(false);
});

test('starting a loop at the play head keeps a typed end, but not a suggested one', async () => {
  const { store, box, button } = await show(<BreakpointsPanel />);
  act(() => button(loop.fromHere)?.click());
  expect(store.getState().playback.loop).toEqual({ from: 600_000, to: null });
  const end = box.querySelectorAll('.loop-fields input')[1];
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(end, '2000');
  act(() => void end.dispatchEvent(new Event('input', { bubbles: true })));
  act(() => button(loop.fromHere)?.click());
  expect(store.getState().playback.loop).toEqual({ from: 600_000, to: 2_000_000 });
});

test('ending a loop at the play head keeps the start that the field shows', async () => {
  const { store, button } = await show(<BreakpointsPanel />);
  act(() => store.seek(700_000));
  act(() => button(loop.toHere)?.click());
  expect(store.getState().playback.loop).toEqual({ from: 600_000, to: 700_000 });
});
