/** Labeling things in the editor's picture, and choosing what it shows. */
import type { Page } from '@playwright/test';
import { spellingOf } from '../src/engine/scenario-text/syntax/line-spelling.ts';
import { editorAddress } from '../src/store/route.ts';
import { en } from '../src/testing/wording';
import { emulateReducedMotion, expect, openPage, test } from './helpers.ts';

const { labels, picture } = en.editor;
const { targets } = en.stage.verdicts.arrows;
const { point, part, arrangement } = spellingOf('en');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const linesIn = (page: Page) => page.locator('.cm-line').allTextContents();
const STORY = 'servers 3\nelect S1\n> Lost.\nwrite x←tea at S1, replies lost\n';

test('an author labels an arrow by mouse, an entry by keyboard, and a server', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, editorAddress(STORY));
  await page.locator('.cm-line', { hasText: 'Lost.' }).click();
  const type = async (words: string) => {
    await expect(page.locator('.story-editor__label input')).toBeFocused();
    await page.keyboard.type(words);
    await page.keyboard.press('Enter');
  };
  const reply = targets.arrow('S2', 'S1');
  await button(page, labels.title(reply)).locator('rect').last().click();
  await page.getByRole('menuitem', { name: labels.add }).click();
  await type('Never <arrives>');
  await expect(page.locator('.stage-svg')).toContainText('Never <arrives>');

  await button(page, labels.title(targets.entry('S2', 1))).focus();
  for (const key of ['ArrowRight', 'Enter', 'Enter']) await page.keyboard.press(key);
  await type('Stored');
  await page.locator('[data-server="1"] .hit').click();
  await button(page, labels.add).click();
  await type('Waits');
  await button(page, labels.name(reply)).locator('rect').last().click();
  await type('Gone');
  await expect
    .poll(() => linesIn(page))
    .toEqual(
      expect.arrayContaining([
        point.line(point.arrow('S2', 'S1'), 'Gone'),
        point.line(point.entry('S3', 1), 'Stored'),
        point.line('S1', 'Waits'),
      ]),
    );

  await button(page, en.editor.undo).click();
  await expect(page.locator('.stage-svg')).toContainText('Never <arrives>');

  for (const name of [picture.ring, picture.parts.terms]) {
    await button(page, picture.menu).click();
    await page.getByRole('menu').getByText(name, { exact: true }).click();
  }
  await expect(page.locator('.stage-svg')).toHaveClass(/is-ring/);
  expect(await linesIn(page)).toEqual(expect.arrayContaining([arrangement('ring'), part('terms', false)]));
});
