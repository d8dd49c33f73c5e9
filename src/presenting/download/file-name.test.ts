import { expect, test } from 'vitest';
import { fileNameOf, imageNameOf, rangeNameOf } from './file-name';

test('a file is named after its title, and told from its namesakes by its scenario', () => {
  expect(fileNameOf('S1’s {{ crash }} & 选举 #2', null)).toBe('s1s-crash-选举-2');
  expect(fileNameOf('', 'one')).toMatch(/^raft-[\da-f]{5}$/);
  expect(fileNameOf('Votes', 'one')).not.toBe(fileNameOf('Votes', 'two'));
});

test('different images of one story have different names', () => {
  expect(imageNameOf('votes', { theme: 'auto', isNarrow: false })).toBe('votes');
  expect(imageNameOf('votes', { steps: rangeNameOf([0, 1, 2], 1, 2), theme: 'dark', isNarrow: true })).toBe(
    'votes-steps-1-2-dark-phone',
  );
  expect([1, 2].map((i) => rangeNameOf([0, 1, 1, 2], i, i))).toEqual(['step-1', 'step-1b']);
});
