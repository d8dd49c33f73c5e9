import { act, createElement, useEffect } from 'react';
import { expect, test } from 'vitest';
import { createRaftRun } from '../engine/sim';
import { createFakeEnvironment } from '../testing/fake-environment';
import { enableReactAct } from '../testing/react-act';
import { createStrictRoot } from '../testing/strict-root';
import { StoreProvider, useAppState, useFrameSelector } from './store-hooks';

enableReactAct();

test('a component re-renders only when its part of the state or frame changes', async () => {
  const { store, page } = createFakeEnvironment({ reduced: true });
  store.openRun(createRaftRun(7), 0);
  page.pass(16);
  const seen: string[] = [];
  function Probe() {
    const leader = useFrameSelector((frame) => frame.servers.find(({ role }) => role === 'leader')?.id ?? 0);
    const playing = useAppState((state) => state.playback.playing);
    useEffect(() => void seen.push(`${leader} ${playing}`));
    return null;
  }
  const host = document.createElement('div');
  const root = createStrictRoot(host);
  await act(() => root.render(createElement(StoreProvider, { value: store }, createElement(Probe))));
  expect(seen.splice(0)).toContain('0 false');
  await act(() => {
    store.seek(40_000);
    page.pass(16);
  });
  expect(seen).toEqual([]);
  await act(() => {
    store.seek(400_000);
    page.pass(16);
  });
  expect(seen.at(-1)).toMatch(/^[1-5] false$/);
  const count = seen.length;
  await act(() => store.play());
  expect(seen.at(-1)).toMatch(/true$/);
  expect(seen.length).toBe(count + 1);
  await act(() => root.unmount());
  store.dispose();
});
