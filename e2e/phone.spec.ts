import type { Locator, Page } from '@playwright/test';
import {
  ANY,
  en,
  exactly,
  facts,
  inState,
  matching,
  narration,
  PARTITIONED,
  startingWith,
  zh,
} from '../src/testing/wording';
import {
  actOnServer,
  displayedTime,
  expect,
  goTo,
  openAt,
  openPage,
  openSendForm,
  quietRun,
  serverIdOf,
  serverLocator,
  serversInState,
  test,
  timeInAddress,
  waitForPaint,
  withWrites,
} from './helpers.ts';
import { overlapsOf } from './overlaps.ts';

test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

async function expectLarge(button: Locator): Promise<void> {
  const box = await button.boundingBox();
  const name = await button.evaluate((element) => element.getAttribute('aria-label') ?? element.textContent);
  expect(box?.height, `height of ${name}`).toBeGreaterThanOrEqual(44);
  expect(box?.width, `width of ${name}`).toBeGreaterThanOrEqual(44);
}

/** Expects `one` to be entirely above `other` once the layout has settled. */
async function expectAbove(one: Locator, other: Locator, message?: string): Promise<void> {
  await expect(async () => {
    const [above, below] = [await one.boundingBox(), await other.boundingBox()];
    expect((above?.y ?? 0) + (above?.height ?? 0), message).toBeLessThanOrEqual(below?.y ?? 0);
  }).toPass();
}

async function sidewaysScroll(page: Page): Promise<number> {
  return page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
}

test('a leader is elected, tapped, crashed, replaced and restarted by touch alone', async ({ page }) => {
  await openPage(page, '#seed=3&servers=5');
  const playback = page.getByRole('group', { name: en.app.transport.label });
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await playback.getByRole('button', { name: en.app.transport.pause }).tap();
  await expect(page.locator('.why')).toContainText(
    matching(narration('elected', { leader: facts({}) }), narration('heartbeats')),
  );

  const leader = serversInState(page, 'leader');
  const id = await serverIdOf(leader);
  await serverLocator(page, id).tap();
  const actions = page.getByRole('group', { name: en.app.few.label });
  const card = page.locator('.selection-card');
  await expect(card.getByRole('button')).toHaveCount(7);
  for (const button of await card.getByRole('button').all()) await expectLarge(button);
  await card.getByRole('button', { name: en.commands.crash.states![0] }).tap();
  await expect(serverLocator(page, id)).toHaveAccessibleName(inState('crashed'));

  await expect(card).toBeHidden();
  await playback.getByRole('button', { name: matching(en.app.transport.speed) }).tap();
  await page.getByRole('menuitemradio', { name: '1/5', exact: true }).tap();
  await playback.getByRole('button', { name: en.app.transport.play }).tap();
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await playback.getByRole('button', { name: en.app.transport.pause }).tap();
  expect(await serverIdOf(serversInState(page, 'leader'))).not.toBe(id);
  await actions.getByRole('button', { name: matching(en.move.restart(ANY)) }).tap();
  await expect(serverLocator(page, id)).toHaveAccessibleName(inState('follower'));
});

test('the most important controls are at least 44 pixels large and not covered', async ({ page }) => {
  await openAt(page, withWrites(quietRun(), 900), 400);
  const playback = page.getByRole('group', { name: en.app.transport.label });
  for (const button of await playback.locator('.button').all()) await expectLarge(button);
  await expectLarge(page.getByRole('button', { name: en.app.header.menu }));
  for (const id of [1, 2, 3, 4, 5]) await expectLarge(serverLocator(page, id));

  // After an action in the past, a button says that the old future was saved, and it doesn't cover the controls.
  const actions = page.getByRole('group', { name: en.app.few.label });
  await actOnServer(page, 1, en.commands.crash.states![0]);
  await expect(page.locator('.slot').getByRole('status').getByRole('button')).toBeVisible();
  await actions.getByRole('button', { name: matching(en.move.restart(ANY)) }).tap();
  await expect(serverLocator(page, 1)).toHaveAccessibleName(inState('follower'));
});

test('touch is enough to cut and heal the network, write, and crash the leader', async ({ page, context }) => {
  await openAt(page, quietRun(), 400);
  const tools = page.getByRole('group', { name: en.app.few.label });
  const buttons = await tools.getByRole('button').all();
  expect(buttons).toHaveLength(6);
  for (const button of buttons) {
    await expectLarge(button);
    expect((await button.boundingBox())?.y).toBeGreaterThan(844 / 2);
  }
  // Without this setting, a horizontal swipe would make the browser go back a page.
  const over = await page.evaluate(() => getComputedStyle(document.documentElement).overscrollBehaviorX);
  expect(over).toBe('none');

  const [above, below] = [await serverLocator(page, 2).boundingBox(), await serverLocator(page, 3).boundingBox()];
  const y = ((above?.y ?? 0) + (above?.height ?? 0) + (below?.y ?? 0)) / 2;
  const touch = await context.newCDPSession(page);
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 6, y }] });
  for (const x of [90, 200, 300, 380]) {
    await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x, y }] });
  }
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  const words = page.getByRole('region', { name: en.app.regions.describe });
  await expect(words).toContainText(
    en.decisionCard.spoken.partition([
      [1, 2, 5],
      [3, 4],
    ]),
  );
  await tools.getByRole('button', { name: en.move.heal }).tap();
  await expect(words).not.toContainText(PARTITIONED);

  const leader = await serverIdOf(serversInState(page, 'leader'));
  await tools.getByRole('button', { name: en.move.write(), exact: true }).tap();
  await openSendForm(page);
  await expect(page.getByRole('region', { name: en.app.regions.client }).getByRole('listitem')).toHaveCount(1);
  await tools.getByRole('button', { name: en.move.crash(leader) }).tap();
  await expect(serverLocator(page, leader)).toHaveAccessibleName(inState('crashed'));
  await expect(tools.getByRole('button', { name: en.move.crash(leader) })).toHaveCount(0);
});

test('every server is seen with its log, held sideways, too, where a chapter goes on', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await openAt(page, quietRun(), 400);
  const foot = page.getByRole('group', { name: en.app.transport.label });
  for (const id of [1, 2, 3, 4, 5]) await expectAbove(serverLocator(page, id), foot);
  await expect(page.locator('.why')).toBeInViewport();
  const last = page.locator('.stage-svg');
  await expectAbove(last, foot);
  for (const [width, height] of [
    [360, 740],
    [390, 844],
  ]) {
    await page.setViewportSize({ width, height });
    await waitForPaint(page);
    await expectAbove(last, page.getByRole('group', { name: en.app.few.label }), `the stage at ${width}`);
  }
  // Figure 8 is about the logs, so its caption must not push them offscreen.
  await openPage(page, '#scenario=figure-8');
  await expect(page.locator('#root .told')).toContainText(en.scenarioClimax['figure-8'].sees);
  for (const [width, height] of [
    [360, 740],
    [390, 844],
    [844, 390],
  ]) {
    await page.setViewportSize({ width, height });
    await waitForPaint(page);
    const below = page.getByRole('group', { name: width > height ? en.app.transport.label : en.app.few.label });
    await expectAbove(last, below, `Figure 8 at ${width}`);
  }
  for (const [address, count, beside] of [
    ['./', 5, '.hero__next'],
    ['./#protocol=paxos', 5, '.sandbox__words'],
    ['./#story=same-trouble&cue=through', 20, '.tour__sentence'],
  ] as const) {
    await page.goto(address);
    // The prerendered placeholder has servers too, so look only inside #root.
    const servers = page.locator('#root .stage-svg .server');
    await expect(servers).toHaveCount(count);
    for (const one of await servers.all()) await expect(one).toBeInViewport({ ratio: 0.9 });
    await expect(page.locator(beside)).toBeInViewport({ ratio: 0.9 });
  }
  await openPage(page, '#protocol=paxos');
  await page.getByRole('button', { name: startingWith(en.move.crash(ANY)) }).tap();
  await goTo(page, '#protocol=zab');
  await expect(page.locator('.head__run')).toHaveText(startingWith(en.app.header.protocols.zab));
  await expect(page.locator('.slot').getByRole('button', { name: en.notices.back })).toBeInViewport();
  await openPage(page, '#story=split-votes');
  await page.getByRole('button', { name: startingWith(en.pages.story.next) }).tap();
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '2');
  expect(await sidewaysScroll(page)).toBeLessThanOrEqual(0);
  await page.getByRole('button', { name: en.pages.story.takeOver }).tap();
  await expect(page.getByRole('button', { name: en.app.transport.play, exact: true })).toBeVisible();
  for (const id of [3, 4]) await expectAbove(serverLocator(page, id), page.locator('.page__foot'));

  // A phone has no keyboard, so a lecture needs a button for the next step.
  await page.goto('./#lecture=leader-election');
  const next = page.getByRole('button', { name: en.lecture.actions.slideNext.label });
  await expectLarge(next);
  await next.tap();
  await expect(page.locator('.slide__step')).toContainText(en.lecture.step(2, 16));
  await page.setViewportSize({ width: 390, height: 844 });
  await expectAbove(
    page.getByRole('link', { name: en.lecture.leave }),
    serverLocator(page, 4),
    'the way out and the cluster',
  );

  // The home page's Crash button stays visible when the browser's toolbars take up part of the screen.
  await page.setViewportSize({ width: 360, height: 612 });
  await page.goto('./#home');
  await page.getByRole('button', { name: en.home.tell, exact: true }).tap();
  await expect(page.getByRole('button', { name: exactly(en.move.crash(ANY)) })).toBeInViewport({ ratio: 0.9 });
});

test('picture, sentence, field and Crash of the first page fit a small phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openPage(page, '#home');
  for (const part of ['.hero__stage', '.hero__say', '.hero__form', '.hero__next', '.hero__ways'])
    await expect(page.locator(`#root ${part}`)).toBeInViewport({ ratio: 1 });
});

test('on the shortest phone, Pause covers no log on the first page', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 553 });
  await openPage(page, '#home');
  await expectAbove(page.locator('#root .hero__more'), page.locator('#root [data-cell]').first());
  await expect(page.locator('#root .hero__next')).toBeInViewport({ ratio: 1 });
});

test('a page opens at its top, going back returns to where one was, and settings stand above the long table', async ({
  page,
}) => {
  // The page's height is final only with its fonts and its picture.
  await page.goto('./#lab', { waitUntil: 'networkidle' });
  const last = page.locator('main a').last();
  await last.scrollIntoViewIfNeeded();
  const place = await page.evaluate(() => window.scrollY);
  expect(place).toBeGreaterThan(300);
  await last.tap();
  await expect(page.locator('.set-up')).toBeVisible();
  await expect.poll(() => page.evaluate(() => window.scrollY)).toBe(0);
  await expectAbove(page.locator('.set-up'), page.locator('.results'));
  await page.goBack();
  await expect.poll(() => page.evaluate(() => window.scrollY)).toBe(place);
  await page.reload();
  await expect.poll(() => page.evaluate(() => window.scrollY)).toBe(place);
});

test('time is scrubbed by touch', async ({ page, context }) => {
  await openAt(page, quietRun(3, 5, 100), 1500);
  const box = await page.getByRole('group', { name: en.tables.timeline.title }).boundingBox();
  const handle = await page.getByRole('slider', { name: en.tables.timeline.slider }).boundingBox();
  if (box === null || handle === null) throw new Error('There is no timeline.');
  const y = handle.y + handle.height / 2;
  const touch = await context.newCDPSession(page);
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', x: number) =>
    touch.send('Input.dispatchTouchEvent', { type, touchPoints: type === 'touchEnd' ? [] : [{ x, y }] });
  const start = handle.x + handle.width / 2;
  await send('touchStart', start);
  for (const part of [0.9, 0.75, 0.6]) await send('touchMove', box.x + (start - box.x) * part);
  await send('touchEnd', 0);
  await expect.poll(() => displayedTime(page)).toBeLessThan(1400);
  expect(timeInAddress(page)).toBeLessThan(1400);
  expect(await page.evaluate(() => window.scrollX)).toBe(0);

  const before = timeInAddress(page);
  // A tap works even right after a drag.
  await page
    .getByRole('group', { name: en.app.transport.label })
    .getByRole('button', { name: en.app.transport.forward })
    .tap();
  await expect.poll(() => timeInAddress(page)).toBeGreaterThan(before);
});

test('two fingers zoom the timeline, and time stays where it is', async ({ page, context }) => {
  await openAt(page, quietRun(3, 5, 100), 1500);
  const box = await page.getByRole('group', { name: en.tables.timeline.title }).boundingBox();
  if (box === null) throw new Error('There is no timeline.');
  const track = page.locator('.timeline .availability');
  const before = await track.innerHTML();
  const touch = await context.newCDPSession(page);
  const tell = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...xs: number[]) => {
    const touchPoints = xs.map((x, id) => ({ id, x: box.x + box.width * x, y: box.y + 30 }));
    return touch.send('Input.dispatchTouchEvent', { type, touchPoints });
  };
  await tell('touchStart', 0.4);
  await tell('touchStart', 0.4, 0.6);
  for (const apart of [0.15, 0.25, 0.35]) await tell('touchMove', 0.5 - apart, 0.5 + apart);
  await tell('touchEnd', 0.2);
  await tell('touchMove', 0.3);
  await tell('touchEnd');
  await waitForPaint(page);
  expect(await track.innerHTML()).not.toBe(before);
  expect(timeInAddress(page)).toBe(1500);
});

test('a long press opens the card of a server, as a tap does', async ({ page, context }) => {
  await openAt(page, quietRun(), 400);
  const box = await serverLocator(page, 3).boundingBox();
  if (box === null) throw new Error('S3 has no place.');
  const point = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const touch = await context.newCDPSession(page);
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point] });
  await page.waitForTimeout(800);
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await page.locator('.selection-card').getByRole('button', { name: en.commands.isolate.states![0] }).tap();
  await expect(serverLocator(page, 3)).toHaveAccessibleName(matching(en.stage.isolated));
});

test('the end of a chapter is not covered by what is fixed below it, as high as that may be', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#story=snapshots');
  await expect(page.getByRole('slider')).toBeVisible();
  await page.keyboard.press('End');
  const exercises = page.getByRole('button', { name: en.tour.explore });
  await exercises.evaluate(() => window.scrollTo(0, document.documentElement.scrollHeight));
  const foot = await page.locator('.reader__bar').boundingBox();
  await expect
    .poll(async () => {
      const box = await exercises.boundingBox();
      return (box?.y ?? 0) + (box?.height ?? 0);
    })
    .toBeLessThanOrEqual(foot?.y ?? 0);
});

test('what became of requests is in sight beside their clients, however long the sentence is', async ({ page }) => {
  for (const address of ['#story=leader-crashes&cue=some-once', '#story=partition&cue=two']) {
    await page.goto(`./${address}`);
    const requests = page.locator('.stage-text', {
      hasText: exactly(en.decisionCard.clientResult('ok', null), en.decisionCard.clientWaits),
    });
    await expect(requests).toHaveCount(1);
    await expectAbove(requests.last(), page.locator('.tour__sentence'), address);
  }
});

/** A phone, and a desktop window at 400% zoom minus its scrollbar. */
const WIDTHS = [390, 303];

/** Expects nothing to extend past the sides of the window at any of the widths. */
async function expectWithin(page: Page, what: string, inner?: Locator): Promise<void> {
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 700 });
    await waitForPaint(page);
    expect(await sidewaysScroll(page), `${what} at ${width}`).toBeLessThanOrEqual(0);
    const box = (await inner?.boundingBox()) ?? { x: 0, width };
    expect(box.x, what).toBeGreaterThanOrEqual(0);
    expect(box.x + box.width, what).toBeLessThanOrEqual(width);
  }
}

test('at 390 pixels and at 400 % nothing scrolls sideways, in either language, whatever is open', async ({ page }) => {
  for (const servers of [9, 5]) {
    await openAt(page, quietRun(3, servers, 100), 1500);
    await serverLocator(page, 2).tap();
    await expectWithin(page, `${servers} servers`);
  }
  for (const item of [
    en.commands.partition.label,
    en.commands.timing.label,
    en.commands.compose.label,
    en.commands.legend.label,
    en.commands.help.label,
    en.commands.settings.label,
  ]) {
    await page.getByRole('button', { name: en.pages.search }).tap();
    await page.getByRole('option', { name: startingWith(item) }).tap();
    await expect(page.getByRole('combobox', { name: en.search.field })).toBeHidden();
    const dialog = page.getByRole('dialog');
    await expect(dialog).toBeVisible();
    await expectWithin(page, item, dialog);
    await dialog.getByRole('button', { name: en.app.close }).tap();
  }
  await page.getByRole('button', { name: en.app.header.menu }).tap();
  await page.getByRole('menuitem', { name: zh.languageMetadata.name }).tap();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expectWithin(page, 'Chinese');
  for (const form of ['', '&slides=1']) {
    await page.goto(`./#handout=leader-election${form}`);
    await expectWithin(page, `the handout${form}`, page.getByRole('button', { name: zh.teach.print }));
    for (const button of await page.locator('.handout__tools > *').all()) {
      expect(await button.evaluate((one) => one.scrollWidth - one.clientWidth)).toBeLessThanOrEqual(0);
    }
  }
});

test('an answer doesn’t print over its question while it plays out', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  // A newcomer would get a link to the tour's start between the question and its answer.
  await openPage(page, '#story=tour');
  await page.locator('.controls__next').tap();
  await expect(page).toHaveURL(/cue=/);
  await goTo(page, '#story=tour&cue=lacks');
  const options = page.locator('.step-question .button');
  await options.first().tap();
  await expect(options.first()).toBeDisabled();
  expect(await overlapsOf(options, page.locator('.tour__question'))).toEqual([]);
  await expect(page.locator('.tour__preamble')).toBeVisible();
  await expect(page.locator('.tour__hand')).toBeEmpty();
});

test('the drag hint gives way to a warning about lost messages', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  await expect(page.locator('.sandbox__hint')).toBeVisible();
  // A quarter of the messages are lost.
  await openPage(page, '#run=AQHQSc6EghsNP3izjQkAVH0&t=1400');
  await expect(page.locator('.network-sign')).toBeVisible();
  expect(await overlapsOf(page.locator('.sandbox__hint'), page.locator('.network-sign'))).toEqual([]);
});
