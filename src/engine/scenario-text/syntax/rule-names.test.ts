import { expect, test } from 'vitest';
import { nearestRuleNames } from './rule-names';

test.each([
  ['election-restrction', 'election-restriction'],
  ['voteTwise', 'one-vote-per-term'],
  ['vote-persistence', 'persistent-vote'],
  ['fsync', 'fsync-before-reply'],
  ['reset timer', 'timer-reset-rule'],
  ['matchIndex check', 'match-index-limit'],
])('“%s” is nearest to %s', (typed, name) => {
  expect(nearestRuleNames(typed)[0]).toBe(name);
});

test('a word of several rules gets three, and a foreign word none', () => {
  expect(nearestRuleNames('the term')).toHaveLength(3);
  expect(nearestRuleNames('gravity')).toEqual([]);
});
