import { expect, test } from 'vitest';
import { fileNameOf } from './file-name';

test('a file is named after its title, and told from its namesakes by its scenario', () => {
  expect(fileNameOf('S1’s {{ crash }} & 选举 #2', null)).toBe('s1s-crash-选举-2');
  expect(fileNameOf('', 'one')).toMatch(/^raft-[\da-f]{5}$/);
  expect(fileNameOf('Votes', 'one')).not.toBe(fileNameOf('Votes', 'two'));
});
