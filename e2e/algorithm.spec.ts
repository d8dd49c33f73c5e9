import type { Page } from '@playwright/test';
import { SEARCH_SECONDS } from '../src/engine/listing/find-steps';
import { en, matching } from '../src/testing/wording';
import { listingAsText } from '../src/tools/algorithm/listing-rows';
import { accessibilityViolations } from './axe';
import { expect, goTo, linkTo, openAt, presetSettings, quietRun, test } from './helpers';

const line = (page: Page, id: string) => page.locator(`[data-line="${id}"]`);
const expand = (page: Page, id: string) => line(page, id).getByRole('button').first().click();
const { values } = en.algorithm;

test.use({ viewport: { width: 1366, height: 768 } });

test('a line breaks when it is off, and shows what it deleted when it is on', async ({ page }) => {
  await page.goto('./#algorithm');
  await expand(page, 'deleteConflict');
  await page.getByRole('link', { name: en.algorithm.seeItBreak }).click();
  await expect(line(page, 'deleteConflict')).toContainText(en.algorithm.needed);
  await expect(line(page, 'deleteConflict')).not.toHaveAttribute('data-lit');
  await expect(page.locator('.slot__broken')).toBeVisible();
  expect(await accessibilityViolations(page, { within: '.algorithm' })).toEqual([]);

  await line(page, 'deleteConflict').getByRole('switch').click();
  await expect(line(page, 'deleteConflict')).toContainText(values.check('1 ≠ 2', values.true));
  await expect(page.locator('.slot__broken')).toBeHidden();
  await page.reload();
  await expect(line(page, 'deleteConflict')).toContainText(values.deleted('log[1] (x←1)'));
  for (const lit of await page.locator('[data-lit]').all()) await expect(lit).toBeInViewport({ ratio: 0.9 });
});

test('a phone shows the picture, the algorithm, and the actions together', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#algorithm');
  await expect(page.locator('.algorithm__line').first()).toBeAttached();
  const crash = page.locator('[data-crash]');
  const topOf = async (selector: string) => (await page.locator(selector).boundingBox())?.y ?? Number.NaN;
  const gapBelow = async () =>
    (await topOf('.page__foot')) - (await crash.evaluate((one) => one.getBoundingClientRect().bottom));
  await expect.poll(gapBelow).toBeGreaterThanOrEqual(0);
  await expect(page.locator('.sandbox > :first-child')).toBeInViewport({ ratio: 0.99 });
});

test('playback stops at a line, or says that it will not run soon', { tag: '@slow' }, async ({ page }) => {
  await presetSettings(page, { motion: 'full' });
  await openAt(page, quietRun(), 0);
  const [run] = page.url().split('&');
  await goTo(page, '#algorithm');
  await expect(page).toHaveURL(`${run}&t=0&view=algorithm`);
  await expand(page, 'deleteConflict');
  await page.getByRole('button', { name: en.algorithm.stopNext }).click();
  await expect(page.getByText(en.algorithm.notSoon(SEARCH_SECONDS.forward, true))).toBeVisible();
  await expand(page, 'vote');
  await expand(page, 'becomeLeader');
  await page.getByRole('button', { name: en.algorithm.stopNext }).click();
  await expect(line(page, 'becomeLeader')).toContainText(`${values.words.candidate} → ${values.words.leader}`);

  // A line that won't run by itself stays armed for whatever the reader does next.
  await expand(page, 'electionTimeout');
  await expand(page, 'newTerm');
  await page.getByRole('button', { name: en.algorithm.stopNext }).click();
  await expect(page.getByText(en.algorithm.notSoon(SEARCH_SECONDS.forward, false))).toBeVisible();
  await page.locator('[data-crash]').click();
  await expect(line(page, 'newTerm')).toContainText('currentTerm 1 → 2');
});

test('a citation of Figure 2 opens the pane, which other protocols do not have', { tag: '@slow' }, async ({ page }) => {
  const run = { ...quietRun(), actions: [{ at: 1000, action: { type: 'expireTimer', server: 2 } } as const] };
  await page.goto(`./${linkTo(run, 2)}`);
  await page.getByRole('button', { name: en.app.few.why }).click();
  await page.getByRole('link', { name: matching(en.formatPaperCitation('Figure 2')) }).click();
  await expect(line(page, 'newTerm')).toContainText('currentTerm 0 → 1');
  await goTo(page, '#protocol=paxos');
  await expect(page.locator('.algorithm')).toHaveCount(0);
});

test('the pseudocode can be copied as text', { tag: '@slow' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./#summary=pseudocode');
  await page.getByRole('button', { name: en.listing.copy }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(listingAsText(en.listing));
});
