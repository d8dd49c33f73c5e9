/** Follows a student who practices on a phone over several days and starts out believing that the longer log wins. */
import type { Page } from '@playwright/test';
import { TOUR_OUTLINE } from '../src/content/tour-outline.ts';
import { chapterTitles } from '../src/i18n/en/stories/contents.ts';
import {
  ANY,
  ANY_TEXT,
  en,
  exactly,
  facts,
  lineOf,
  matching,
  startingWith,
  titleOf,
  turnOf,
} from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { chooseFromMenu, emulateReducedMotion, expect, test } from './helpers.ts';

const YES = exactly(en.progress.yesAndNo[0], turnOf('tour-2/turn-vote').right);
const NO = exactly(en.progress.yesAndNo[1], turnOf('tour-2/turn-vote').wrong);

test.use({ viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true });

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });

interface LastEntry {
  readonly index: number;
  readonly term: number;
}

/** Whether a voter grants its vote. */
type Belief = (candidate: LastEntry, own: LastEntry) => boolean;

const longerLogWins: Belief = (candidate, own) => candidate.index >= own.index;
const laterTermWins: Belief = (candidate, own) =>
  candidate.term === own.term ? candidate.index >= own.index : candidate.term > own.term;

/** Reads both logs from the picture's description and votes by `belief`. Picks "Show answer" after a wrong vote. */
async function vote(page: Page, belief: Belief): Promise<{ request: string; isRight: boolean }> {
  await expect(button(page, YES)).toBeInViewport({ ratio: 1 });
  const you = matching(en.decisionCard.veil.note(1).replace('S1', ANY_TEXT)).exec(
    (await page.locator('.stage-svg').textContent()) ?? '',
  )?.[1];
  const toYou = en.stage
    .describeMessage(facts({ kind: 'vote', message: facts({ from: 1, to: 2 }) }))
    .replace('S1', ANY_TEXT)
    .replace('S2', `${you}`);
  const request = await page.getByText(startingWith(toYou)).innerText();
  const numbers = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  const [{ index, term }] = numbers
    .flatMap((index) => numbers.map((term) => ({ index, term })))
    .filter((last) => matching(en.decisionCard.endsAt(last)).test(request));
  const row = page.getByRole('row').filter({ has: page.getByRole('rowheader', { name: you, exact: true }) });
  const terms = [...(await row.innerText()).matchAll(new RegExp(matching(en.stage.chip(ANY)), 'g'))].map(
    ([, own]) => own,
  );
  const grants = belief({ index, term }, { index: terms.length, term: Number(terms.at(-1)) });
  // Taps this fast would count as double taps.
  await button(page, grants ? YES : NO).click();
  await expect(button(page, en.tour.showAnswer).or(page.getByText(en.stepQuestion.right))).toBeVisible();
  const isRight = await page.getByText(en.stepQuestion.right).isVisible();
  if (!isRight) await button(page, en.tour.showAnswer).click();
  return { request, isRight };
}

async function beginDay(page: Page, day: number, address: string): Promise<void> {
  await page.goto('about:blank');
  await page.clock.setFixedTime(new Date(2027, 0, 10 + day, 19));
  await page.goto(`./${address}`);
}

/** Answers the voting questions in one practice round and skips the other exercises. */
async function practise(page: Page, belief: Belief) {
  await link(page, en.progress.practice.offer).tap();
  const votes = [];
  const end = page.locator('.practice-end');
  for (let place = 1; ; place++) {
    await expect(
      link(page, startingWith(`${en.progress.practice.title} / ${en.progress.practice.place(place, ANY)}`)).or(end),
    ).toBeVisible();
    if (await end.isVisible()) return votes;
    if (await button(page, en.progress.practice.notToday).isVisible()) {
      await button(page, en.progress.practice.notToday).click();
    } else {
      votes.push(await vote(page, belief));
      await button(page, en.pages.story.next).click();
    }
  }
}

const missesIn = (votes: readonly { isRight: boolean }[]) => votes.filter(({ isRight }) => !isRight).length;

test('a misconception is caught and retested with new cases until the student gets it right', async ({ page }) => {
  await emulateReducedMotion(page);
  const { steps = [], turns = [] } = TOUR_OUTLINE.find(({ key }) => key === 'tour-2/longest') ?? {};
  await beginDay(page, 1, '#story=tour-2&cue=longest');
  const first = [];
  for (const step of steps.slice(0, -1)) {
    await expect(page).toHaveURL(new RegExp(`cue=${step}$`));
    if (turns.includes(step)) first.push(await vote(page, longerLogWins));
    else await page.locator('.controls__next').click();
  }
  await expect(page).toHaveURL(new RegExp(`cue=${steps.at(-1)}$`));
  expect(missesIn(first)).toBeGreaterThan(0);

  await beginDay(page, 2, '#learn');
  await expect(link(page, en.progress.next.goOn(titleOf('tour-2/on-majority')))).toBeInViewport();
  const second = await practise(page, longerLogWins);
  expect(missesIn(second)).toBe(missesIn(first));
  await expect(page.getByRole('heading', { name: en.progress.practice.roundOver })).toBeVisible();
  await expect(link(page, titleOf('tour-2/longest'))).toHaveAttribute('href', '#story=tour-2&cue=longest&from=lookup');
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.goto('./#learn');
  await expect(page.getByRole('heading', { name: en.progress.course.title })).toBeVisible();
  await expect(link(page, en.progress.practice.offer)).toHaveCount(0);

  await beginDay(page, 3, '#learn');
  const third = await practise(page, laterTermWins);
  await beginDay(page, 4, '#learn');
  const fourth = await practise(page, laterTermWins);
  expect([third[0].isRight, fourth[0].isRight]).toEqual([true, true]);
  expect(fourth[0].request).not.toBe(third[0].request);
  // Only the puzzle that the student keeps skipping is left.
  await beginDay(page, 5, '#learn');
  expect(await practise(page, laterTermWins)).toEqual([]);
});

test('a student writes an explanation, grades it, and moves it to another device', async ({ page }) => {
  await page.goto(`./#story=tour&cue=${TOUR_OUTLINE.find(({ key }) => key === 'tour/kept')?.steps.at(-2)}`);
  await page.locator('#root .controls__next').tap();
  await expect(page).toHaveURL(/cue=end$/);
  await chooseFromMenu(page, en.tour.explore, en.tour.explainIt, titleOf('tour/server'));
  const field = page.getByRole('textbox', { name: lineOf('tour/server', 'exercise') });
  await field.fill('A <b>crashed</b> server misses writes.');
  await expect(page.getByRole('checkbox')).toHaveCount(0);
  await page.reload();
  await expect(field).toHaveValue('A <b>crashed</b> server misses writes.');
  await button(page, en.progress.explain.compare).tap();
  await page.getByRole('checkbox', { name: lineOf('tour/server', 'marking') }).check();
  expect(await accessibilityViolations(page)).toEqual([]);
  await button(page, en.progress.next.backTo(titleOf('tour/kept'))).tap();
  await expect(page).toHaveURL(/#story=tour&cue=end$/);

  await page.goto('./#learn');
  const download = page.waitForEvent('download');
  await button(page, en.progress.file.save).tap();
  const file = await (await download).path();
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(link(page, en.progress.next.begin)).toBeVisible();
  await page.locator('input[type="file"]').setInputFiles(file);
  await expect(link(page, en.progress.next.goOn(titleOf('tour-2/entries')))).toBeVisible();
  await page.goto('./#explain=tour/server');
  await expect(page.getByText('A <b>crashed</b> server misses writes.')).toBeVisible();
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(1);
});

test('a backup from the Teach page brings back a lecture and a scenario, and lists both', async ({ page }) => {
  await page.goto('./#teach');
  await button(page, en.lectureEditor.new).tap();
  await page.evaluate(() => localStorage.setItem('raftarium.example.1', '# Three servers\nservers 3'));
  await page.goto('./#teach');
  const download = page.waitForEvent('download');
  await button(page, en.progress.file.save).tap();
  const file = await (await download).path();
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  const rows = page.getByRole('list', { name: en.lectureEditor.list }).getByRole('listitem');
  const chooser = page.waitForEvent('filechooser');
  await button(page, en.progress.file.open).tap();
  await expect(rows).toHaveCount(0);
  await (await chooser).setFiles(file);
  await expect(page.getByText(en.progress.file.opened)).toBeVisible();
  await expect(rows).toContainText([en.lectureEditor.unnamed(1)]);
  await page.goto('./#scenarios');
  await expect(page.locator('.scenario-card')).toContainText(['Three servers']);
});

test('Practice offers the test at first, and then every mistake, however many rounds that takes', async ({ page }) => {
  const main = page.locator('main .button--primary');
  await page.goto('./#practice');
  await expect(main).toHaveText(en.progress.course.test);
  const missed = ['short-log', 'long-log', 'healing', 'twice', 'figure-8', 'safe-read'];
  const answers = Object.fromEntries(missed.map((id) => [`${id}.1`, { right: false, confidence: 'fair', times: 1 }]));
  await page.evaluate(
    (text) => localStorage.setItem('raftarium.challenges', text),
    JSON.stringify({ version: 1, answers }),
  );
  await page.reload();
  await link(page, en.practice.mistakes(6)).tap();
  for (const place of [1, 2, 3, 4, 5]) {
    await expect(page.locator('.reader__place')).toContainText(en.progress.practice.place(place, 5));
    await button(page, en.progress.practice.notToday).click();
  }
  await button(page, en.progress.practice.goOn).click();
  await expect(page.locator('.reader__place')).toContainText(en.progress.practice.place(6, 6));
  await button(page, en.progress.practice.notToday).click();
  await expect(page.getByRole('heading', { name: en.progress.practice.over })).toBeVisible();
  await page.locator('.reader__place').tap();
  await expect(main).toHaveText(en.practice.mistakes(6));
});

test('every exercise that is opened from a rule leads back to it, even after a reload', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./#practice&rule=own-term');
  const rule = startingWith(en.practice.groups['own-term']?.[0] ?? '');
  for (const kind of ['challenge', 'server', 'puzzle', 'write']) {
    await page.locator(`.practice__exercise[href^="#${kind}="]`).first().tap();
    await expect(page.locator('.reader__place')).toHaveAccessibleName(rule);
    await page.reload();
    await link(page, rule).tap();
    await expect(page).toHaveURL(/#practice&rule=own-term$/);
  }
  await page.locator('.practice__exercise').first().tap();
  await page.getByRole('slider').press('End');
  await button(page, en.pages.nextExercise).tap();
  await expect(page).toHaveURL(/#challenge=.*&from=rule-own-term$/);
});

test('a rule’s part of the course leads back to the rule', async ({ page }) => {
  await page.goto('./#practice&rule=own-term');
  await page.locator('.practice__rule a[href^="#story="]').tap();
  await expect(page.locator('[data-server]').first()).toBeVisible();
  await page.reload();
  await link(page, en.pages.backToList).tap();
  await expect(page).toHaveURL(/#practice&rule=own-term$/);
  await page.goto('./#story=tour-2&cue=on-majority-closing&from=rule-own-term');
  await expect(button(page, en.pages.backToList)).toBeVisible();
  await expect(link(page, en.pages.backToList)).toBeHidden();
  await button(page, en.pages.backToList).tap();
  await expect(page).toHaveURL(/#practice&rule=own-term$/);
});

test('a rule’s quick questions are checked off once every answer is right', async ({ page }) => {
  await page.goto('./#practice&rule=later-leaders');
  const questions = link(page, startingWith(en.practice.questions));
  for (const result of ['wrong', 'right']) {
    const attempts = { 'written/tour-2/completeness': { count: 1, at: 1, result, rights: 0, due: 1 } };
    await page.evaluate(
      (record) => localStorage.setItem('raftarium.practice', record),
      JSON.stringify({ version: 1, attempts }),
    );
    await page.reload();
    await expect(questions.locator('svg')).toHaveCount(result === 'right' ? 1 : 0);
  }
  await expect(questions).toContainText(en.progress.done);
});

test('a rule’s page shows the mistakes that its card mentions', async ({ page }) => {
  await page.goto('./#practice');
  const missed = { count: 2, at: 1, result: 'wrong', rights: 0, due: 1, wasRight: true };
  const attempts = { 'written/tour-2/completeness': missed, 'challenge/safe-to-apply': missed };
  await page.evaluate(
    (record) => localStorage.setItem('raftarium.practice', record),
    JSON.stringify({ version: 1, attempts }),
  );
  await page.reload();
  await page.getByRole('link').filter({ hasText: en.practice.missed }).tap();
  const questions = link(page, startingWith(en.practice.questions));
  await expect(questions).toContainText(en.practice.missed);
  await expect(questions.locator('svg')).toHaveCount(0);
  await expect(page.locator('[href^="#challenge=safe-to-apply"]')).toContainText(en.practice.lastWrong);
});

test('the text in every rule’s card is large enough for a phone', async ({ page }) => {
  await page.goto('./#practice');
  await expect(page.locator('.thumbnail')).toHaveCount(16);
  for (const picture of await page.locator('.thumbnail').all()) {
    await picture.scrollIntoViewIfNeeded();
    await expect(picture.locator('text').first()).toBeVisible();
    const sizes = await picture
      .locator('text')
      .evaluateAll((texts: SVGTextElement[]) =>
        texts.map((text) => Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0)),
      );
    expect(Math.min(...sizes)).toBeGreaterThan(7);
  }
});

test('a part that’s worth reading again leads back to the end of the round', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./#practice=written/tour-2/longest');
  await expect(page.getByRole('textbox')).toBeVisible();
  await page.evaluate(() => {
    const round = { queue: ['written/tour-2/longest'], results: ['wrong'], place: 1, isNamed: true };
    const name = '#practice=written/tour-2/longest';
    const saved = { name, visits: [history.state.entry], changedAt: Date.now(), values: { round, isFinished: true } };
    sessionStorage.setItem('raftarium.sittings', JSON.stringify([saved]));
  });
  await page.reload();
  await link(page, titleOf('tour-2/longest')).tap();
  await expect(link(page, en.tour.backTo(en.pages.practice))).toBeInViewport();
  await page.reload();
  await link(page, en.tour.backTo(en.pages.practice)).tap();
  await expect(page.locator('.practice-end')).toContainText(en.progress.practice.readAgain);
});

test('typing in a code exercise keeps its rule in the address', async ({ page }) => {
  await page.goto('./#write=commitEntries&from=rule-own-term');
  await page.locator('.cm-content').pressSequentially('// mine');
  await page.reload();
  await expect(page.locator('.cm-content')).toContainText('// mine');
  await expect(page).toHaveURL(/#write=commitEntries&from=rule-own-term$/);
});

test('Reference says what a chapter covers, and the data center figure says what to try', async ({ page }) => {
  await page.goto('./#reference');
  await expect(page.locator('main a[href="#story=earlier-terms"]')).toContainText(chapterTitles['earlier-terms'].about);
  await page.goto('./book.html#sites');
  await expect(page.locator('#sites ~ figure figcaption').first()).toBeVisible();
});

test('Learn checks off a finished chapter about running a cluster', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./#story=slow-disks');
  await page.getByRole('slider').press('End');
  // Jumping ahead doesn't count as reading, so step to the end once.
  await expect(page).toHaveURL(/cue=quick/);
  await page.getByRole('slider').press('ArrowLeft');
  await expect(page).not.toHaveURL(/cue=quick/);
  await page.getByRole('slider').press('ArrowRight');
  await expect(page).toHaveURL(/cue=quick/);
  await page.goto('./#learn');
  await expect(page.locator('a[href="#story=slow-disks"] h3')).toContainText(en.progress.course.read);
  await expect(page.locator('.contents__chapter svg')).toHaveCount(1);
});
