/** Tests challenges from a user's point of view: by keyboard, and on a phone in Chinese. */
import type { Locator, Page } from '@playwright/test';
import { CHALLENGES } from '../src/content/challenges';
import { ANY, ANY_TEXT, en, facts, inOrder, matching, startingWith, zh } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { answersIn, guess, posed } from './exercises.ts';
import { chooseFromMenu, expect, goTo, presetSettings, serversInState, test, waitForPaint } from './helpers.ts';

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
  await expect(page.getByText(en.challenges.fresh)).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await tabTo(page, page.getByRole('link', { name: en.challenges.titles['first-candidate'] }));
  await page.keyboard.press('Enter');
  await expect(page).toHaveTitle(startingWith(en.challenges.titles['first-candidate']));
  await chooseFromMenu(page, en.app.few.more, en.challenges.confidence, en.challenges.confidences.certain);
  await answersIn(page)
    .nth((first.answer[0] + 1) % 4)
    .press('Enter');
  await page.getByRole('button', { name: en.pages.story.back, exact: true }).press('Enter');
  await expect(page.getByRole('group', { name: en.electionsChallenges['first-candidate'].parts.first })).toBeFocused();
  await tabTo(page, answersIn(page).nth(first.answer[0]));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: en.electionsChallenges['first-candidate'].parts.wins })).toBeFocused();
  expect(await accessibilityViolations(page)).toEqual([]);
  await tabTo(page, answersIn(page).nth(1 - wins.answer[0]));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: en.challenges.skip })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.tour__hand')).toContainText(
    inOrder(
      `${en.challenges.partly(1, 2)} ${en.challenges.overconfident}`,
      en.electionsChallenges['first-candidate'].parts.wins,
      `${en.challenges.yours} ${en.challenges.choices.yes}; ${en.challenges.truth} ${en.challenges.choices.no}`,
    ),
  );
  await expect(page.getByRole('button', { name: en.pages.nextExercise })).toBeFocused();
  await page.getByRole('button', { name: en.challenges.more }).press('Enter');
  await expect(page.getByText(en.challenges.rule(en.challenges.ruleNames.refuseStaleLog))).toBeVisible();
  await waitForPaint(page);
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('button', { name: en.app.few.more }).press('Enter');
  await page.getByRole('menuitem', { name: startingWith(en.challenges.changeOne) }).press('Enter');
  const back = page.getByRole('link', { name: en.pages.backToChallenges });
  await expect(back).toBeVisible();
  await back.press('Enter');
  await expect(page).toHaveURL(/#challenge=first-candidate&v=2$/);
  await page.getByRole('link', { name: startingWith(en.challenges.number(1, ANY)) }).press('Enter');
  await expect(page.getByText(en.challenges.total(0, 1))).toBeVisible();
  await page.reload();
  await expect(
    page.getByRole('link', { name: inOrder(en.challenges.titles['first-candidate'], en.challenges.score(0, 1)) }),
  ).toBeVisible();
  await page.getByRole('button', { name: en.challenges.progress.clear }).press('Enter');
  await page.getByRole('button', { name: en.challenges.progress.yes }).press('Enter');
  await expect(page.getByText(en.challenges.fresh)).toBeVisible();
});

test('Clear erases the answers to challenges, and keeps the passed levels', async ({ page }) => {
  const tasks = { 'server-first-vote': '#run=AQ' };
  const answers = { 'long-log.1': { right: true, confidence: 'fair', times: 1 } };
  await page.addInitScript(
    (saved) => localStorage.setItem('raftarium.challenges', saved),
    JSON.stringify({ version: 1, answers, tasks }),
  );
  await page.goto('./#challenges');
  const box = page.getByRole('region', { name: en.challenges.progress.title });
  await box.getByRole('button', { name: en.challenges.progress.clear }).press('Enter');
  await box.getByRole('button', { name: en.challenges.progress.yes }).press('Enter');
  await expect(box).toContainText(en.challenges.fresh);
  await expect(box).toContainText(en.levels.titles['first-vote']);
  expect(await page.evaluate(() => JSON.parse(localStorage['raftarium.challenges']).tasks)).toEqual(tasks);
});

test('a level of “Be a server” by keyboard: two votes break the term, taken back, and passed', async ({ page }) => {
  await presetSettings(page, { motion: 'reduce' });
  await page.goto('./#levels');
  await page.getByRole('link', { name: en.levels.titles['second-candidate'] }).press('Enter');
  await page.getByRole('button', { name: en.levels.answers.grantVote[0] }).press('Enter');
  await expect(page.locator('#narration')).toContainText(en.levels.ask.grantVote(4, 1));
  await expect(page.getByRole('group', { name: en.levels.question, exact: true })).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.locator('#narration')).toContainText(
    en.levels.harm.electionSafety(en.levels.because.refuseSecondVote, facts({ servers: [1, 4], term: 1 })),
  );
  await expect(page.locator('.server.is-leader')).toHaveCount(2);
  await page.getByRole('button', { name: en.levels.takeBack }).press('Enter');
  await page.getByRole('button', { name: en.levels.answers.grantVote[1] }).press('Enter');
  await expect(page.locator('#narration')).toContainText(matching(en.levels.passed(ANY_TEXT)));
  await expect(page.locator('.server.is-leader')).toHaveCount(1);
  await page.getByRole('button', { name: en.pages.nextExercise }).press('Enter');
  await page.getByRole('link', { name: startingWith(en.levels.place(3, 10)) }).press('Enter');
  await expect(
    page.getByRole('link', { name: inOrder(en.levels.titles['second-candidate'], en.progress.done) }),
  ).toBeVisible();
});

test('a sandbox task that was completed in an earlier release is still listed with its run', async ({ page }) => {
  const progress = { version: 1, answers: {}, tasks: { 'two-leaders': '#run=AQBAAP-4&t=600' } };
  await page.addInitScript((saved) => localStorage.setItem('raftarium.challenges', saved), JSON.stringify(progress));
  await page.goto('./#challenges');
  await expect(page.getByText(en.challenges.tasks['two-leaders'].title)).toBeVisible();
  await page.getByRole('link', { name: `${en.challenges.task.done} ${en.challenges.task.yourRun}` }).click();
  await expect(serversInState(page, 'leader')).toHaveCount(1);
});

/** Runs in the page. Returns the server labels and answer choices that are cut off. */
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
  // Checking English is enough, because the Chinese labels are shorter.
  const cut: string[] = [];
  for (const [i, { id }] of [...CHALLENGES.entries()]) {
    await goTo(page, `#challenge=${id}&v=1`);
    await expect(page.locator('.reader__place')).toContainText(matching(en.challenges.number(i + 1, ANY)));
    // What fits on the narrowest phone fits on wider ones.
    for (const [width, height] of [
      [844, 390],
      [320, 640],
    ]) {
      await page.setViewportSize({ width, height });
      await waitForPaint(page);
      const labels = await page.evaluate(cutLabels);
      cut.push(...labels.map((label) => `${id} at ${width}: ${label}`));
      // The reader needs the times shown beside the servers to answer, however small the screen is.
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
    for (const part of (await posed('silent-leader', 1)).parts) await answersIn(page).nth(part.answer[0]).click();
    await expect(page.getByText(zh.challenges.right)).toBeVisible();
    await waitForPaint(page);
    expect(await sideways(page)).toBeLessThanOrEqual(0);
    expect(await accessibilityViolations(page)).toEqual([]);
    const [{ choices, answer }] = (await posed('whose-answer', 1)).parts;
    const choice = choices[answer[0]];
    await page.goto('./#challenge=whose-answer&v=1');
    await page.getByRole('button', { name: new RegExp(`^S${'id' in choice && choice.id}，`) }).tap();
    await expect(page.getByText(zh.challenges.right)).toBeVisible();
    expect(await sideways(page)).toBeLessThanOrEqual(0);
  });
});

test('logs are judged in place of the cluster, and a possible one is watched', async ({ page }) => {
  await presetSettings(page, { motion: 'reduce' });
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#challenge=legal-logs&v=2');
  await expect(page.getByRole('button', { name: en.challenges.check })).toBeDisabled();
  expect(await accessibilityViolations(page)).toEqual([]);
  await guess(page);
  const missed = `${en.challenges.said(en.challenges.choices.yes)} ${en.challenges.impossible}`;
  await expect(page.locator('.judged__answer')).toHaveText([
    missed,
    missed,
    startingWith(en.challenges.possible),
    missed,
  ]);
  await page.getByRole('button', { name: startingWith(en.challenges.watch(ANY_TEXT)) }).click();
  await expect(page.locator('.server.is-leader')).toBeVisible();
  await page.getByRole('button', { name: en.challenges.backToLogs }).click();
  await expect(page.locator('.judged')).toBeVisible();
  await page.goto('./#challenges');
  const score = page.getByRole('link', { name: en.challenges.titles['legal-logs'] }).locator('.contents__mark');
  await expect(score).toHaveText(`${en.challenges.score(0, 1)} · ${en.practice.lastWrong}`);
  await expect(score.locator('svg')).toHaveCount(0);
});
