/** The board as a player uses it: by mouse, by touch and by keys, and as a whiteboard in the editor and on a slide. */
import type { Page } from '@playwright/test';
import { accessibilityViolations } from './axe.ts';
import { chooseFromMenu, emulateReducedMotion, expect, openPage, test } from './helpers.ts';

const sentence = (page: Page) => page.locator('.tour__sentence');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function centreOf(page: Page, id: number): Promise<[number, number]> {
  const box = await page.locator(`[data-server="${id}"] .hit`).boundingBox();
  if (box === null) throw new Error(`S${id} is not drawn`);
  return [box.x + box.width / 2, box.y + box.height / 2];
}

/** @param words the preview of the move, shown before the mouse button is released */
async function drag(page: Page, from: number, to: number, words: string): Promise<void> {
  await page.mouse.move(...(await centreOf(page, from)));
  await page.mouse.down();
  await page.mouse.move(...(await centreOf(page, to)), { steps: 3 });
  await expect(page.getByText(words, { exact: true })).toBeVisible();
  await page.mouse.up();
}

test('the first puzzle is won by dragging, replayed with the rule on, and marked solved', async ({ page }) => {
  await openPage(page, '#puzzle=two-votes');
  await drag(page, 1, 2, 'S1 starts term 1 and asks S2 for its vote');
  await expect(sentence(page)).toHaveText('S1 wins term 1 with S2’s vote.');
  await expect(page).toHaveURL(/#puzzle=two-votes&moves=12$/);
  await drag(page, 3, 2, 'S3 starts term 1 and asks S2 for its vote');
  await expect(sentence(page)).toHaveText('S1 and S3 have both won term 1.');
  await button(page, 'Replay with the rule on').click();
  await page.getByRole('button', { name: /^2\. S3 wins/ }).click();
  await expect(sentence(page)).toHaveText('S3 runs in term 1, but S2 votes no because it already voted for S1.');
  await expect(page.getByRole('link', { name: 'See it in the tour' })).toHaveAttribute('href', '#story=tour&cue=votes');
  await button(page, 'Next puzzle').click();
  await expect(sentence(page)).toContainText('Lose a committed entry.');
  await page.getByRole('button', { name: /^Puzzles/ }).click();
  await expect(page.getByText('1. Two votes (solved)')).toBeVisible();
});

test('giving up on the last puzzle replays a win, then offers a search that can be stopped @slow', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#puzzle=forgotten-vote&moves=12-32-c1');
  await drag(page, 3, 1, 'S3 also asks S1 for its vote in term 1');
  await expect(page.getByText('It can be done in three.')).toBeVisible();
  await button(page, 'Try again').click();
  await expect(page).toHaveURL(/#puzzle=forgotten-vote$/);
  await page.goto('./#puzzle=raft');
  await button(page, 'I give up').click();
  await expect(sentence(page)).toHaveText('S3 runs in term 1, but S1 votes no because it already voted for S1.');
  await button(page, 'Next').click();
  await button(page, 'Try every game').click();
  await expect(page.getByRole('row', { name: /^6 moves \d/ })).toBeVisible();
  await button(page, 'Stop').click();
  await expect(sentence(page)).toHaveText(/^No game of up to \w+ moves breaks Raft .* never delayed or duplicated\.$/);
  await expect(page.getByRole('link', { name: 'See the proof' })).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await chooseFromMenu(page, 'Turn a rule off', 'One vote per term');
  await expect(page.getByText('breaking Raft takes at least two moves')).toBeVisible();
});

test('a sandboxed embed, which can start no worker, gives a hint from the current position @slow', async ({ page }) => {
  await page.goto('./#summary');
  await page.evaluate(() => {
    document.body.innerHTML =
      '<iframe sandbox="allow-scripts" src="embed.html?challenge=puzzle-two-votes" width="640" height="580"></iframe>';
  });
  const frame = page.frameLocator('iframe');
  for (const name of ['Have S2 ask', 'asks S1', 'Hint', 'Next hint', 'Next hint'])
    await frame.getByRole('button', { name }).click();
  await expect(frame.getByText('From here, you can win in one move.')).toBeVisible();
});

test('the picture shows votes, and what a leader has noted where that decides @slow', async ({ page }) => {
  const words = page.locator('.board__stage text');
  await openPage(page, '#puzzle=figure-8-five&moves=w1-12-54-53-w5-13-12-13');
  await expect(words.filter({ hasText: 'voted' })).toHaveText(['voted S1', 'voted S1', 'voted S5']);
  await expect(words.filter({ hasText: /acknowledged|Index/ })).toHaveText(['acknowledged tea to S1']);
  await page.goto('./#puzzle=just-append&moves=w1-12-21');
  await expect(words.filter({ hasText: /acknowledged|Index/ })).toHaveText([
    'nextIndex for S1 = 2',
    'nextIndex for S3 = 2',
  ]);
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
    await press(new RegExp(`^Have S${from} `));
    await press(new RegExp(`^S${from}\\b.* S2`));
  };
  await press('Write to S1');
  await talk(3);
  await press('Write to S3');
  for (const from of [1, 1, 3, 3]) await talk(from);
  await expect(sentence(page)).toHaveText('“tea” was committed, but now it’s lost.');
  await expect(button(page, 'Replay with the rule on')).toBeFocused();
});

test.describe('on a phone in Chinese', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, locale: 'zh-CN' });

  test('Figure 8 is solved by touch, with a hint on the way @slow', async ({ page }) => {
    await emulateReducedMotion(page);
    await page.goto('./#puzzle=figure-8');
    const talk = async (from: number, to: number) => {
      for (const id of [from, to]) await page.touchscreen.tap(...(await centreOf(page, id)));
    };
    await button(page, '向 S1 写入').tap();
    await talk(1, 2);
    await talk(1, 3);
    for (const name of ['提示', '再提示', '再提示']) await button(page, name).tap();
    await expect(page.getByText('从这里再走 7 步就能赢。')).toBeVisible();
    for (const name of ['悔一步', '悔一步']) await button(page, name).tap();
    await expect(page).toHaveURL(/moves=w1$/);
    await expect(sentence(page)).toHaveText('S1 收下“茶”。');
    await talk(3, 2);
    await button(page, '向 S3 写入').tap();
    for (const from of [1, 1, 3, 3]) await talk(from, 2);
    await expect(sentence(page)).toHaveText('“茶”提交过，却丢了。');
  });
});

test('a game opens in the editor, where a move appends its line, and is a puzzle again @slow', async ({ page }) => {
  await openPage(page, '#puzzle=anybody-leads&moves=w1-12');
  await chooseFromMenu(page, 'More', 'Open in the editor');
  await expect(page.locator('.cm-content')).toContainText('S1 sends heartbeats, only to S2');
  await expect(
    page.getByText('using the moves this board allows. The shortest possible solution takes three'),
  ).toBeVisible();
  await button(page, 'Next').click();
  await expect(button(page, 'Have S3 ask for a vote')).toBeVisible();
  await drag(page, 3, 2, 'S3 starts term 2 and asks S2 for its vote');
  await expect(page.locator('.cm-content')).toContainText('S3 times out, only to S2');
  await button(page, 'Play the puzzle').click();
  await expect(page).toHaveURL(/#puzzle=own&run=/);
  await expect(sentence(page)).toContainText('Lose a committed entry.');
});

test('a move on a slide answers “what if”, and PageUp leads back @slow', async ({ page }) => {
  await openPage(page, '#lecture=tour-2&cue=differ');
  const caption = page.locator('.slide__caption');
  await expect(page.locator('.board-handles')).toBeAttached();
  const before = await caption.innerText();
  await drag(page, 3, 2, 'S3 starts term 3 and asks S2 for its vote');
  await expect(caption).toContainText('S3 wins term 3 with S2’s vote');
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
  for (const name of ['Have S1 ask', 'asks S2', 'Have S3 ask', 'asks S2'])
    await page.frameLocator('iframe').getByRole('button', { name }).click();
  await expect(page).toHaveTitle('puzzle-two-votes true 2 2');
});
