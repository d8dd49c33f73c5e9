/** The editors keep an author's work and show how it was interpreted. */
import type { Page } from '@playwright/test';
import { stepReadingTexts } from '../src/i18n/en/scenario-text/step-reading';
import { en, slideCaptionOf } from '../src/testing/wording';
import { emulateReducedMotion, expect, test } from './helpers.ts';

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const caption = (page: Page) => page.locator('.slide__caption');

async function reword(page: Page, text: string) {
  await click(page, en.lecture.edit);
  await page.getByRole('textbox', { name: en.lectureEditor.caption }).fill(text);
  // This click is outside the dialog.
  await page.mouse.click(2, 2);
  await click(page, en.lectureEditor.slide.save);
  await expect(caption(page)).toHaveText(text);
}

test('slide edits survive a second tab, a reload, a stray click, and Undo', async ({ page, context }) => {
  await emulateReducedMotion(page);
  await page.goto('./#lecture=45-minutes&cue=tour-2-with-it');
  await reword(page, 'First');
  const other = await context.newPage();
  await emulateReducedMotion(other);
  await other.goto(page.url());
  await expect(caption(other)).toHaveText('First');
  await other.keyboard.press('PageDown');
  await expect(caption(other)).toContainText(slideCaptionOf('tour-2-rival-refused'));
  await reword(other, 'Second');

  await page.reload();
  await reword(page, 'Third');
  await click(page, en.lecture.edit);
  await click(page, en.lectureEditor.slide.remove);
  await expect(caption(page)).toHaveText('Second');
  await reword(other, 'Fourth');
  await other.goto('./#teach');
  await click(page, en.lecture.undoRemoval);
  await expect(caption(page)).toHaveText('Third');
  await page.keyboard.press('PageDown');
  await expect(caption(page)).toHaveText('Fourth');
  await expect(other.locator('.lectures__row')).toHaveCount(1);
});

test('an open Download dialog follows an edit in another tab', async ({ page, context }) => {
  await page.goto('./#lecture=45-minutes&cue=tour-2-with-it');
  await reword(page, 'Before the edit');
  const other = await context.newPage();
  await other.goto('./#teach');
  await click(other, en.teach.download);
  const handout = other.getByRole('dialog').getByRole('link', { name: en.download.handout });
  const before = await handout.getAttribute('href');
  await reword(page, 'After the edit');
  await expect(handout).not.toHaveAttribute('href', before!);
  await handout.click();
  await expect(other.locator('.handout')).toContainText('After the edit');
});

test('the editor says what the selected step does', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.addInitScript(() => localStorage.setItem('raftarium.example', 'servers 3\n> One.\ncut S3\n> Two.'));
  const reading = page.locator('.step-reading');
  await page.goto('#example');
  await click(page, en.editor.ask);
  await expect(reading).toContainText(
    stepReadingTexts.effects([{ type: 'cutOff', servers: ['S3'], others: ['S1', 'S2'] }]),
  );
  await page.getByRole('textbox', { name: en.editor.editor }).press('ControlOrMeta+End');
  await expect(reading).toContainText(stepReadingTexts.noActions);
});
