/** Challenges from a user's view: by keyboard, a task, and on a phone in Chinese. */
import type { Locator, Page } from '@playwright/test';
import { CHALLENGES } from '../src/content/challenges';
import { accessibilityViolations } from './axe.ts';
import { answersIn, guess, posed } from './exercises.ts';
import {
  chooseFromMenu,
  expect,
  goTo,
  playAtRealSpeed,
  presetSettings,
  serversInState,
  test,
  waitForPaint,
} from './helpers.ts';

/** Presses Tab until the element has the focus. */
async function tabTo(page: Page, wanted: Locator): Promise<void> {
  for (let i = 0; i < 60; i++) {
    if (await wanted.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  throw new Error('the focus never came there');
}

const sideways = (page: Page) => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);

test('a challenge by keyboard: answered, taken back, watched, explained, saved, and forked', async ({ page }) => {
  const [first, wins] = (await posed('first-candidate', 2)).parts;
  await page.goto('./#challenges&v=2');
  await expect(page.getByText('Not tried yet')).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await tabTo(page, page.getByRole('link', { name: 'The first candidate' }));
  await page.keyboard.press('Enter');
  await expect(page).toHaveTitle(/^The first candidate/);
  await chooseFromMenu(page, 'More', 'How sure are you?', 'Certain');
  await answersIn(page)
    .nth((first.answer[0] + 1) % 4)
    .press('Enter');
  await page.getByRole('button', { name: 'Back', exact: true }).press('Enter');
  await expect(page.getByRole('group', { name: 'Who becomes a candidate first?' })).toBeFocused();
  await tabTo(page, answersIn(page).nth(first.answer[0]));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: 'Does it win that election?' })).toBeFocused();
  expect(await accessibilityViolations(page)).toEqual([]);
  await tabTo(page, answersIn(page).nth(1 - wins.answer[0]));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Skip' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('status')).toContainText(
    '1 of 2 correct. Remember this one.Does it win that election? You said Yes Correct answer No',
  );
  await expect(page.getByRole('button', { name: 'Next challenge' })).toBeFocused();
  await page.getByRole('button', { name: 'Why?' }).press('Enter');
  await expect(page.getByText('The rule: Election restriction.')).toBeVisible();
  await waitForPaint(page);
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('button', { name: 'More' }).press('Enter');
  await page.getByRole('menuitem', { name: /^Change one thing/ }).press('Enter');
  const back = page.getByRole('link', { name: 'Back to the challenges' });
  await expect(back).toBeVisible();
  await back.press('Enter');
  await expect(page).toHaveURL(/#challenge=first-candidate&v=2$/);
  await page.getByRole('link', { name: /^Challenge 1 of/ }).press('Enter');
  await expect(page.getByText('0 of 1 predictions correct')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('link', { name: /^The first candidate.*0 of 1 correct/ })).toBeVisible();
  await page.getByRole('button', { name: 'Clear' }).press('Enter');
  await page.getByRole('button', { name: 'Yes, clear it' }).press('Enter');
  await expect(page.getByText('Not tried yet')).toBeVisible();
});

test('a level of “Be a server” by keyboard: two votes break the term, taken back, and passed', async ({ page }) => {
  await presetSettings(page, { motion: 'reduce' });
  await page.goto('./#levels');
  await page.getByRole('link', { name: 'Two candidates', exact: true }).press('Enter');
  await page.getByRole('button', { name: 'Grant the vote' }).press('Enter');
  await expect(page.getByRole('group', { name: 'S4 wants your vote in term 1.' })).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.locator('#narration')).toContainText(
    'S1 and S4 are both leaders in term 1 because you voted twice.',
  );
  await expect(page.locator('.server.is-leader')).toHaveCount(2);
  await page.getByRole('button', { name: 'Replay with the rule on' }).press('Enter');
  await page.getByRole('button', { name: 'Deny the vote' }).press('Enter');
  await expect(page.locator('#narration')).toContainText('Level passed');
  await expect(page.locator('.server.is-leader')).toHaveCount(1);
  await page.getByRole('button', { name: 'Next level' }).press('Enter');
  await page.getByRole('link', { name: /^Level 3 of 10/ }).press('Enter');
  await expect(page.getByRole('link', { name: /^Two candidates\s*Passed/ })).toBeVisible();
});

test('a task is completed in the sandbox, and the user’s run is saved', async ({ page }) => {
  await presetSettings(page, { theme: 'projector' });
  await page.goto('./#course=weeks');
  await page.locator('.teach__fold > summary').click();
  await page.getByRole('link', { name: /^Two leaders at once/ }).click();
  const task = page.getByRole('region', { name: 'Task' });
  await expect(task.getByText('two servers think they’re the leader: not yet')).toBeAttached();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await serversInState(page, 'leader').click();
  await page.keyboard.press('i');
  await expect(task.getByText('the leader is cut off from other servers: reached')).toBeAttached();
  await chooseFromMenu(page, 'Views', 'Timeline');
  await playAtRealSpeed(page);
  await expect(task.getByText(/^Completed at /)).toBeVisible({ timeout: 60_000 });
  await expect(serversInState(page, 'leader')).toHaveCount(2);
  expect(await accessibilityViolations(page, { within: '.task-bar' })).toEqual([]);
  await page.getByRole('link', { name: 'Back to the challenges' }).click();
  await page.getByRole('link', { name: 'Done. Your run' }).click();
  await expect(serversInState(page, 'leader')).toHaveCount(2);
});

/** Runs in the page: what stands beside servers or is offered as an answer, and cannot be read whole. */
function cutLabels(): string[] {
  const texts = [...document.querySelectorAll('.stage-text, .judged td, .is-open .button')];
  return texts
    .filter((text) => {
      const box = text.getBoundingClientRect();
      const around = text.closest('.stage, .tour')?.getBoundingClientRect() ?? box;
      const isBeside = box.left < Math.max(0, around.left) - 0.5 || box.right > around.right + 0.5;
      const isShortened =
        text instanceof HTMLElement ? text.scrollWidth > text.clientWidth + 1 : /\d.*ms?…$| m…$/.test(text.textContent);
      return isBeside || isShortened || box.bottom > around.bottom + 0.5;
    })
    .map(({ textContent }) => textContent ?? '');
}

test('no label of a challenge is cut on a phone', async ({ page }) => {
  // Chinese labels are shorter.
  const cut: string[] = [];
  for (const [i, { id }] of [...CHALLENGES.entries()]) {
    await goTo(page, `#challenge=${id}&v=1`);
    await expect(page.locator('.reader__place')).toContainText(`Challenge ${i + 1} of`);
    // What fits on the narrowest phone fits on wider ones.
    for (const [width, height] of [
      [844, 390],
      [320, 640],
    ]) {
      await page.setViewportSize({ width, height });
      await waitForPaint(page);
      const labels = await page.evaluate(cutLabels);
      cut.push(...labels.map((label) => `${id} at ${width}: ${label}`));
      // The notes are needed for the answer, however small the screen is.
      const { notes } = await posed(id, 1);
      if (notes === undefined) continue;
      const noted = page.locator('.stage-text').filter({ hasText: /\d+ ms/ });
      expect(await noted.count(), `notes of ${id} at ${width}`).toBeGreaterThanOrEqual(4);
      await expect(noted.last()).toBeInViewport();
    }
  }
  expect(cut).toEqual([]);
});

test.describe('on a phone, in Chinese', () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

  test('numbers and a server in the picture are tapped', async ({ page }) => {
    await presetSettings(page, { language: 'zh-CN', theme: 'dark' });
    await page.goto('./#challenge=silent-leader&v=1');
    for (const part of (await posed('silent-leader', 1)).parts) await answersIn(page).nth(part.answer[0]).tap();
    await expect(page.getByText('预测正确。')).toBeVisible();
    await waitForPaint(page);
    expect(await sideways(page)).toBeLessThanOrEqual(0);
    expect(await accessibilityViolations(page)).toEqual([]);
    const [{ choices, answer }] = (await posed('whose-answer', 1)).parts;
    const choice = choices[answer[0]];
    await page.goto('./#challenge=whose-answer&v=1');
    await page.getByRole('button', { name: new RegExp(`^S${'id' in choice && choice.id}，`) }).tap();
    await expect(page.getByText('预测正确。')).toBeVisible();
    expect(await sideways(page)).toBeLessThanOrEqual(0);
  });
});

test('logs are judged in place of the cluster, and a possible one is watched', async ({ page }) => {
  await presetSettings(page, { motion: 'reduce' });
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#challenge=legal-logs&v=2');
  await expect(page.getByRole('button', { name: 'Check' })).toBeDisabled();
  expect(await accessibilityViolations(page)).toEqual([]);
  await guess(page);
  await expect(page.locator('.judged__answer')).toHaveText([
    'You said Yes Impossible',
    'You said Yes Impossible',
    /^Possible/,
    'You said Yes Impossible',
  ]);
  await page.getByRole('button', { name: /^See how this happens/ }).click();
  await expect(page.locator('.server.is-leader')).toBeVisible();
  await page.getByRole('button', { name: 'Back to the logs' }).click();
  await expect(page.locator('.judged')).toBeVisible();
  await page.goto('./#challenges');
  const score = page.getByRole('link', { name: /^Which logs are possible/ }).locator('.challenges__score');
  await expect(score).toHaveText('0 of 1 correct');
  await expect(score.locator('svg')).toHaveCount(0);
});
