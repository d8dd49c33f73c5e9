import { expect, test } from 'vitest';
import { markdownImageOf } from './markdown-image';

test('an image is one line of Markdown', () => {
  expect(markdownImageOf('/img/选举.svg', 'A vote\nS1 wins.')).toBe('![A vote S1 wins.](/img/选举.svg)');
});

test.each([
  'Term 2 < term 3, and 3 > 2, so x<3.',
  'S1 has [x←1, x←2] & S2 has log[1].',
  'The vote_for and last_index of db_1',
  '2 * 3 * 4, marked with a star*',
  'The set {S1, S2} is in C:\\raft, with one `',
])('“%s” has no markup, so it stays as it is', (text) => {
  expect(markdownImageOf('a.svg', text)).toBe(`![${text}](a.svg)`);
});

test.each([
  ['a <b> c', 'a \\<b> c'],
  ['(0, 3] and [4', '(0, 3\\] and \\[4'],
  ['[a](b)', '\\[a\\](b)'],
  ['*a* _b_ `c`', '\\*a\\* \\_b\\_ \\`c\\`'],
  ['a \\* b\\', 'a \\\\* b\\\\'],
  ['{{ x }} {% y %} &amp;', '&#123;{ x }} &#123;% y %} &amp;amp;'],
])('the markup in “%s” is escaped', (text, escaped) => {
  expect(markdownImageOf('a.svg', text)).toBe(`![${escaped}](a.svg)`);
});

test('MDX takes any brace or “<” for code', () => {
  expect(markdownImageOf('a.svg', '{S1} x<3 < 4', true)).toBe('![&#123;S1} x\\<3 < 4](a.svg)');
});
