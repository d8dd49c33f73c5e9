import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllGlobals();
  localStorage.clear();
});

test.each([true, false])('the first save of the reader’s own work asks the browser to keep it: %s', async (answer) => {
  vi.resetModules();
  const [{ storeText }, { isStorageLasting }] = [await import('./browser-storage'), await import('./lasting-storage')];
  const persist = vi.fn(async () => answer);
  vi.stubGlobal('navigator', { storage: { persist } });
  storeText('raftarium.settings', '{}');
  expect(persist).not.toHaveBeenCalled();
  storeText('raftarium.example.17', 'servers 3');
  storeText('raftarium.lectures', '[]');
  expect(persist).toHaveBeenCalledOnce();
  await vi.waitFor(() => expect(isStorageLasting.getState()).toBe(answer));
});
