/** The tour, both for a reader who interacts with it and for one who only watches. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import {
  ANY_TEXT,
  captionOf,
  en,
  frozenTextsOf,
  lineOf,
  serverLabel,
  startingWith,
  titleOf,
  turnOf,
} from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { chooseFromMenu, emulateReducedMotion, expect, openPage, serverLocator, test } from './helpers.ts';

const sentence = (page: Page) => page.locator('.tour__sentence');

async function goOnTo(page: Page, stepId: string): Promise<void> {
  const progress = page.getByRole('slider', { name: en.pages.story.progress });
  const names = [...readFileSync('src/content/tours/tour.en.raft', 'utf8').matchAll(/^name (.+)/gm)];
  const goal = names.findIndex(([, name]) => name === stepId) + 1;
  for (let step = Number(await progress.getAttribute('aria-valuenow')); step < goal; step++) {
    await page.locator('.controls__next').click();
    await expect(progress).toHaveAttribute('aria-valuenow', String(step + 1));
  }
}

async function centerOf(page: Page, id: number) {
  const box = await page.locator(`[data-server="${id}"] .hit`).boundingBox();
  if (box === null) throw new Error(`S${id} is out of sight`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Draws a line from between two servers to between two others. */
async function drawBetween(page: Page, ...pairs: readonly (readonly [number, number])[]): Promise<void> {
  for (const [i, [one, other]] of pairs.entries()) {
    const [a, b] = [await centerOf(page, one), await centerOf(page, other)];
    await page.mouse.move((a.x + b.x) / 2, (a.y + b.y) / 2, { steps: 3 });
    await (i === 0 ? page.mouse.down() : page.mouse.up());
  }
}

/** Sends a word, crashes the leader, makes a prediction, and draws the partition. */
async function doTheTour(page: Page, except: string[] = []): Promise<void> {
  await goOnTo(page, 'word');
  expect(await accessibilityViolations(page, { except })).toEqual([]);
  await page.getByRole('textbox', { name: en.tour.word }).fill('owl');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toHaveText(captionOf('tour/remembers', 'owl'));
  await expect(page.locator('.server-value')).toHaveText(['owl']);
  await expect(page.locator('.controls__next')).toBeFocused();

  await goOnTo(page, 'what-if');
  // The previous scene has an S1 too. Wait for its client to disappear, which means that the scene has faded out.
  await expect(page.locator('.stage-svg').getByText(en.decisionCard.client)).toHaveCount(0);
  await expect(() => serverLocator(page, 1).click()).toPass();
  await expect(page.getByRole('img', { name: serverLabel(1, 'crashed') })).toBeVisible();
  await expect(page.locator('.controls__next')).toBeFocused();
  await goOnTo(page, 'lacks');
  await page.getByRole('button', { name: turnOf('tour/lacks').right, exact: true }).click();
  await expect(sentence(page)).toContainText(captionOf('tour/refused'));
  await expect(page.locator('.step-question .is-right')).toContainText(turnOf('tour/lacks').right);

  await goOnTo(page, 'five');
  await expect(page.locator('[data-server]')).toHaveCount(5);
  await drawBetween(page, [5, 1], [3, 4]);
  await expect(page.getByText(startingWith(en.tour.cutAgain([ANY_TEXT, ANY_TEXT])))).toBeVisible();
  await drawBetween(page, [1, 2], [3, 4]);
  await expect(sentence(page)).toContainText(captionOf('tour/apart'));

  await goOnTo(page, 'end');
  await expect(page.locator('[data-cell$=" 1"]')).toHaveText(Array(5).fill('owl'));
}

for (const width of [680, 358]) {
  test(`an embed of ${width} px is the whole tour, and can be taken over`, { tag: '@slow' }, async ({ page }) => {
    await emulateReducedMotion(page);
    await page.setViewportSize({ width, height: 580 });
    await page.goto('./embed.html#story=tour');
    await doTheTour(page, ['page-has-heading-one']);
    await page.getByRole('button', { name: en.pages.story.takeOver }).click();
    await expect(page.getByRole('button', { name: startingWith(en.move.crash(ANY_TEXT)) })).toBeVisible();
    await page.getByRole('button', { name: en.tour.backToStory }).click();
    await expect(sentence(page)).toContainText(captionOf('tour/end'));
  });
}

test('the reader does the tour, and takes over', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./');
  await page.getByRole('link', { name: en.tourTitle.title }).first().click();
  await expect(page).toHaveURL(/cue=server$/);
  await doTheTour(page);
  await page.getByRole('button', { name: en.pages.story.takeOver }).click();
  await expect(page).toHaveURL(/#run=.*&back=tour\.end$/);
  await expect(page.locator('[data-cell$=" 1"]')).toHaveText(Array(5).fill(/owl$/));
  await page.goBack();
  await page.getByRole('button', { name: en.tour.breakIt }).click();
  await expect(page).toHaveURL(/#puzzle=two-votes&from=tour-2\/entries$/);
});

test('it plays by itself, and opens as a text, which can be read @slow', async ({ page }) => {
  await openPage(page, '#story=tour&cue=followers');
  await chooseFromMenu(page, en.tour.more, en.tour.play);
  await expect(sentence(page)).toContainText(captionOf('tour/candidate'));
  await page.getByRole('button', { name: en.tour.more }).click();
  await page.getByRole('menuitem', { name: en.tour.makeItYours }).click();
  await expect(page.locator('.cm-activeLine')).toContainText(lineOf('tour/candidate', '>'));
  await chooseFromMenu(page, en.editor.actions.menu, en.editor.actions.read);
  await expect(sentence(page)).toContainText(lineOf('tour/server', 'opening'));
  await page.keyboard.press('ArrowRight');
  await expect(sentence(page)).toContainText(captionOf('tour/server'));
  await page.keyboard.press('End');
  await expect(page).toHaveURL(/#story=own&run=.*&cue=kept-closing$/);
});

test('a missed turn is played, corrected, followed by another case, and offered again @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#story=tour-2&cue=turn-vote');
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await expect(page.getByRole('img', { name: `S1, ${en.decisionCard.veil.unknown}` })).toBeVisible();
  await press(turnOf('tour-2/turn-vote').wrong);
  await expect(sentence(page)).toContainText(turnOf('tour-2/turn-vote').harm);
  await press(en.tour.showAnswer);
  await expect(
    page.getByRole('button', { name: `${turnOf('tour-2/turn-vote').right} (${en.stepQuestion.rightOption})` }),
  ).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await expect(page.getByRole('img', { name: serverLabel(2, 'leader') })).toBeVisible();
  await press(en.pages.story.next);
  await expect(sentence(page)).toContainText(captionOf('tour-2/turn-vote-2'));
  await press(turnOf('tour-2/turn-vote-2').right);
  await expect(page.getByText(en.stepQuestion.right)).toBeVisible();

  await page.goto('./#learn');
  await expect(page.locator('.button--primary')).toHaveText(en.progress.next.goOn(titleOf('tour-2/longest')));
  await page.getByRole('link', { name: en.progress.practice.offer }).click();
  await expect(page.locator('#narration')).toContainText(en.progress.cases['log-behind']![0]);
});

test('a term in bold opens its line, and a chapter that was opened from a step leads back to it @slow', async ({
  page,
}) => {
  await emulateReducedMotion(page);
  await openPage(page, '#story=tour-2&cue=log-matching');
  await page.getByRole('button', { name: en.glossary['log-matching'].forms[0] }).click();
  await expect(page.getByRole('dialog')).toContainText(en.glossary['log-matching'].says);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('link', { name: startingWith(en.tour.chapter(ANY_TEXT)) })).toHaveCount(0);
  await page.goto('./#story=consistency-check&cue=matching&from=tour-2/log-matching');
  await expect(sentence(page)).toContainText(frozenTextsOf('consistency-check/matching').say);
  await page.keyboard.press('ArrowLeft');
  await page.reload();
  await page.getByRole('link', { name: en.tour.backTo(en.chapters['tour-2'].title) }).click();
  await expect(page).toHaveURL(/#story=tour-2&cue=log-matching$/);
});

test('a lecture plays the class’s choice, also in its other window @slow', async ({ page, context }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#lecture=tour-2&cue=turn-vote');
  await page.getByRole('button', { name: en.classPoll.hands }).click();
  await page.getByRole('spinbutton').nth(0).fill('11');
  await page.getByRole('spinbutton').nth(1).fill('30');
  await page.keyboard.press('Enter');
  const [presenter] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('s')]);
  await expect(presenter.locator('.slide__caption').first()).toContainText(captionOf('tour-2/turn-vote'));
  for (const told of [
    turnOf('tour-2/turn-vote').harm,
    captionOf('tour-2/turn-vote'),
    captionOf('tour-2/turn-vote-answer'),
    captionOf('tour-2/turn-vote-2'),
  ]) {
    await page.keyboard.press('PageDown');
    for (const window of [page, presenter]) await expect(window.locator('.slide__caption').first()).toContainText(told);
  }
  await page.getByRole('button', { name: en.classPoll.play(`B. ${turnOf('tour-2/turn-vote-2').wrong}`) }).click();
  await expect(page.locator('.slide__caption')).toContainText(turnOf('tour-2/turn-vote-2').harm);
});
