import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fitNames } from './fit-text';

test.each([
  [['Leader', 'Follower 12'], 400, ['Leader', 'Follower 12']],
  [['Leader', 'Follower 12'], 45, ['Leader', 'Fol…12']],
  [['primary', 'replica-a', 'replica-b'], 44, ['primary', 'repli…a', 'repli…b']],
  [['db-north-1', 'db-south-1', 'db-west-1'], 22, ['dn1', 'ds1', 'dw1']],
  [['跟随者节点甲', '跟随者节点乙'], 50, ['跟随…甲', '跟随…乙']],
])('%j in %i px', (names, width, short) => {
  expect(fitNames(names, width, 12)).toEqual(short);
});

test('names that differ still differ at any width', async () => {
  const names = fc.uniqueArray(fc.stringMatching(/^[ab12-]{1,10}$/), { maxLength: 9 });
  await fc.assert(
    fc.property(names, fc.nat(70), (all, width) => {
      expect(new Set(fitNames(all, width, 12)).size).toBe(all.length);
    }),
  );
});
