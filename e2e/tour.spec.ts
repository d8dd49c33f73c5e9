/** The tour, as a reader with a hand in it, and as one who only watches. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { accessibilityViolations } from './axe.ts';
import { chooseFromMenu, emulateReducedMotion, expect, openPage, serverLocator, test } from './helpers.ts';

const sentence = (page: Page) => page.locator('.tour__sentence');

async function goOnTo(page: Page, stepId: string): Promise<void> {
  const progress = page.getByRole('slider', { name: 'Step' });
  const names = [...readFileSync('src/content/tours/tour.en.raft', 'utf8').matchAll(/^name (.+)/gm)];
  const goal = names.findIndex(([, name]) => name === stepId) + 1;
  for (let step = Number(await progress.getAttribute('aria-valuenow')); step < goal; step++) {
    await page.locator('.controls__next').click();
    await expect(progress).toHaveAttribute('aria-valuenow', String(step + 1));
  }
}

async function centreOf(page: Page, id: number) {
  const box = await page.locator(`[data-server="${id}"] .hit`).boundingBox();
  if (box === null) throw new Error(`S${id} is out of sight`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Draws a line from between two servers to between two others. */
async function drawBetween(page: Page, ...pairs: readonly (readonly [number, number])[]): Promise<void> {
  for (const [i, [one, other]] of pairs.entries()) {
    const [a, b] = [await centreOf(page, one), await centreOf(page, other)];
    await page.mouse.move((a.x + b.x) / 2, (a.y + b.y) / 2, { steps: 3 });
    await (i === 0 ? page.mouse.down() : page.mouse.up());
  }
}

/** Sends a word, crashes the leader, predicts and draws the cut. */
async function doTheTour(page: Page, except: string[] = []): Promise<void> {
  await goOnTo(page, 'word');
  expect(await accessibilityViolations(page, { except })).toEqual([]);
  await page.getByRole('textbox', { name: 'Your word' }).fill('owl');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toHaveText('The server stores “owl”.');
  await expect(page.locator('.server-value')).toHaveText(['owl']);
  await expect(page.locator('.controls__next')).toBeFocused();

  await goOnTo(page, 'what-if');
  // The scene before has an S1, too. It has faded out once its client is gone.
  await expect(page.locator('.stage-svg').getByText('Client')).toHaveCount(0);
  await expect(() => serverLocator(page, 1).click()).toPass();
  await expect(page.getByRole('img', { name: /^S1, crashed/ })).toBeVisible();
  await expect(page.locator('.controls__next')).toBeFocused();
  await goOnTo(page, 'lacks');
  await page.getByRole('button', { name: 'No', exact: true }).click();
  await expect(sentence(page)).toContainText('You vote no');
  await expect(page.locator('.step-question .is-right')).toContainText('No');

  await goOnTo(page, 'five');
  await expect(page.locator('[data-server]')).toHaveCount(5);
  await drawBetween(page, [5, 1], [3, 4]);
  await expect(page.getByText(/^Try again: separate/)).toBeVisible();
  await drawBetween(page, [1, 2], [3, 4]);
  await expect(sentence(page)).toContainText('This is a network partition');

  await goOnTo(page, 'end');
  await expect(page.locator('[data-cell$=" 1"]')).toHaveText(Array(5).fill('owl'));
}

for (const width of [680, 358]) {
  test(`an embed of ${width} px is the whole tour, and can be taken over`, { tag: '@slow' }, async ({ page }) => {
    await emulateReducedMotion(page);
    await page.setViewportSize({ width, height: 580 });
    await page.goto('./embed.html#story=tour');
    await doTheTour(page, ['page-has-heading-one']);
    await page.getByRole('button', { name: 'Take over' }).click();
    await expect(page.getByRole('button', { name: 'Crash the leader' })).toBeVisible();
    await page.getByRole('button', { name: 'Back to the lesson' }).click();
    await expect(sentence(page)).toContainText('That’s the core of Raft.');
  });
}

test('the reader does the tour, and takes over', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./');
  await page.getByRole('link', { name: 'Raft in 15 minutes' }).first().click();
  await expect(page).toHaveURL(/cue=server$/);
  await doTheTour(page);
  await page.getByRole('button', { name: 'Take over' }).click();
  await expect(page).toHaveURL(/#run=.*&back=tour\.end$/);
  await expect(page.locator('[data-cell$=" 1"]')).toHaveText(Array(5).fill('owl'));
  await page.goBack();
  await page.getByRole('button', { name: 'Try to break it' }).click();
  await expect(page).toHaveURL(/#puzzle=two-votes&from=tour-2\/entries$/);
});

test('it plays by itself, and opens as a text, which can be read @slow', async ({ page }) => {
  await openPage(page, '#story=tour&cue=followers');
  await chooseFromMenu(page, 'More', 'Autoplay');
  await expect(sentence(page)).toContainText('becomes a candidate');
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Edit a copy' }).click();
  await expect(page.locator('.cm-activeLine')).toContainText('becomes a **candidate**');
  await page.getByRole('button', { name: 'Read', exact: true }).click();
  await expect(sentence(page)).toContainText('A service has to keep');
  await page.keyboard.press('ArrowRight');
  await expect(sentence(page)).toContainText('This is a server.');
  await page.keyboard.press('End');
  await expect(page).toHaveURL(/#story=own&run=.*&cue=kept-closing$/);
});

test('a missed turn is played, corrected, followed by another case, and offered again', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#story=tour-2&cue=turn-vote');
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await expect(page.getByRole('img', { name: 'S1, unknown' })).toBeVisible();
  await press('No');
  await expect(sentence(page)).toContainText('Now there’s no leader.');
  await press('Show answer');
  await expect(page.getByRole('button', { name: 'Yes (correct)' })).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await expect(page.getByRole('img', { name: /^S2, leader/ })).toBeVisible();
  await press('Next');
  await expect(sentence(page)).toContainText('You’re S1');
  await press('Yes');
  await expect(page.getByText('You were right.')).toBeVisible();

  await page.goto('./#learn');
  await expect(page.locator('.button--primary')).toHaveText('Continue: The election restriction');
  await page.getByRole('link', { name: 'Practice for five minutes' }).click();
  await expect(page.locator('#narration')).toContainText('A candidate asks for your vote.');
});

test('a term in bold opens its line, and a chapter that was opened from a step leads back to it', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#story=tour-2&cue=log-matching');
  await page.getByRole('button', { name: 'Log Matching' }).click();
  await expect(page.getByRole('dialog')).toContainText('identical up to that entry');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('link', { name: /^More on this/ })).toHaveCount(0);
  await page.goto('./#story=consistency-check&cue=matching&from=tour-2/log-matching');
  await expect(sentence(page)).toContainText('they also agree on every entry before');
  await page.keyboard.press('ArrowLeft');
  await page.reload();
  await page.getByRole('link', { name: 'Back to “Why Raft is safe”' }).click();
  await expect(page).toHaveURL(/#story=tour-2&cue=log-matching$/);
});

test('a lecture plays the choice of the hall, also in its other window', async ({ page, context }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#lecture=tour-2&cue=turn-vote');
  await page.getByRole('button', { name: 'Count hands' }).click();
  await page.getByRole('spinbutton').nth(0).fill('11');
  await page.getByRole('spinbutton').nth(1).fill('30');
  await page.keyboard.press('Enter');
  const [presenter] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('s')]);
  await expect(presenter.locator('.slide__caption').first()).toContainText('You’re S3');
  for (const told of ['Now there’s no leader.', 'You’re S3', 'You vote yes', 'You’re S1']) {
    await page.keyboard.press('PageDown');
    for (const window of [page, presenter]) await expect(window.locator('.slide__caption').first()).toContainText(told);
  }
  await page.getByRole('button', { name: 'Play B. No' }).click();
  await expect(page.locator('.slide__caption')).toContainText('equally up-to-date is enough.');
});
