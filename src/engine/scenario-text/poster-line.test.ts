import { expect, test } from 'vitest';
import { compileLesson } from '.';
import { posterChoicesOf, withPoster } from './poster-line';

const STORY = 'servers 3\n> One.\nelect S1\n> Two.\npredict Who?\n- [x] S1\n- [ ] S2\n> Three.\ncrash S1';

test('a poster moves from step to step, as far as the first question', () => {
  const choices = posterChoicesOf(STORY);
  expect(choices.map(({ sentence }) => sentence.text)).toEqual(['One.', 'Two.']);
  const first = withPoster(STORY, choices[0]);
  expect(first).toContain('elect S1\nposter\n');
  const second = withPoster(first, posterChoicesOf(first)[1]);
  expect(posterChoicesOf(second).map(({ isPoster }) => isPoster)).toEqual([undefined, true]);
  expect(withPoster(second, undefined)).toBe(STORY);
});

test.each([
  [`${STORY}\n封面`, { type: 'latePoster', line: 10 }],
  ['servers 3\n> One.\nposter\n> Two.\nposter // Again.', { type: 'twoPosters', line: 5 }],
  ['servers 3\nposter', { type: 'strayDetail', line: 2 }],
])('%j is refused', (text, error) => {
  expect(compileLesson(text)).toMatchObject({ error });
});
