import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, test, vi } from 'vitest';
import { findNeededRules, runGeneratorToEnd } from '../../lab';
import type { NeededRulesInput } from '../../lab/raft/needed-rules';
import { createAppStore } from '../../store';
import { StoreProvider } from '../../store/store-hooks';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { enableReactAct } from '../../testing/react-act';
import * as workers from '../../workers';
import { useListedRules } from './useListedRules';

enableReactAct();
afterEach(() => void vi.restoreAllMocks());

async function openRules() {
  const start = (_: string, [input]: NeededRulesInput[]) => ({ result: [runGeneratorToEnd(findNeededRules, input)] });
  vi.spyOn(workers, 'createBrowserWorkerPool').mockReturnValue({ start, close() {} } as never);
  const { environment, store: unused } = createFakeEnvironment();
  unused.dispose();
  const store = createAppStore({ ...environment, hash: () => '#run=AV4PAElJg1wqCyeUvdc&t=1067' });
  let latest: ReturnType<typeof useListedRules>;
  function Panel() {
    latest = useListedRules();
    return null;
  }
  const root = createRoot(document.createElement('div'));
  const listedAfter = async (change: () => unknown) => {
    await act(async () => void change());
    await act(() => vi.dynamicImportSettled());
    expect(latest.found.phase).toBe('done');
    return latest.listed;
  };
  const panel = (
    <StoreProvider value={store}>
      <Panel />
    </StoreProvider>
  );
  expect(await listedAfter(() => root.render(panel))).toContain('voteTwice');
  const close = () =>
    act(() => {
      root.unmount();
      store.dispose();
    });
  return { store, listedAfter, close };
}

test('a run whose actions have been undone depends on no rule', async () => {
  const { store, listedAfter, close } = await openRules();
  while (store.getState().session.run.actions.length > 1) await listedAfter(store.undo);
  expect(await listedAfter(store.undo)).toEqual([]);
  close();
});

test('a rule keeps its place when the reader turns it off', async () => {
  const { store, listedAfter, close } = await openRules();
  expect(await listedAfter(() => store.setDisabledRules(['voteTwice']))).toContain('voteTwice');
  close();
});
