/**
 * The sandbox stays calm: controls don't move, only one message shows at a time, and gestures do what they indicate.
 */
import type { Page } from '@playwright/test';
import { type Action, MILLISECOND, type Run, withRecordedAction } from '../src/engine/sim';
import { seededRandomBetween } from '../src/engine/utils';
import { chaosRun } from '../src/lab/raft/chaos-runs';
import { TEST_SEED } from '../src/testing/seeded-sample';
import { en, facts, PARTITIONED } from '../src/testing/wording';
import {
  actOnServer,
  chooseFromMenu,
  descriptionOf,
  displayedTime,
  expect,
  goTo,
  letSecondsPass,
  linkTo,
  openAt,
  openPage,
  presetSettings,
  quietRun,
  serverLocator,
  serversInState,
  test,
  waitForPaint,
} from './helpers.ts';

/** A run of five servers in which S1 is the leader from about 50 ms on. */
const runWith = (...actions: (readonly [milliseconds: number, action: Action])[]): Run =>
  [[20, { type: 'expireTimer', server: 1 }] as const, ...actions].reduce(
    (run, [at, action]) => withRecordedAction(run, at * MILLISECOND, action),
    quietRun(),
  );

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/**
 * Runs in the page. Returns the positions of the controls, the pairs of visible texts that overlap, and whether the
 * caption area is cut off.
 */
function survey() {
  const controls = [...document.querySelectorAll('.few .button, .transport .button, .sandbox__words')].map((one) => {
    const { x, y, width, height } = one.getBoundingClientRect();
    return [x, y, width, height].map(Math.round).join();
  });
  const texts: { text: string; box: DOMRect; parent: Element }[] = [];
  const walker = document.createTreeWalker(document.querySelector('#root .page')!, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: parent, textContent: text } = walker.currentNode;
    if (!parent?.checkVisibility({ visibilityProperty: true }) || parent.closest('.unseen') || !text?.trim()) continue;
    let opacity = 1;
    for (let one: Element | null = parent; one; one = one.parentElement) opacity *= +getComputedStyle(one).opacity;
    if (opacity < 0.3) continue;
    const range = document.createRange();
    range.selectNode(walker.currentNode);
    for (const { x, y, width, height } of range.getClientRects())
      texts.push({ text, parent, box: new DOMRect(x + 1, y + height * 0.25, width - 2, height * 0.55) });
  }
  const overlaps = texts.flatMap(({ text, box: a }, i) =>
    texts
      .slice(0, i)
      .filter(({ box: b }) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
      .map((other) => `${text} | ${other.text}`),
  );
  const slot = document.querySelector('.sandbox__words')!;
  return { controls, overlaps, isCutOff: slot.scrollHeight > slot.clientHeight + 4 };
}

for (const [width, height, language] of [
  [390, 664, 'en'],
  [844, 390, 'en'],
  [390, 664, 'zh'],
] as const) {
  test(`in messy runs at ${width} × ${height} (${language}), no text overlaps and no control moves`, async ({
    page,
  }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    await presetSettings(page, { language });
    await openAt(page, quietRun(), 400);
    await expect(page.locator('.why__sentence > span').first()).toBeVisible();
    const { controls } = await page.evaluate(survey);
    for (let i = 0; i < 100; i++) {
      const run = chaosRun(TEST_SEED + (i >> 2), [5, 9, 3, 7][(i >> 2) % 4], 4000 * MILLISECOND);
      const time = seededRandomBetween(TEST_SEED, 0, i, 200, 4000);
      await goTo(page, linkTo(run, time));
      await expect.poll(() => displayedTime(page)).toBe(time);
      // Dismiss the offer to undo opening this run, because it would hide the narration.
      await page.keyboard.press('Escape');
      await waitForPaint(page);
      expect.soft(await page.evaluate(survey), page.url()).toEqual({ controls, overlaps: [], isCutOff: false });
    }
  });
}

test('the survey notices overlapping text', async ({ page }) => {
  await openAt(page, runWith(), 400);
  const middleOf = async (selector: string) => {
    const { y, height } = (await page.locator(selector).first().boundingBox())!;
    return y + height / 2;
  };
  const down = (await middleOf('.few .button')) - (await middleOf('.why__sentence > span'));
  await page.addStyleTag({ content: `.sandbox__words { translate: 0 ${down}px }` });
  expect((await page.evaluate(survey)).overlaps).not.toEqual([]);
});

test('a double click on Crash, Restart, or Partition acts once', async ({ page }) => {
  await openAt(page, runWith([200, { type: 'crash', server: 2 }], [210, { type: 'crash', server: 3 }]), 300);
  await button(page, en.move.restart(3)).dblclick();
  await expect(serversInState(page, 'crashed')).toHaveCount(1);
  await button(page, en.move.crash(1)).dblclick();
  await expect(serversInState(page, 'crashed')).toHaveCount(2);
  await button(page, en.move.partition).dblclick();
  await expect(button(page, en.move.heal)).toBeVisible();
});

test('a server’s menu cuts only one link, and repairs it', async ({ page }) => {
  await openAt(page, runWith(), 400);
  const change = async (type: 'cut' | 'repair') => {
    await serverLocator(page, 1).click();
    await chooseFromMenu(page, en.app.byHand.menu, en.stage.moves.labels[type](3));
  };
  await change('cut');
  await expect.poll(() => descriptionOf(page)).toContain(en.stage.link('both', 1, 3));
  expect(await descriptionOf(page)).not.toMatch(PARTITIONED);
  await change('repair');
  await expect(button(page, en.move.partition)).toBeVisible();
  await button(page, en.commands.undo.label).click();
  await expect.poll(() => descriptionOf(page)).toContain(en.stage.link('both', 1, 3));
});

test('Tab goes from the last server to the outage’s link, Why?, and the one suggestion', async ({ page }) => {
  await openPage(page, '#run=AQHQKj0JBDBVSw&t=1400');
  const stops = [page.locator('.why__link'), button(page, en.app.few.why), button(page, en.proposal.rules)];
  await expect(stops[2]).toBeVisible();
  await page.keyboard.press('Tab');
  await serverLocator(page, 5).focus();
  await expect(page.locator('.why__sentence')).toContainText(en.mark.server(facts({ id: 5, state: 'follower' })));
  while (await page.locator('#stage :focus').count()) await page.keyboard.press('Tab');
  for (const stop of stops) {
    await expect(stop).toBeFocused();
    await page.keyboard.press('Tab');
  }
  await expect(page.locator('.slot__offer .button:visible')).toHaveCount(1);
});

test('a dropped message’s card gives way to Crash, and its caption to the next move', async ({ page }) => {
  await openAt(page, runWith(), 25);
  await page.locator('[data-message] .hit').first().press('Enter');
  await page.locator('.selection-card').getByRole('button', { name: en.commands.drop.label }).click();
  await expect(page.locator('.selection-card')).toBeHidden();
  const aboutMessage = await page.locator('.why__sentence').innerText();
  await page.locator('.few [data-crash]').click();
  await expect(page.locator('.why__sentence')).not.toHaveText(aboutMessage);
});

test('a new cluster doesn’t keep the client load', async ({ page }) => {
  await openAt(page, chaosRun(1, 5, 0), 400);
  await chooseFromMenu(page, en.app.few.more, en.commands.newCluster.label);
  await button(page, en.panels.newCluster.create).click();
  await button(page, en.app.few.timing).click();
  await expect(page.getByRole('slider', { name: en.panels.sliders.load })).toHaveAttribute(
    'aria-valuetext',
    en.panels.sliders.requests(0),
  );
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('the picture gets at least 60% of the height', async ({ page }) => {
    await openAt(page, chaosRun(1, 9, 0), 400);
    expect((await page.locator('.stage').boundingBox())?.height).toBeGreaterThanOrEqual(0.6 * 664);
  });

  test('a tap on the empty picture says how to draw a partition', async ({ page }) => {
    await openAt(page, runWith(), 400);
    await page.locator('.stage').tap({ position: { x: 380, y: 200 } });
    await expect(page.getByText(en.notices.howToCut())).toBeVisible();
  });

  test('one writes to both leaders from their cards, heals, and rewinds to the partition', async ({ page }) => {
    await openAt(
      page,
      runWith([200, { type: 'partition', groups: [[1, 2]] }], [260, { type: 'expireTimer', server: 3 }]),
      450,
    );
    await serverLocator(page, 3).tap();
    await expect(page.locator('.selection-card dd')).toHaveText(['2', 'S3', '2']);
    await expect(page.locator('.why__sentence')).toBeVisible();
    await button(page, en.app.close).tap();
    for (const id of [1, 3]) await actOnServer(page, id, en.app.few.writeHere);
    await letSecondsPass(page, 1);
    // Heal is where the card's Write was, so a tap that follows at once would count as a double tap.
    await page.waitForTimeout(400);
    await button(page, en.move.heal).tap();
    await button(page, en.app.transport.play).tap();
    await expect(page.locator('.slot')).toContainText(
      en.situationSentences.lostWrite(facts({ writes: ['x←8'], retried: [], by: 3, isMinority: true }), true),
    );
    // Seeking doesn't pause, and the run keeps playing after the heal.
    await button(page, en.app.transport.pause).tap();
    await page
      .getByRole('button', {
        name: en.playback.ticks.at(200_000, en.playback.ticks.moves.partition()),
      })
      .tap();
    await expect.poll(() => displayedTime(page)).toBe(200);
  });
});
