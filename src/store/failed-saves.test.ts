import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { storedJson, storeText } from './browser-storage';
import { dismissSaveWarning, failedSaves, needsSaveWarning } from './failed-saves';

const reset = () => failedSaves.setState(failedSaves.getInitialState());
beforeEach(reset);
afterEach(() => {
  reset();
  vi.unstubAllGlobals();
});

const isWarning = () => needsSaveWarning(failedSaves.getState());
const working = { getItem: () => null, setItem() {} };
const full = {
  getItem: () => null,
  setItem() {
    throw new Error('full');
  },
};

test('the warning lasts until the same work is saved', () => {
  storeText('raftarium.written', 'code', full);
  storeText('raftarium.settings', 'dark', working);
  expect(isWarning()).toBe(true);
  storeText('raftarium.written', 'code', working);
  expect(isWarning()).toBe(false);
});

test('a dismissed warning comes back for other work, but not with every keystroke', () => {
  storeText('raftarium.written', 'c', full);
  dismissSaveWarning();
  storeText('raftarium.written', 'co', full);
  expect(isWarning()).toBe(false);
  storeText('raftarium.lectures', 'one', full);
  expect(isWarning()).toBe(true);
});

test('a new lesson counts as the same work under each key that it tries', () => {
  storeText('raftarium.example.1', 'S', full);
  dismissSaveWarning();
  storeText('raftarium.example.2', 'S1', full);
  expect(isWarning()).toBe(false);
  storeText('raftarium.example.3', 'S1:', working);
  expect(failedSaves.getState().failed).toEqual([]);
});

test('blocked storage is reported, but a store that was given none is not', () => {
  vi.stubGlobal('window', { localStorage: working });
  storeText('raftarium.settings', 'dark', null);
  expect(isWarning()).toBe(false);
  vi.stubGlobal('window', { localStorage: null });
  storeText('raftarium.settings', 'dark', null);
  expect(isWarning()).toBe(true);
});

test('refusing to overwrite what a newer version saved is reported', () => {
  storedJson('raftarium.branches', (saved) => saved, 1).update(() => ({}), {
    ...working,
    getItem: () => '{"version":2}',
  });
  expect(isWarning()).toBe(true);
});

test('a reader who only scrolls and reads gets no warning', () => {
  storeText('raftarium.places', '[]', full);
  storeText('raftarium.reading', '{}', full);
  expect(isWarning()).toBe(false);
});
