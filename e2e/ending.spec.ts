/** The end of the course on a small phone: the test, its review, and practice on a later day. */
import { COURSE } from '../src/content/course.ts';
import { progressTexts as texts } from '../src/i18n/en/site/progress.ts';
import { ANY, ANY_TEXT, en, matching, startingWith } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { answersIn, guess } from './exercises.ts';
import { emulateReducedMotion, expect, test } from './helpers.ts';

test.use({ viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true });

test('the main button leads through the test and its mistakes to the end, and later to practice', async ({ page }) => {
  test.slow();
  const main = page.locator('#root .button--primary');
  const heading = page.getByRole('heading', { level: 1 });
  const follow = async (label: string | RegExp) => {
    await expect(main).toHaveText(label);
    await expect(main).toBeInViewport({ ratio: 1 });
    // Click instead of tapping, because the test is fast enough for two taps to count as a double tap, which this
    // button ignores.
    await main.click();
  };
  const today = new Date(2027, 0, 11, 19);
  await emulateReducedMotion(page);
  await page.clock.setFixedTime(today);
  await page.goto('./#reference');
  await page.evaluate(
    (read) => localStorage.setItem('raftarium.practice', JSON.stringify({ version: 1, read })),
    Object.fromEntries(COURSE.map(({ key }) => [key, today.getTime()])),
  );
  await page.goto('./#learn');
  await expect(page.getByRole('link', { name: en.progress.course.test })).toHaveCount(1);
  await follow(en.progress.course.test);
  for (let number = 1; number <= 10; number++) {
    await expect(heading).toHaveText(en.worksheet.quiz.step(number, 10));
    await expect(answersIn(page).last()).toBeInViewport({ ratio: 1 });
    await guess(page);
    await follow(matching(en.worksheet.quiz.next, en.worksheet.quiz.end));
  }
  await expect(heading).toHaveText(
    matching(...[0, 1, 2, 3, 4, 5, 6, 7].map((right) => en.worksheet.quiz.result(right, 10))),
  );
  const score = await heading.innerText();
  const missed = 10 - Number.parseInt(score, 10);

  await follow(texts.next.review);
  for (let number = 1; number <= missed; number++) {
    await expect(heading).toHaveText(texts.result.reviewing(number, missed));
    await guess(page);
    await expect(page.getByRole('link', { name: startingWith(en.progress.result.teaches(ANY_TEXT)) })).toBeInViewport();
    if (number === 1) {
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.getByRole('link', { name: texts.result.results }).tap();
      await expect(heading).toHaveText(score);
      await page.goto('./#learn');
      await page.reload();
      await follow(texts.next.review);
    } else {
      const answered = () =>
        page.evaluate(() => Object.keys(JSON.parse(localStorage['raftarium.challenges']).answers).length);
      const before = await answered();
      await follow(texts.result.newCase);
      await guess(page);
      await expect.poll(answered).toBe(before + 1);
      await follow(number < missed ? texts.result.nextMistake : texts.result.finish);
    }
  }
  await expect(heading).toHaveText(texts.ending.title);
  await follow(texts.next.puzzles);
  await expect(page).toHaveURL(/#practice&kind=puzzle$/);

  await page.clock.setFixedTime(new Date(2027, 0, 13, 19));
  await page.goto('./#home');
  await expect(main).toHaveText(texts.practice.offer);
  await page.goto('./#learn');
  await expect(page.getByText(texts.ending.title)).toBeVisible();
  await follow(texts.practice.offer);
  await expect(
    page.getByRole('link', {
      name: startingWith(`${en.progress.practice.title} / ${en.progress.practice.place(1, ANY)}`),
    }),
  ).toBeVisible();
});

test('questions that depend on terms label them as the course does', async ({ page }) => {
  for (const [question, term] of [
    ['figure-8.98', 5],
    ['safe-read.99', 2],
    ['wrong-next-index.99', 3],
  ]) {
    await page.goto(`./#quiz=${question}`);
    await expect(page.locator('.stage-svg')).toContainText(new RegExp(`term\\s${term}`));
    await expect(page.locator('.entry__tab')).toHaveCount(0);
    await page.goto('about:blank');
  }
});

test('a real bug asks its question on the first screen', async ({ page }) => {
  await page.goto('./#question=bug-vote-cleared');
  await expect(answersIn(page).last()).toBeInViewport({ ratio: 1 });
});

test('a real bug’s progress bar follows the arrow keys', async ({ page }) => {
  await page.goto('./#question=bug-vote-cleared');
  const bar = page.getByRole('slider', { name: en.pages.story.progress });
  for (const [key, step] of [
    ['Home', '1'],
    ['ArrowRight', '2'],
    ['ArrowLeft', '1'],
  ]) {
    await bar.press(key);
    await expect(bar).toHaveAttribute('aria-valuenow', step);
  }
});
