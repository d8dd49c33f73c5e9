import { expect, test } from 'vitest';
import { randomSample } from './seeded-sample';

const ALL = Array.from({ length: 12 }, (_, i) => i);

test('a seed always gives the same sample', () => {
  expect(randomSample(ALL, 4, 7)).toHaveLength(4);
  expect(randomSample(ALL, 4, 7)).toEqual(randomSample(ALL, 4, 7));
});

test('other seeds reach every item', () => {
  const reached = new Set(Array.from({ length: 40 }, (_, seed) => randomSample(ALL, 4, seed)).flat());
  expect(reached.size).toBe(ALL.length);
});
