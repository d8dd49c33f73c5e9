import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, test, vi } from 'vitest';
import { enableReactAct } from '../testing/react-act';
import { usePhoneOwnership } from './phone-ownership';

enableReactAct();

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Opens a window whose lock requests wait until `grant` is called. They're pending only if another window has the lock. */
async function windowWaitingForLock(isHeldElsewhere: boolean) {
  vi.useFakeTimers();
  let grant = () => {};
  const request = (_: string, { signal }: LockOptions, hold: () => unknown) =>
    new Promise((resolve, reject) => {
      grant = () => void (signal?.aborted || resolve(hold()));
      signal?.addEventListener('abort', reject);
    });
  const query = async () => ({ pending: isHeldElsewhere ? [{ name: 'raftarium phones' }] : [] });
  vi.stubGlobal('navigator', { locks: { request, query } });
  const Owner = () => String(usePhoneOwnership(true).owner);
  const box = document.createElement('div');
  const root = createRoot(box);
  await act(async () => root.render(<Owner />));
  await act(() => vi.advanceTimersByTimeAsync(5000));
  const owners = [box.textContent];
  await act(async () => grant());
  owners.push(box.textContent);
  act(() => root.unmount());
  return owners;
}

test('a lock that’s only slow to arrive doesn’t count as another window', async () => {
  expect(await windowWaitingForLock(false)).toEqual(['null', 'here']);
});

test('the phones are elsewhere only until the other window closes', async () => {
  expect(await windowWaitingForLock(true)).toEqual(['elsewhere', 'null']);
});
