import { expect, test } from 'vitest';
import { pollBarLengths, verdictOn } from './poll';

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

test.each([
  [[2, 1], false, 'chose'],
  [[], false, 'chose'],
  [[2, 1, 2], false, 'tied'],
  [[1, 2, 2], false, 'tried'],
  [[1, 0], true, 'tried'],
  [[1, 1], true, 'tried'],
])('with the votes %j (partial: %s), the verdict on the first option is “%s”', (votes, isPartial, verdict) => {
  expect(verdictOn(0, votes, isPartial)).toBe(verdict);
});
