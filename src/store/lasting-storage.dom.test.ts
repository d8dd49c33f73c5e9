import { afterEach, expect, test, vi } from 'vitest';
import { storeText } from './browser-storage';
import { persistence } from './lasting-storage';

afterEach(() => {
  vi.unstubAllGlobals();
  localStorage.clear();
});

test.each([true, false])('the first save of the reader’s own work asks the browser to keep it: %s', async (answer) => {
  persistence.setState(persistence.getInitialState());
  const persist = vi.fn(async () => answer);
  vi.stubGlobal('navigator', { storage: { persist } });
  storeText('raftarium.settings', '{}');
  expect(persist).not.toHaveBeenCalled();
  storeText('raftarium.example.17', 'servers 3');
  storeText('raftarium.lectures', '[]');
  expect(persist).toHaveBeenCalledOnce();
  await vi.waitFor(() => expect(persistence.getState().isLasting).toBe(answer));
});
