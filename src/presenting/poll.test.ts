import { expect, test } from 'vitest';
import { pollBarLengths } from './poll';

test('bars of two votes compare shares, because not all may vote twice', () => {
  expect(
    pollBarLengths([
      [10, 10],
      [0, 5],
    ]),
  ).toEqual([
    [0.5, 0.5],
    [0, 1],
  ]);
  expect(pollBarLengths([[0, 0]])).toEqual([[0, 0]]);
});
