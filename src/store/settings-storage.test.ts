import { expect, test } from 'vitest';
import { loadSettings } from './settings-storage';

const drawersOf = (saved: object) =>
  loadSettings({ getItem: () => JSON.stringify({ version: 1, ...saved }), setItem() {} }).drawers;

test('whoever had all tools gets every drawer, until they choose for themselves', () => {
  expect(drawersOf({ allTools: true })).toEqual(['timeline', 'inspector', 'clients']);
  expect(drawersOf({ allTools: false })).toEqual([]);
  expect(drawersOf({ allTools: true, drawers: ['logs', 'clients'] })).toEqual(['clients']);
});
