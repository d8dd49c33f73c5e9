/** The editor's picture: acting out a story, captioning it, and changing a move in its middle. */

import type { Page } from '@playwright/test';
import { spellingOf } from '../src/engine/scenario-text/syntax/line-spelling.ts';
import { MARK_LINES } from '../src/engine/scenario-text/syntax/mark-lines';
import { editorAddress } from '../src/store/route.ts';
import { ANY_TEXT, en, matching } from '../src/testing/wording';
import { drag } from './drag.ts';
import { chooseFromMenu, emulateReducedMotion, expect, openPage, serversInState, test } from './helpers.ts';

const { step, caption } = en.editor;
const { labels } = en.stage.moves;
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const linesIn = async (page: Page) => (await page.locator('.cm-line').allTextContents()).filter(Boolean);
const actionsIn = async (page: Page) => (await linesIn(page)).filter((line) => !line.startsWith('>'));

const spelling = spellingOf('en');
const asks = (from: string, to: string) => spelling.with(spelling.timeout(from), { sentTo: [to] });

test('a leader commits and crashes before it answers, and the client retries', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, editorAddress('servers 3\n'));
  await drag(page, 1, 2, en.app.byHand.stand(2, 1));
  await button(page, labels.write()).click();
  await button(page, step.loseAnswer).click();
  await button(page, labels.crash(1)).click();
  await drag(page, 2, 3, en.app.byHand.stand(3, 2));
  await button(page, step.retry).click();
  await expect
    .poll(() => actionsIn(page))
    .toEqual([
      'servers 3',
      asks('S1', 'S2'),
      'write x←tea at S1, answer lost',
      'crash S1',
      asks('S2', 'S3'),
      'retry at S2',
    ]);

  await button(page, caption.edit).click();
  await page.keyboard.type('It asks <again>.');
  await page.keyboard.press('Enter');
  await expect(page.locator('.story-editor__sentence')).toHaveText('It asks <again>.');
  await expect(button(page, caption.edit)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+z');
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(async () => (await linesIn(page)).at(-1)).toBe(asks('S2', 'S3'));
});

test('a change in the middle marks a later caption, and a later line that fails is kept', async ({ page }) => {
  await emulateReducedMotion(page);
  const story = 'servers 3\nelect S1\n> Calm.\n> Severed.\ncut S1\n> Stuck.\nwrite x=1 at S1\n> Down.\ncrash S1';
  await openPage(page, editorAddress(story));
  const goTo = (words: string) => page.locator('.cm-line', { hasText: words }).click();
  const mark = page.getByText(matching(caption.changed(ANY_TEXT, false)));
  await goTo('Severed.');
  await expect(page).toHaveURL(/run=/);
  const before = page.url();
  await chooseFromMenu(page, step.menu, step.remove);
  await expect(page).not.toHaveURL(before);
  await goTo('Stuck.');
  await expect(mark).toContainText('committed');
  await page.reload();
  await goTo('Stuck.');
  await button(page, caption.accept).click();
  await expect(mark).toHaveCount(0);

  await button(page, labels.crash(1)).click();
  await button(page, step.show).click();
  await expect(page.getByText(matching(step.fails(ANY_TEXT)))).toBeVisible();
  await chooseFromMenu(page, step.menu, step.remove);
  await expect.poll(() => actionsIn(page)).toEqual(['servers 3', 'elect S1', 'write x=1 at S1', 'crash S1']);
});

test('a move in the middle is the step that plays', async ({ page }) => {
  await openPage(page, editorAddress('servers 3\nelect S1\n> Calm.\n> Stored.\nwrite x=1 at S1'));
  await page.locator('.cm-line', { hasText: 'Calm.' }).click();
  await button(page, labels.crash(1)).click();
  await expect(serversInState(page, 'crashed')).toHaveCount(1);
  await expect(page.locator('.cm-markedLine').last()).toHaveText('crash S1');
});

test('typing redrafts and marks later captions when the cursor leaves the line, in one Undo', async ({ page }) => {
  await emulateReducedMotion(page);
  const story =
    'servers 3\nelect S1\n> Stored.\nwrite x=1 at S1, only to S2\n> Down.\ncrash S1\n> S3 can’t win.\nS3 times out';
  await openPage(page, editorAddress(story));
  await page.locator('.cm-line', { hasText: 'only to S2' }).click();
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+ArrowLeft');
  await page.keyboard.type('3');
  expect(await linesIn(page)).not.toContain(MARK_LINES.en.step);
  await page.keyboard.press('ArrowDown');
  await expect.poll(async () => (await linesIn(page)).at(-2)).toBe(MARK_LINES.en.step);
  await expect(page.locator('.cm-markedLine').first()).toHaveText('> Down.');
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(() => linesIn(page)).toEqual(story.split('\n'));
});

test('a reload keeps the step, the title, and a half-typed caption, and a paste can replace the original', async ({
  page,
}) => {
  const saved = () =>
    page.evaluate(() => Object.entries(localStorage).flatMap(([key, text]) => (/\.example\./.test(key) ? text : [])));
  await emulateReducedMotion(page);
  await openPage(page, editorAddress('servers 3\n> One.\nelect S1\n> Two.\ncrash S2'));
  await page.locator('.cm-line', { hasText: 'Two.' }).click();
  await page.getByRole('textbox', { name: en.editor.titleField }).fill('Mine');
  await button(page, caption.edit).click();
  await page.keyboard.type('Half a');
  await page.reload();
  await expect(page.locator('.story-editor__sentence')).toHaveText('Half a');
  expect(await saved()).toEqual(['# Mine\nservers 3\n> One.\nelect S1\n> Half a\ncrash S2']);

  await page.locator('.cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText('servers 5');
  await expect(page.getByText(en.editor.original.isKept('Mine', false))).toBeVisible();
  expect(await saved()).toHaveLength(2);
  await button(page, en.editor.original.replace).click();
  expect(await saved()).toEqual(['servers 5']);
  await button(page, en.editor.undo).click();
  await expect.poll(saved).toEqual([expect.stringContaining('Half a')]);
});
