/** Goes from the home page through the tours to the test and its review. Also covers the one-page summary. */

import type { Page } from '@playwright/test';
import { STEP_COUNTS } from '../src/content/step-counts';
import { TOURS } from '../src/content/tours/catalog.ts';
import {
  ANY,
  ANY_TEXT,
  captionOf,
  en,
  exactly,
  facts,
  frozenTextsOf,
  matching,
  startingWith,
  titleOf,
  turnOf,
} from '../src/testing/wording';
import { answersIn, guess } from './exercises.ts';
import { emulateReducedMotion, expect, test } from './helpers.ts';

/** Stores the progress of a reader who has finished this many tours. */
async function haveRead(page: Page, count: number): Promise<void> {
  const read = TOURS.slice(0, count);
  const places = Object.fromEntries(read.map(({ id }) => [id, { cue: 'end', step: STEP_COUNTS[id].steps }]));
  await page.goto('./#learn');
  await page.evaluate(
    (kept) => localStorage.setItem('raftarium.reading', kept),
    JSON.stringify({ last: read[count - 1].id, places }),
  );
  await page.reload();
}

test('the first page goes on, and the tours lead to a test and its mistakes', async ({ page }) => {
  await emulateReducedMotion(page);
  await haveRead(page, 2);
  await page.goto('./#home');
  await page.getByRole('link', { name: en.progress.next.goOn(titleOf('tour-3/no-answer')), exact: true }).click();
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '1');

  await page.goto('./#story=partition&cue=down');
  await page.getByRole('button', { name: frozenTextsOf('partition/down').options[0] }).click();
  await expect(page.getByText(en.stepQuestion.right)).toBeVisible();
  await page.goto('./#story=tour-3&cue=swap-closing');
  await page.getByRole('button', { name: en.tour.test, exact: true }).click();
  const heading = page.getByRole('heading', { level: 1 });
  for (let question = 1; question <= 10; question++) {
    await expect(heading).toHaveText(en.worksheet.quiz.step(question, 10));
    await expect(heading).toBeFocused();
    await guess(page);
    await page.getByRole('button', { name: matching(en.worksheet.quiz.next, en.worksheet.quiz.end) }).click();
  }
  await expect(heading).toHaveText(exactly(en.worksheet.quiz.result(ANY, 10)));
  await expect(page.getByRole('heading', { level: 2 })).toHaveCount(5);

  await page
    .getByRole('link', { name: en.progress.result.teaches(titleOf('tour/kept')) })
    .first()
    .click();
  await expect(page.locator('#narration')).toContainText(captionOf('tour/available'));
  const lookup = page.url();
  await page.getByRole('link', { name: en.tour.backToQuiz }).click();
  await expect(heading).toHaveText(exactly(en.worksheet.quiz.result(ANY, 10)));
  // Without a page to return to, the step leads on to where the reader left off.
  await page.goto('about:blank');
  await page.goto(lookup);
  await page.getByRole('link', { name: en.progress.next.goOn(titleOf('tour-3/no-answer')) }).click();
  await expect(page).toHaveURL(/#story=tour-3&cue=no-answer$/);
});

test('on a phone, a quiz has its answers in sight, and the logs are there in words', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('./#quiz=short-log.99');
  await expect(answersIn(page).last()).toBeInViewport({ ratio: 1 });
  const description = page.getByRole('region', { name: en.app.regions.describe });
  await expect(description.getByRole('row', { name: 'S2' })).toContainText(en.challenges.values[1]);
  await expect(description).toContainText(matching(en.challenges.timeLeft(ANY)));
});

test('on a small phone, an exercise opens with its answers in sight', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  for (const address of ['figure-8&v=1', 'twice&v=2', 'stale-read&v=1', 'snapshot-gap&v=1', 'joint-majority&v=1']) {
    await page.goto(`./#challenge=${address}`);
    await expect(page).toHaveURL(new RegExp(address));
    await expect(answersIn(page).last(), address).toBeInViewport({ ratio: 1 });
    await page.goto('about:blank');
  }
});

test('an exercise says which rule is off, and its older address still opens', async ({ page }) => {
  await page.goto('./#challenge=twice&v=2');
  await expect(page.locator('.tour__off')).toContainText(en.ruleNames.noDedup);
  await page.goto('./#challenge=stale-read&v=1&tour=tour-3');
  await expect(page.locator('.tour__off')).toContainText(en.ruleNames.readLocal);
});

test('at 200 % zoom, a prediction leaves the servers in sight', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  await page.goto('./#story=earlier-terms&cue=c-copy');
  await page
    .getByRole('button', { name: en.earlierTermsChapter.steps['c-copy'].predict.options[0] })
    .click({ trial: true });
  for (const server of await page.locator('[data-server]').all()) await server.click({ trial: true });
});

test('on a phone, a question is in sight, and can be skipped', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('./#story=earlier-terms&cue=d-crash');
  await expect(
    page.getByRole('button', { name: en.earlierTermsChapter.steps['d-crash'].predict.options[0] }),
  ).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: en.tour.skip, exact: true }).click();
  await expect(page.locator('.step-question')).toHaveCount(0);
});

test('a citation leads to its line, which plays with and without its rule; rules, pseudocode, and glossary print on a page each', async ({
  page,
}) => {
  await page.goto('./#story=leader-election&cue=disk');
  await page.getByRole('link', { name: matching(en.formatPaperCitation('Figure 2')) }).click();
  await expect(page.getByRole('button', { name: startingWith(en.summary.lines['on-disk'].name) })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await page.getByRole('button', { name: startingWith(en.summary.lines['one-vote'].name) }).click();
  const said = page.locator('.summary__figure .figure__caption');
  await expect(said).toHaveText(en.summary.figures['one-vote'][0]);
  await page.getByRole('button', { name: en.summary.whatIfNot }).click();
  await expect(said).toContainText(en.summary.without.voteTwice);
  await expect(page.getByRole('link', { name: en.summary.inTour })).toHaveAttribute(
    'href',
    '#story=tour&cue=votes&from=lookup',
  );
  for (const format of ['A4', 'Letter'])
    expect((await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(3);
});

test('a line leads to the bug that a library had, where the reader decides for a server', async ({ page }) => {
  await page.goto('./#summary=one-vote');
  await page.locator('.summary__bug').getByRole('link').click();
  await expect(
    page.getByText(en.faq.hadBug(facts({ project: 'Camunda (Zeebe)', year: 2020, isFixed: true }))),
  ).toBeVisible();
  await page.getByRole('button', { name: turnOf('bugs/vote-cleared-rule').wrong }).click();
  await expect(page.locator('.tour__sentence')).toContainText(turnOf('bugs/vote-cleared-rule').harm);
  await page.getByRole('button', { name: en.faq.withBug }).first().click();
  await expect(page.locator('.tour__off')).toContainText(matching(en.stage.rulesOff([ANY_TEXT])));
  await page.getByRole('button', { name: en.faq.takeOver }).click();
  await expect(page).toHaveURL(/#run=/);
});

test('only somebody who has a lecture is offered to add to it', async ({ page }) => {
  const add = page.getByRole('menuitem', { name: en.pages.story.addToLecture });
  await page.goto('./#challenge=near-tie&v=1');
  await page.getByRole('button', { name: en.app.few.more }).click();
  await expect(page.getByRole('menu')).toBeVisible();
  await expect(add).toHaveCount(0);
  await page.goto('./#teach');
  await page.getByRole('button', { name: en.lectureEditor.new }).click();
  await expect(page).toHaveURL(/#teach=/);
  await page.goto('./#challenge=near-tie&v=1');
  await page.getByRole('button', { name: en.app.few.more }).click();
  await expect(add).toBeVisible();
});
