/** Presenting, editing, and printing “Raft in 45 minutes”. */
import type { Page } from '@playwright/test';
import { lectureTexts } from '../src/i18n/en/teaching/lecture';
import { accessibilityViolations } from './axe.ts';
import { emulateReducedMotion, expect, test } from './helpers.ts';

// A widescreen slide has the least room for text.
test.use({ viewport: { width: 1280, height: 720 } });

const { whatIf } = lectureTexts;
const caption = (page: Page) => page.locator('.slide__caption, .text-slide');
const counter = (page: Page) => page.locator('.slide__step strong');
const hint = (page: Page) => page.locator('.slide__hint');
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const countSlides = async (page: Page) => Number((await counter(page).innerText()).split(' ').at(-1));

/** How far the text extends below the area that the slide has for it, in pixels. */
const overflow = (page: Page) =>
  caption(page).evaluate(
    (text) =>
      text.lastElementChild!.getBoundingClientRect().bottom - text.parentElement!.getBoundingClientRect().bottom,
  );

async function openSlide(page: Page, id: string) {
  await page.goto(`./#lecture=45-minutes&cue=${id}`);
  await expect(counter(page)).toBeVisible();
}

async function next(page: Page, text: string | RegExp) {
  await page.keyboard.press('PageDown');
  await expect(caption(page)).toContainText(text);
}

test('a clicker goes through the whole lecture, and no caption is clipped', async ({ page }) => {
  test.slow();
  await emulateReducedMotion(page);
  await page.goto('./#teach');
  await click(page, 'Present');
  const count = await countSlides(page);
  for (let slide = 1; slide <= count; slide++) {
    await expect(counter(page)).toHaveText(lectureTexts.step(slide, count));
    expect(await overflow(page), `slide ${slide}`).toBeLessThan(1);
    await page.keyboard.press('PageDown');
  }
  await expect(caption(page)).toContainText('Figure 2');
});

test('the longest rules fit on their summary slide', async ({ page }) => {
  await page.goto('./#lecture=tour-3&cue=rules-1');
  expect(await overflow(page)).toBeLessThan(1);
});

test('after the leader crashes, Next plays the consequences and then returns to the slide', async ({ page }) => {
  await openSlide(page, 'tour-confirm');
  await expect(page.locator('.slide__title')).toHaveText('Log replication');
  const original = await caption(page).innerText();
  await page.keyboard.type('1c');
  await expect(caption(page)).toHaveText(whatIf.says.crash({ server: 1, isLeader: true }));
  await expect(page.locator('.stage-svg')).not.toContainText('x←');
  await next(page, 'becomes a candidate in term 2');
  await next(page, 'becomes the leader in term 2');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await next(page, 'can’t commit it yet');
  await page.reload();
  await expect(hint(page)).toHaveText(whatIf.next.write);
  for (const text of ['appends “cake”', 'replicates “cake”', 'including “tea”', 'keeps working'])
    await next(page, text);
  await expect(hint(page)).toHaveText(whatIf.next.lecture);
  await next(page, original);
  await expect(hint(page)).toHaveText(whatIf.returned);
  await expect(page.getByRole('button', { name: /^S1, leader/ })).toBeVisible();
  await next(page, 'committed');
  await expect(hint(page)).toHaveCount(0);
});

test('Next also plays out a partition made in the panel', async ({ page }) => {
  await emulateReducedMotion(page);
  await openSlide(page, 'tour-ready');
  await page.keyboard.press('p');
  await click(page, 'Partition');
  await next(page, 'becomes a candidate');
  await expect(page.locator('.sheet')).toHaveCount(0);
  await next(page, 'becomes the leader');
  await next(page, 'S1 still thinks it’s the leader');
});

test('the handout has about six pictures on a page', async ({ page }) => {
  await page.goto('./#handout=45-minutes');
  await expect(page.locator('.stage-svg').last()).toBeVisible();
  const pages = (await page.pdf({ format: 'Letter' })).toString('latin1').split(/\/Type \/Page\b/).length - 1;
  // A section with an odd number of slides leaves one place empty.
  expect((await page.locator('.stage-svg').count()) / pages).toBeGreaterThan(5);
});

test('an instructor rewords, adds, and removes slides in one saved copy', async ({ page }) => {
  await emulateReducedMotion(page);
  await openSlide(page, 'tour-2-with-it');
  const count = await countSlides(page);
  await click(page, 'Edit slide');
  await page.getByRole('textbox', { name: 'Caption' }).fill('Both <b>commit</b>.');
  expect(await accessibilityViolations(page)).toEqual([]);
  await click(page, 'Save');
  await expect(caption(page)).toHaveText('Both <b>commit</b>.');

  await click(page, 'Edit slide');
  await page.getByRole('textbox', { name: /^Add a text slide/ }).fill('This is on the exam.');
  await click(page, 'Save');
  await expect(caption(page)).toContainText('This is on the exam.');
  expect(await countSlides(page)).toBe(count + 1);

  await next(page, 'is safe even if');
  await click(page, 'Edit slide');
  await click(page, 'Remove slide');
  await expect(caption(page)).toContainText('How far do you commit?');
  expect(await countSlides(page)).toBe(count);

  await page.goto('./#teach');
  await expect(page.locator('.lectures__row')).toHaveText([/45 min planned/]);
});

test('the lecture can be embedded', async ({ page }) => {
  await page.goto('./#teach');
  await click(page, 'Embed');
  await expect(page.locator('.builder__text')).toContainText('story=45-minutes');
  await expect(page.frameLocator('iframe').locator('.tour__sentence')).toContainText('replication');
});

test('the PDF has exactly one page for each slide', async ({ page }) => {
  await page.goto('./#handout=45-minutes&slides=1');
  await expect(page.locator('.stage-svg').last()).toBeVisible();
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(await page.locator('.slide-picture').count());
});
