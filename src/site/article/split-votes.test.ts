import { range } from 'd3';
import { expect, test } from 'vitest';
import { isVoteSplit } from './split-votes';

test('equal timeouts nearly always split the vote, and a wide range rarely does', () => {
  const [equal, narrow, wide] = [150, 180, 300].map(
    (max) => range(100).filter((seed) => isVoteSplit(seed, 150, max)).length,
  );
  expect(equal).toBeGreaterThan(90);
  expect(narrow).toBeLessThan(equal);
  expect(wide).toBeLessThan(Math.min(narrow, 20));
});
