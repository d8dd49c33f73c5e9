/** Answers are graded once, and they survive a reload, Back, and a language switch. */
import type { Page } from '@playwright/test';
import { ANY_TEXT, en, matching, startingWith, talkButtons, titleOf, turnOf, zh } from '../src/testing/wording';
import { answersIn, guess, posed } from './exercises.ts';
import { emulateReducedMotion, expect, test } from './helpers.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });
const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const next = (page: Page) => page.locator('#root .controls__next').last();
const toChinese = (page: Page) => page.locator('button[lang^="zh"]').click();
const attemptsAt = (page: Page, key: string) =>
  page.evaluate((exercise) => JSON.parse(localStorage['raftarium.practice']).attempts[exercise], key);

async function answer(page: Page, id: string, variant: number, isRight: boolean): Promise<void> {
  for (const part of (await posed(id, variant)).parts)
    await answersIn(page)
      .nth((part.answer[0] + Number(!isRight)) % part.choices.length)
      .dblclick();
}

test('an answer counts even if the page is reloaded while its outcome plays', async ({ page }) => {
  await page.goto('./#quiz=core');
  await answer(page, 'four-or-five', 99, true);
  await page.reload();
  await expect(page.getByText(en.challenges.right)).toBeVisible();
  expect(await attemptsAt(page, 'challenge/four-or-five')).toMatchObject({ count: 1 });

  await page.goto('./#story=tour&cue=lacks');
  const { right, wrong } = turnOf('tour/lacks');
  await button(page, right).click();
  await page.reload();
  await expect(page.getByText(en.stepQuestion.right)).toBeVisible();
  await button(page, en.pages.story.back).click();
  await button(page, wrong).click();
  await toChinese(page);
  await expect(button(page, zh.tour.showAnswer)).toBeVisible();
  expect(await attemptsAt(page, 'turn/tour/lacks')).toMatchObject({ count: 1, result: 'right' });
});

test.describe('with reduced motion', () => {
  test.beforeEach(({ page }) => emulateReducedMotion(page));

  test('a quiz scores its own answers, and the course resumes a second try', async ({ page }) => {
    await page.goto('./#challenge=long-log');
    await answer(page, 'long-log', 1, false);
    await page.goto('./#quiz=four-or-five.1,long-log.1');
    for (const id of ['four-or-five', 'long-log']) {
      await answer(page, id, 1, true);
      await next(page).dblclick();
    }
    await page.reload();
    await expect(heading(page)).toHaveText(en.worksheet.quiz.result(2, 2));
    const otherTab = await page.context().newPage();
    await otherTab.goto(page.url());
    await expect(heading(otherTab)).toHaveText(en.worksheet.quiz.result(2, 2));
    await otherTab.close();
    await link(page, en.worksheet.quiz.again).click();
    await guess(page);
    await page.goto('./#learn');
    await link(page, en.progress.next.finishTest(2)).click();
    await expect(heading(page)).toHaveText(en.worksheet.quiz.step(2, 2));
  });

  test('looking up a missed question doesn’t move the reader’s place', async ({ page }) => {
    await page.goto('./#story=tour&cue=log');
    await next(page).click();
    const place = page.url();
    await page.goto('./#quiz=four-or-five.1');
    await answer(page, 'four-or-five', 1, false);
    await next(page).click();
    await link(page, startingWith(en.progress.result.teaches(ANY_TEXT))).click();
    await page.getByRole('slider').press('ArrowRight');
    await page.getByRole('slider').press('End');
    await page.goto('./#learn');
    await link(page, startingWith(en.progress.next.goOn(ANY_TEXT))).click();
    await expect(page).toHaveURL(place);
  });

  test('a practice round keeps its answers, moves, and mistakes', async ({ page }) => {
    await page.goto('./#explain=tour/raft');
    await page.getByRole('textbox').fill('Earlier');
    await page.goto('./#practise=written/tour/raft,turn/tour-2/turn-vote,puzzle/two-votes');
    await expect(page.getByRole('textbox')).toHaveValue('');
    await page.getByRole('textbox').fill('From memory');
    await page.reload();
    await expect(page.getByRole('textbox')).toHaveValue('From memory');
    await button(page, en.progress.explain.compare).dblclick();
    await button(page, en.pages.story.next).dblclick();
    await button(page, en.progress.yesAndNo[0]).dblclick();
    await toChinese(page);
    await expect(button(page, en.pages.story.next)).toBeHidden();
    await expect(page.locator('.step-question .is-right')).toHaveAttribute('aria-pressed', 'true');
    expect(await attemptsAt(page, 'turn/tour-2/turn-vote')).toMatchObject({ count: 1 });
    await next(page).click();
    await page.locator('button[lang="en"]').click();
    // Practice renames the servers.
    for (const { source } of talkButtons(1, 2))
      await button(page, new RegExp(source.replaceAll('S1', 'B').replaceAll('S2', 'C')))
        .first()
        .press('Enter');
    await toChinese(page);
    await expect(button(page, zh.board.undo)).toBeEnabled();
    await page.locator('button[lang="en"]').click();
    await button(page, en.progress.practice.notToday).click();
    await link(page, titleOf('tour/raft')).click();
    await expect(page.getByRole('slider')).toBeVisible();
    await page.goBack();
    await expect(page.getByText(en.progress.practice.readAgain)).toBeVisible();
    await page.goto('./#explain=tour/raft');
    await expect(page.getByRole('textbox')).toHaveValue('Earlier');
  });

  test('a reload doesn’t forget that a hint revealed the move', async ({ page }) => {
    await page.goto('./#puzzle=two-votes&moves=12');
    await expect(async () => {
      await button(page, matching(en.board.hint, en.board.nextHint)).click();
      await expect(page.getByText(/S\d.*S\d/).and(page.locator('.board__hint'))).toBeVisible({ timeout: 1000 });
    }).toPass();
    await page.reload();
    for (const name of talkButtons(3, 2)) await button(page, name).first().press('Enter');
    expect(await attemptsAt(page, 'puzzle/two-votes')).toMatchObject({ result: 'skipped' });
  });

  test('a reload stays on the level that the reader just passed', async ({ page }) => {
    await page.goto('./#server');
    await answersIn(page).first().click();
    await expect(next(page)).toHaveText(en.pages.nextExercise);
    await page.reload();
    await expect(next(page)).toHaveText(en.pages.nextExercise);
  });

  test('an exercise leads back to a chapter that was opened from a quiz', async ({ page }) => {
    await page.goto('./#story=two-phase-commit&from=quiz');
    await next(page).press('End');
    await button(page, en.tour.explore).click();
    await page
      .getByRole('menuitem', { name: startingWith(en.tour.predict(ANY_TEXT)) })
      .first()
      .click();
    await guess(page);
    await next(page).click();
    await expect(page).toHaveURL(/#story=two-phase-commit&cue=/);
  });

  test('a level keeps its answers', async ({ page }) => {
    await page.goto('./#server=second-candidate');
    await answersIn(page).first().dblclick();
    await page.reload();
    await expect(page.locator('.exercise-mark:not(.is-wrong)')).toBeVisible();
  });
});

test('an answer in the FAQ and giving up on a puzzle survive a reload', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./#question=bug-vote-cleared');
  const { wrong, harm } = turnOf('bugs/vote-cleared-rule');
  await page.getByRole('button', { name: wrong }).click();
  await page.reload();
  await expect(page.locator('.tour__sentence')).toContainText(harm);

  await page.goto('./#puzzle=raft');
  await button(page, en.board.unwinnable.giveUp).click();
  await page.reload();
  await button(page, en.board.unwinnable.keepTrying).click();
  await expect(button(page, en.board.unwinnable.giveUp)).toBeVisible();
});

test('a worksheet keeps its order when a variant changes, and always has a sheet to print', async ({ page }) => {
  await page.goto('./#sheet=healing.1,first-candidate.1');
  await page.locator('.sheets__item select').first().selectOption('3');
  await expect(page).toHaveURL(/#sheet=healing\.1,first-candidate\.3$/);
  await page.goto('./#sheet=none&show=b&lecture=45-minutes');
  await expect(page.getByRole('checkbox', { name: en.worksheet.sheets.a })).toBeChecked();
});
