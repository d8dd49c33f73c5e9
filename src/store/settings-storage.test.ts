import { expect, test } from 'vitest';
import { loadSettings } from './settings-storage';

const drawersOf = (saved: object) =>
  loadSettings({ getItem: () => JSON.stringify({ version: 1, ...saved }), setItem() {} }).drawers;

test('whoever had all tools gets the timeline, until they choose for themselves', () => {
  expect(drawersOf({ allTools: true })).toEqual(['timeline']);
  expect(drawersOf({ allTools: false })).toEqual([]);
  expect(drawersOf({ allTools: true, drawers: ['clients', 'variables'] })).toEqual(['variables']);
});
