import { expect, test } from 'vitest';
import { compileLinePatterns } from './log-format';

const [{ pattern }] = compileLinePatterns(String.raw`\d+`, [['heard', 'to Follower…epoch=$term…leader=…(id: $other']]);

test('a gap ends where the next piece first matches', () => {
  const line = 'to Follower(epoch=none, epoch=7, leader=a (id: 2), leader=b (id: 3))';
  expect(pattern.exec(line)?.groups).toMatchObject({ term: '7', other: '2' });
});

test('a long line that nearly matches in many ways is given up', () => {
  expect(pattern.test('to Follower epoch=1 leader= '.repeat(20_000))).toBe(false);
});
