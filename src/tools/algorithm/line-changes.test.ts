import { expect, test } from 'vitest';
import { lineChanges } from './line-changes';

test.each([
  ['*if* a = b: *raise* c to N', '*raise* c to N', '[*if* a = b: ]*raise* c to N'],
  ['min(m.commit, match)', 'min(m.commit, matchIndex)', 'min(m.commit, [match]{matchIndex})'],
  ['min(a, b)', 'min(a, b, c)', 'min(a, b{, c})'],
  ['*if* (m.t, m.i) < (t, i): no', '*if* m.i < i: no', '*if* [(m.t, ]m.i[)] < [(t, ]i[)]: no'],
  ['*if* (a, b) < (c, d): no', '*if* a < c *or* b < d: no', '*if* [(a, b) < (c, d)]{a < c *or* b < d}: no'],
  ['把三者写入磁盘', '把 log 写入磁盘', '把[三者]{ log }写入磁盘'],
])('changing "%s" to "%s" marks only the difference', (correct, changed, expected) => {
  const marked = lineChanges(correct, changed).map(
    ({ change, text }) => ({ kept: text, del: `[${text}]`, ins: `{${text}}` })[change],
  );
  expect(marked.join('')).toBe(expected);
});
