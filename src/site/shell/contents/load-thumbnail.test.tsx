import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { PRACTICE_RULES } from '../../../content/practice-rules';
import { loadTexts } from '../../../i18n';
import { loadThumbnail } from './load-thumbnail';

test.each([
  ['one-vote', /would need/],
  ['majority', /2 of 3/],
  ['timeouts', /timer/],
  ['check', /milk.*milk/],
  ['disk-first', /voted S1/],
  ['retry', /#1.*skipped/],
])('the card for %s shows its rule', async (rule, shown) => {
  const draw = await loadThumbnail('en', PRACTICE_RULES.find(({ id }) => id === rule)!.part);
  expect(renderToStaticMarkup(draw((await loadTexts('en')).stage))).toMatch(shown);
});
