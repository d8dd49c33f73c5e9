import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { scenarioExamples } from '../../i18n/en/scenario-text/examples';
import { en } from '../../testing/wording';
import { drawPoster, posterOf } from './scenario-poster';

const STORY = 'servers 5\n> One.\nelect S1\n> Two.\ncrash S1';
const serversIn = (text: string) => renderToStaticMarkup(drawPoster(text, en.stage)).match(/data-server=/g)?.length;

test('the poster is the last step', () => {
  expect(posterOf(STORY).step.sentence.text).toBe('Two.');
});

test.each(['oops oops', 'crash S9', 'oops oops\n> Three.\noops again'])('the poster stops before “%s”', (error) => {
  expect(posterOf(`${STORY}\n${error}`).step.sentence.text).toBe('Two.');
  expect(serversIn(`${STORY}\n${error}`)).toBe(5);
});

test.each(['', '# Only a title', 'oops', '{"version": 1}', '? Why?\n- [x] Yes\n- [ ] No', 'x\n'.repeat(5000)])(
  'text %# has no cluster of its own, and still gets a picture',
  (text) => expect(serversIn(text)).toBe(3),
);

test.each(Object.entries(scenarioExamples))('%s has a picture wherever its text is cut off', (_, text) => {
  for (let length = text.length; length > 0; length -= 97) expect(serversIn(text.slice(0, length))).toBeGreaterThan(0);
});
