/** Tests the puzzle board with a mouse, touch, and the keyboard, and as a whiteboard in the editor and on a slide. */

import type { Page } from '@playwright/test';
import { spellingOf } from '../src/engine/scenario-text/syntax/line-spelling.ts';
import {
  ANY,
  ANY_TEXT,
  describeServer,
  en,
  facts,
  inOrder,
  matching,
  puzzleGoalOf,
  puzzleTitleOf,
  startingWith,
  talkButtons,
  zh,
} from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { centerOf, drag } from './drag.ts';
import { chooseFromMenu, emulateReducedMotion, expect, openPage, test } from './helpers.ts';

const won = (from: number, term: number) =>
  en.board.outcome(
    facts({
      type: 'won',
      from,
      to: 2,
      term,
      copied: [],
      deleted: [],
      confirmed: [],
      committed: [],
      answered: null,
      waits: null,
    }),
  );
const alreadyVoted = (to: number) =>
  en.board.outcome({ type: 'noVote', from: 3, to, term: 1, refusal: { type: 'voted', candidate: 1 } });

const sentence = (page: Page) => page.locator('.tour__sentence');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

test('the first puzzle is won by dragging, replayed with the rule on, and marked solved', async ({ page }) => {
  await openPage(page, '#puzzle=two-votes');
  await drag(page, 1, 2, en.board.talk('stand', 1, 2, 1));
  await expect(sentence(page)).toHaveText(won(1, 1));
  await expect(page).toHaveURL(/#puzzle=two-votes&moves=12$/);
  await drag(page, 3, 2, en.board.talk('stand', 3, 2, 1));
  await expect(sentence(page)).toHaveText(en.board.harm({ type: 'twoLeaders', at: 0, servers: [1, 3], term: 1 }));
  await button(page, en.board.byTheRules).click();
  await page.getByRole('button', { name: `2. ${won(3, 1)}` }).click();
  await expect(sentence(page)).toHaveText(alreadyVoted(2));
  await expect(page.getByRole('link', { name: en.board.seeInTour })).toHaveAttribute(
    'href',
    '#story=tour&cue=votes&from=lookup',
  );
  await page.getByRole('link', { name: en.board.seeInTour }).click();
  await page.getByRole('link', { name: en.pages.backToChallenges }).click();
  await button(page, en.pages.nextExercise).click();
  await expect(sentence(page)).toContainText(puzzleGoalOf('anybody-leads'));
  await page.getByRole('link', { name: startingWith(en.board.title) }).click();
  await expect(page.getByRole('link', { name: inOrder(puzzleTitleOf('two-votes'), en.progress.done) })).toBeVisible();
});

test('giving up on the last puzzle replays a win, then offers a search that can be stopped @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#puzzle=forgotten-vote&moves=12-32-c1');
  await drag(page, 3, 1, en.board.talk('ask', 3, 1, 1));
  await expect(page.getByText(en.board.score(4, 3))).toBeVisible();
  await button(page, en.board.tryAgain).click();
  await expect(page).toHaveURL(/#puzzle=forgotten-vote$/);
  await page.goto('./#puzzle=raft');
  await button(page, en.unwinnable.giveUp).click();
  await expect(sentence(page)).toHaveText(alreadyVoted(1));
  await button(page, en.unwinnable.next).click();
  await button(page, en.unwinnable.start).click();
  await expect(page.getByRole('row', { name: new RegExp(`^${en.unwinnable.depth(6)} \\d`) })).toBeVisible();
  await button(page, en.unwinnable.stop).click();
  await expect(sentence(page)).toHaveText(matching(en.unwinnable.safe(ANY)));
  await expect(page.getByRole('link', { name: en.unwinnable.proof })).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await chooseFromMenu(page, en.unwinnable.switchOff, en.unwinnable.rules['two-votes']);
  await expect(page.getByText(matching(en.unwinnable.found(2, ANY, ANY_TEXT)))).toBeVisible();
});

test('a sandboxed embed, which can start no worker, gives a hint from the current position @slow', async ({ page }) => {
  await page.goto('./#summary');
  await page.evaluate(() => {
    document.body.innerHTML =
      '<iframe sandbox="allow-scripts" src="embed.html?challenge=puzzle-two-votes" width="640" height="580"></iframe>';
  });
  const frame = page.frameLocator('iframe');
  for (const name of [...talkButtons(2, 1), en.board.hint, en.board.nextHint, en.board.nextHint])
    await frame.getByRole('button', { name }).click();
  await expect(frame.getByText(en.board.distance(1))).toBeVisible();
});

test('the picture shows votes, and what a leader has noted where that decides @slow', async ({ page }) => {
  const words = page.locator('.board__stage text');
  await openPage(page, '#puzzle=figure-8-five&moves=w1-12-54-53-w5-13-12-13');
  await expect(words.filter({ hasText: matching(en.stage.voted(ANY)) })).toHaveText([
    en.stage.voted(1),
    en.stage.voted(1),
    en.stage.voted(5),
  ]);
  await expect(
    words.filter({
      hasText: matching(en.decisionCard.confirmedTo(ANY_TEXT, ANY), en.decisionCard.progress(ANY, ANY, 0)),
    }),
  ).toHaveText([en.decisionCard.confirmedTo('tea', 1)]);
  await page.goto('./#puzzle=just-append&moves=w1-12-21');
  await expect(
    words.filter({
      hasText: matching(en.decisionCard.confirmedTo(ANY_TEXT, ANY), en.decisionCard.progress(ANY, ANY, 0)),
    }),
  ).toHaveText([en.decisionCard.progress(1, 2, 0), en.decisionCard.progress(3, 2, 0)]);
});

test('Figure 8 is solved by keys alone @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#puzzle=figure-8');
  expect(await accessibilityViolations(page)).toEqual([]);
  const press = async (name: string | RegExp) => {
    const target = button(page, name).and(page.locator(':focus'));
    await expect(button(page, name)).toBeAttached();
    for (let left = 30; left > 0 && (await target.count()) === 0; left--) await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
  };
  const talk = async (from: number) => {
    for (const name of talkButtons(from, 2)) await press(name);
  };
  await press(en.app.byHand.write(1));
  await talk(3);
  await press(en.app.byHand.write(3));
  for (const from of [1, 1, 3, 3]) await talk(from);
  await expect(sentence(page)).toHaveText(en.board.harm(facts({ type: 'lost', word: 'tea' })));
  await expect(button(page, en.board.byTheRules)).toBeFocused();
});

test.describe('on a phone in Chinese', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, locale: 'zh-CN' });

  test('Figure 8 is solved by touch, with a hint on the way @slow', async ({ page }) => {
    await emulateReducedMotion(page);
    await page.goto('./#puzzle=figure-8');
    const talk = async (from: number, to: number) => {
      for (const id of [from, to]) {
        const { x, y } = await centerOf(page, id);
        await page.touchscreen.tap(x, y);
      }
    };
    await button(page, zh.app.byHand.write(1)).tap();
    await talk(1, 2);
    await talk(1, 3);
    for (const name of [zh.board.hint, zh.board.nextHint, zh.board.nextHint]) await button(page, name).click();
    await expect(page.getByText(zh.board.distance(7))).toBeVisible();
    for (const name of [zh.board.undo, zh.board.undo]) await button(page, name).tap();
    await expect(page).toHaveURL(/moves=w1$/);
    await expect(sentence(page)).toHaveText(zh.board.outcome({ type: 'write', server: 1, word: '茶' }));
    await talk(3, 2);
    await button(page, zh.app.byHand.write(3)).tap();
    for (const from of [1, 1, 3, 3]) await talk(from, 2);
    await expect(sentence(page)).toHaveText(zh.board.harm(facts({ type: 'lost', word: '茶' })));
  });
});

test('a game opens in the editor, where a move appends its line, and is a puzzle again @slow', async ({ page }) => {
  const line = spellingOf('en');
  const toS2 = (action: string) => line.with(action, { sentTo: ['S2'] });
  await openPage(page, '#puzzle=anybody-leads&moves=w1-12');
  await chooseFromMenu(page, en.tour.more, en.board.openInEditor);
  await expect(page.locator('.cm-content')).toContainText(toS2(line.heartbeats('S1')));
  await expect(page.getByText(`${en.board.check.fails} ${en.board.check.fewest(3)}`)).toBeVisible();
  await button(page, en.pages.story.next).click();
  await expect(button(page, en.pages.story.takeOver)).toBeVisible();
  await drag(page, 3, 2, en.app.byHand.stand(2, 2));
  await expect(page.locator('.cm-content')).toContainText(toS2(line.heartbeats('S1')) + toS2(line.timeout('S3')));
  await chooseFromMenu(page, en.editor.actions.menu, en.editor.actions.play);
  await expect(page).toHaveURL(/#puzzle=own&run=/);
  await expect(sentence(page)).toContainText(puzzleGoalOf('anybody-leads'));
});

test('a move on a slide answers “what if”, and PageUp leads back @slow', async ({ page }) => {
  await openPage(page, '#lecture=tour-2&cue=differ');
  const caption = page.locator('.slide__caption');
  await expect(page.locator('.board-handles')).toBeAttached();
  const before = await caption.innerText();
  await drag(page, 3, 2, en.app.byHand.stand(2, 3));
  await expect(page.getByRole('button', { name: describeServer(3, 'leader', 3) })).toBeVisible();
  await expect(caption).toContainText('S3');
  await expect(caption).not.toHaveText(before);
  await page.keyboard.press('PageUp');
  await expect(caption).toHaveText(before);
});

test('an embedded puzzle reports its win @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./#summary');
  await page.evaluate(() => {
    window.addEventListener('message', ({ data }) => {
      if (data.type === 'challenge:answer')
        document.title = `${data.challenge} ${data.success} ${data.moves} ${data.fewest}`;
    });
    document.body.innerHTML = '<iframe src="embed.html?challenge=puzzle-two-votes" width="640" height="580"></iframe>';
  });
  for (const name of [...talkButtons(1, 2), ...talkButtons(3, 2)])
    await page.frameLocator('iframe').getByRole('button', { name }).click();
  await expect(page).toHaveTitle('puzzle-two-votes true 2 2');
});
