/** From the first page through the tours to a test and its mistakes; Raft on one page. */

import type { Page } from '@playwright/test';
import { STEP_COUNTS } from '../src/content/step-counts';
import { TOURS } from '../src/content/tours/catalogue.ts';
import { answersIn, guess } from './exercises.ts';
import { emulateReducedMotion, expect, linkTo, quietRun, test } from './helpers.ts';

/** As if the reader had finished this many tours. */
async function haveRead(page: Page, count: number): Promise<void> {
  const read = TOURS.slice(0, count);
  const places = Object.fromEntries(read.map(({ id }) => [id, { cue: 'end', step: STEP_COUNTS[id].steps }]));
  await page.goto('./#learn');
  await page.evaluate(
    (kept) => localStorage.setItem('raftarium.reading', kept),
    JSON.stringify({ last: read[count - 1].id, places }),
  );
}

test('the first page goes on, and the tours lead to a test and its mistakes', async ({ page }) => {
  await emulateReducedMotion(page);
  await haveRead(page, 2);
  await page.goto('./#home');
  await page.getByRole('link', { name: 'Continue: Client retries', exact: true }).click();
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '1');

  await page.goto('./#story=partition&cue=down');
  await page.getByRole('button', { name: 'It is deleted' }).click();
  await expect(page.getByText('You were right.')).toBeVisible();
  await page.goto('./#story=tour-3&cue=swap-closing');
  await page.getByRole('link', { name: 'Skip to “Raft on one page”' }).click();
  await page.getByRole('link', { name: 'Test yourself', exact: true }).click();
  const heading = page.getByRole('heading', { level: 1 });
  for (let question = 1; question <= 10; question++) {
    await expect(heading).toHaveText(`Question ${question} of 10`);
    await expect(heading).toBeFocused();
    await guess(page);
    await page.getByRole('button', { name: /Next question|See your score/ }).click();
  }
  await expect(heading).toHaveText(/^\d of 10 correct$/);
  await expect(page.getByRole('heading', { level: 2 })).toHaveCount(5);

  await page.getByRole('link', { name: 'See why: What Raft guarantees' }).first().click();
  await expect(page.locator('#narration')).toContainText('as long as a majority can communicate');
  await page.getByRole('link', { name: 'Continue: Client retries' }).click();
  await expect(page).toHaveURL(/#story=tour-3&cue=no-answer$/);
});

test('on a phone, a quiz has its answers in sight, and the logs are there in words', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('./#quiz=short-log.99');
  await expect(answersIn(page).last()).toBeInViewport({ ratio: 1 });
  await expect(page.getByText(/^Log of S2: .*Entry 3, term 1: milk\. S2: \d+ ms left$/)).toBeAttached();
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
  await expect(page.locator('.tour__off')).toContainText('Retried commands run only once');
  await page.goto('./#challenge=stale-read&v=1&tour=tour-3');
  await expect(page.locator('.tour__off')).toContainText('Leaders check before they answer');
});

test('at 200 % zoom, a prediction leaves the servers in sight', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  await page.goto('./#story=earlier-terms&cue=c-copy');
  await page.getByRole('button', { name: 'Yes' }).click({ trial: true });
  for (const server of await page.locator('[data-server]').all()) await server.click({ trial: true });
});

test('on a phone, a question is in sight, and can be skipped', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('./#story=earlier-terms&cue=d-crash');
  await expect(page.getByRole('button', { name: 'Yes' })).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Skip', exact: true }).click();
  await expect(page.locator('.step-question')).toHaveCount(0);
});

test('a citation leads to its line, which plays with and without its rule; rules and glossary print on the two sides of a sheet', async ({
  page,
}) => {
  await page.goto('./#story=leader-election&cue=disk');
  await page.getByRole('link', { name: /Raft paper, Figure 2/ }).click();
  await expect(page.getByRole('button', { name: /^Persist first/ })).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('button', { name: /^One vote per term/ }).click();
  const said = page.locator('.summary__figure figcaption [aria-live]');
  await expect(said).toHaveText('S2 votes for S1 in term 1.');
  await page.getByRole('button', { name: 'Without the rule' }).click();
  await expect(said).toContainText('Term 1 has two leaders.');
  await expect(page.getByRole('link', { name: 'See it in the tour' })).toHaveAttribute('href', '#story=tour&cue=votes');
  for (const format of ['A4', 'Letter'])
    expect((await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);
});

test('a line leads to the bug that a library had, where the reader decides for a server', async ({ page }) => {
  await page.goto('./#summary=one-vote');
  await page.locator('.summary__bug').getByRole('link').click();
  await expect(page.getByText('Camunda (Zeebe) had this bug in 2020 and fixed it.')).toBeVisible();
  await page.getByRole('button', { name: 'Yes' }).click();
  await expect(page.locator('.tour__sentence')).toContainText('term 1 has two leaders.');
  await page.getByRole('button', { name: 'With the bug' }).first().click();
  await expect(page.locator('.tour__off')).toContainText('Not Raft');
  await page.getByRole('button', { name: 'Take over this cluster' }).click();
  await expect(page).toHaveURL(/#run=/);
});

test('beside the cluster, the rule that has just fired is lit', async ({ page }) => {
  const run = { ...quietRun(), actions: [{ at: 1000, action: { type: 'expireTimer', server: 2 } } as const] };
  await page.goto(`./${linkTo(run, 2)}`);
  await page.getByRole('button', { name: 'Why?' }).click();
  await page.getByRole('link', { name: /Raft paper, Figure 2/ }).click();
  await expect(page.locator('.summary-part [aria-current]')).toContainText('Start an election');
  await expect(page).toHaveURL(/#run=/);
});

test('only somebody who has a lecture is offered to add to it', async ({ page }) => {
  const add = page.getByRole('menuitem', { name: 'Add to a lecture' });
  await page.goto('./#challenge=near-tie&v=1');
  await page.getByRole('button', { name: 'More' }).click();
  await expect(page.getByRole('menu')).toBeVisible();
  await expect(add).toHaveCount(0);
  await page.goto('./#teach');
  await page.getByRole('button', { name: 'New lecture' }).click();
  await expect(page).toHaveURL(/#teach=/);
  await page.goto('./#challenge=near-tie&v=1');
  await page.getByRole('button', { name: 'More' }).click();
  await expect(add).toBeVisible();
});
