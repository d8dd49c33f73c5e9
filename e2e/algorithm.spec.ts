import type { Page } from '@playwright/test';
import { SEARCH_SECONDS } from '../src/engine/listing/find-steps';
import { ALGORITHM_START_ADDRESS } from '../src/store/route';
import { en, matching, startingWith } from '../src/testing/wording';
import { listingAsText } from '../src/tools/algorithm/listing-rows';
import { accessibilityViolations } from './axe';
import { expect, goTo, linkTo, openAt, presetSettings, quietRun, serversInState, test } from './helpers';
import { clipboardText } from './helpers.ts';

const line = (page: Page, id: string) => page.locator(`[data-line="${id}"]`);
const expand = (page: Page, id: string) => line(page, id).getByRole('button').first().click();
const litLine = (page: Page) => page.locator('.focus [aria-current="step"]');
const button = (page: Page, name: string) => page.locator('.algorithm').getByRole('button', { name, exact: true });
const { values, events } = en.algorithm;

async function nextLights(page: Page, ...ids: string[]): Promise<void> {
  for (const id of ids) {
    const before = page.url();
    await button(page, en.algorithm.next).click();
    await expect(page).not.toHaveURL(before);
    await expect(litLine(page)).toHaveAttribute('data-line', id);
  }
}

const ELECTION = ['newTerm', 'grantVote', 'grantVote', 'becomeLeader'];
const REPLICATION = ['appendMissing', 'appendMissing', 'commitOwnTerm', 'followCommit', 'followCommit'];

test.use({ viewport: { width: 1366, height: 768 } });

test('from the home page, Next lights one line at a time, and then offers a write', async ({ page }) => {
  await page.goto('./');
  await page.getByRole('link', { name: startingWith(en.pages.cards.algorithmTitle) }).click();
  await expect(page.getByText(en.algorithm.start)).toBeVisible();
  await nextLights(page, 'newTerm', 'grantVote');
  await expect(page.locator('.focus__event')).toContainText(`S2 ${events.request('RequestVote', 'S1')}`);
  await expect(page.locator('.focus__variables [data-marked="true"]')).toHaveText([/0 → 1/, /none → S1/]);
  expect(await accessibilityViolations(page, { within: '.algorithm' })).toEqual([]);
  await nextLights(page, ...ELECTION.slice(2), ...REPLICATION);
  await button(page, en.algorithm.next).click();
  await button(page, en.algorithm.sendWrite).click();
  await expect(litLine(page)).toHaveAttribute('data-line', 'appendCommand');
});

test('a line has a switch and a story, which leads back to the same step @slow', async ({ page }) => {
  await page.goto(`./${ALGORITHM_START_ADDRESS}`);
  await nextLights(page, ...ELECTION, ...REPLICATION.slice(0, 3));
  await litLine(page).getByRole('switch').click();
  await expect(litLine(page).locator('del')).toBeVisible();
  await litLine(page).getByRole('link', { name: en.dialogs.rules.seeItBreak }).click();
  await expect(page.locator('.excerpt [data-off]')).toBeVisible();
  await goTo(page, '#story=failure-commit-old-term&cue=client-misled');
  await page.getByRole('button', { name: en.failures.replay }).click();
  await expect(page.locator('.excerpt [data-off]')).toHaveCount(0);
  await goTo(page, '#story=failure-commit-old-term&cue=protected');
  await page.getByText(en.tour.backToAlgorithm).click();
  await expect(litLine(page)).toHaveAttribute('data-line', 'commitOwnTerm');
  await expect(litLine(page).getByRole('switch')).not.toBeChecked();
});

test('a story that was opened from Practice leads back to its rule, even after a reload @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#practice');
  await page.getByRole('link', { name: en.practice.groups['one-vote']?.[0] }).click();
  await page.getByRole('link', { name: en.failures.titles.voteTwice }).click();
  await page.getByRole('slider').press('End');
  await expect(page).toHaveURL(/cue=vote-once-safe/);
  await page.reload();
  await page.getByText(en.pages.backToList).click();
  await expect(page).toHaveURL(/#practice&rule=one-vote$/);
  await expect(page.getByRole('link', { name: en.failures.titles.voteTwice })).toContainText(en.progress.done);
});

for (const [width, height] of [
  [390, 664],
  [844, 390],
]) {
  test(`at ${width} × ${height}, the picture, the line, its reason, and Next are visible together @slow`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./${ALGORITHM_START_ADDRESS}`);
    const places = new Set<string>();
    for (const id of [...ELECTION, ...REPLICATION]) {
      await nextLights(page, id);
      for (const part of [page.locator('.stage'), litLine(page), button(page, en.algorithm.next)])
        await expect(part).toBeInViewport({ ratio: 0.97 });
      const cutOff = await page.locator('.focus__code').evaluate((box) => {
        const edge = box.getBoundingClientRect().top;
        const lines = [...box.querySelectorAll('li')].map((line) => line.getBoundingClientRect());
        return lines.filter(({ top, bottom }) => top < edge - 1 && bottom > edge + 1).length;
      });
      expect(cutOff, `lines cut off above ${id}`).toBe(0);
      places.add(JSON.stringify(await page.locator('.focus__variables').boundingBox()));
    }
    expect(places.size).toBe(1);
  });
}

test('#algorithm opens five servers, paused @slow', async ({ page }) => {
  await presetSettings(page, { motion: 'full' });
  await page.goto('./#algorithm');
  await expect(serversInState(page, 'follower')).toHaveCount(5);
  await expect(page.getByRole('button', { name: en.app.transport.play, exact: true })).toBeVisible();
});

test('Stop here lights its own line, which a reload keeps @slow', async ({ page }) => {
  await page.goto(`./${ALGORITHM_START_ADDRESS}`);
  await nextLights(page, ...ELECTION, 'appendMissing');
  await expand(page, 'acknowledge');
  await button(page, en.algorithm.stopNext).click();
  await expect(litLine(page)).toHaveAttribute('data-line', 'acknowledge');
  await expect(page).toHaveURL(/line=acknowledge/);
  await page.reload();
  await expect(litLine(page)).toHaveAttribute('data-line', 'acknowledge');
});

test('the end of a part shows its rule as code, which runs in the pane @slow', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#story=tour-2&cue=on-majority-closing');
  for (const part of ['.tour__stage .stage-svg', '.tour__sentence', '.excerpt'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  await page.getByRole('link', { name: en.listing.runLines }).click();
  await expect(litLine(page)).toHaveAttribute('data-line', 'commitOwnTerm');
  await page.goBack();
  await expect(page.locator('.excerpt')).toBeVisible();
});

test('playback stops at a line, or says that it will not run soon', { tag: '@slow' }, async ({ page }) => {
  await presetSettings(page, { motion: 'full' });
  await openAt(page, quietRun(), 0);
  const [run] = page.url().split('&');
  await goTo(page, '#algorithm');
  await expect(page).toHaveURL(`${run}&t=0&view=algorithm`);
  await button(page, en.algorithm.showAll).click();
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
  await expect(litLine(page)).toHaveAttribute('data-line', 'newTerm');
  await goTo(page, '#protocol=paxos');
  await expect(page.locator('.algorithm')).toHaveCount(0);
});

test('the pseudocode can be copied as text', { tag: '@slow' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./#summary=pseudocode');
  await page.getByRole('button', { name: en.listing.copy }).click();
  await expect.poll(() => clipboardText(page)).toBe(listingAsText(en.listing));
});
