import { expect, test } from 'vitest';
import { LECTURE_EDITOR_TEXTS } from '../../i18n';
import { hasActions } from './has-actions';

test.each([
  ['? Ready?\n- [ ] Yes\n- [ ] No', false],
  ['S1: 1 1\nS2: 1\nS3: 1\n> S1 is ahead.', false],
  ['', false],
  ['servers 3\n> S1 wins.\nelect S1', true],
  ['servers 3\ncrash S3\n? Can S1 win?\n- [x] Yes\n- [ ] No', true],
  ['servers 3\n> Look.\nscene\nservers 3\n> S1 wins.\nelect S1', true],
  ['servers 3\n> S1 wins.\nelcet S1', null],
])('whether %j has actions: %s', (text, expected) => expect(hasActions(text)).toBe(expected));

test.each(['en', 'zh'] as const)('a new question in %s can be written in its row', async (language) => {
  expect(hasActions((await LECTURE_EDITOR_TEXTS.load(language)).newQuestion)).toBe(false);
});
