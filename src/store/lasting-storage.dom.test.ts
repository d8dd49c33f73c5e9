import { afterEach, expect, test, vi } from 'vitest';
import { storeText } from './browser-storage';
import { checkStorage, persistence, protectSavedWork } from './lasting-storage';

afterEach(() => {
  vi.unstubAllGlobals();
  localStorage.clear();
  persistence.setState(persistence.getInitialState());
});

test.each([true, false])('the browser is asked once, and not for an autosave, if it answers %s', async (answer) => {
  persistence.setState(persistence.getInitialState());
  const persist = vi.fn(async () => answer);
  vi.stubGlobal('navigator', { storage: { persist } });
  storeText('raftarium.example.17', 'servers 3');
  expect(persistence.getState().request).toBe('none');
  protectSavedWork();
  expect(persistence.getState().request).toBe('pending');
  expect(persist).not.toHaveBeenCalled();
  await checkStorage('persist');
  protectSavedWork();
  expect(persistence.getState()).toEqual({ request: 'answered', isLasting: answer });
});
