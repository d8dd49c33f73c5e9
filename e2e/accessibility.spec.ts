/** Checks the main screens with axe and for color contrast, and checks keyboard access at 400% zoom. */
import type { Page } from '@playwright/test';
import { ANY, describeServer, en, exactly, matching, startingWith } from '../src/testing/wording';
import { type AxeScope, accessibilityViolations } from './axe.ts';
import { findLowContrastText } from './contrast.ts';
import {
  expect,
  goTo,
  openAt,
  openPage,
  presetSettings,
  quietRun,
  runPaletteCommand,
  serverLocator,
  test,
  waitForPaint,
} from './helpers.ts';
import { describeFocus, smallTouchTargets, unreachableWhenZoomed, walkTabOrder } from './keyboard-access.ts';

test.use({ drawers: ['timeline'] });

/** Expects no accessibility violations in any theme. `what` names the page's state in the test report. */
async function check(page: Page, what: string, scope?: AxeScope): Promise<void> {
  await waitForPaint(page);
  await test.step(what, async () => {
    expect(await accessibilityViolations(page, scope), what).toEqual([]);
  });
}

const PAGES = [
  '#home',
  '#learn',
  '#practice',
  '#practice&rule=own-term',
  '#reference',
  '#story=leader-election&cue=vote',
  '#challenges',
  '#summary=voted-for',
  '#challenge=first-candidate&v=1',
  '#server=second-candidate',
  '#lab',
  '#lab=figure-16&trials=3',
  '#embed',
  '#scenarios',
  '#example',
  '#embed&scenario=split-vote',
  '#scenario=two-leaders&t=1400',
];

const WIDE = { width: 1280, height: 800 };
/** A 1280 × 1024 window at 400% zoom. */
const ZOOMED = { width: 320, height: 256 };

/** Navigates to another page and waits until it has fully loaded. */
async function enter(page: Page, hash: string): Promise<void> {
  // The previous page stays visible for a moment, so mark its elements and wait for them to disappear.
  await page.evaluate(() => {
    for (const part of document.querySelectorAll('h1, main')) part.setAttribute('data-before', '');
  });
  await goTo(page, hash);
  await expect(page.locator('[data-before]')).toHaveCount(0);
  await expect(
    /^#(story|scenario|challenge|server|lecture)=/.test(hash)
      ? page.locator('[data-server="1"]')
      : page.getByRole('heading', { level: 1 }).first(),
  ).toBeVisible();
  if (hash.startsWith('#scenario=')) await expect(page.locator('.why__sentence')).toHaveText(/S\d/);
  await waitForPaint(page);
}

test('on every page axe finds nothing, the tab key comes out again, and at 400 % nothing is lost', async ({ page }) => {
  await presetSettings(page, { motion: 'reduce', theme: 'light' });
  for (const hash of PAGES) {
    await test.step(hash, async () => {
      await page.setViewportSize(WIDE);
      await enter(page, hash);
      await check(page, hash);
      expect(await page.evaluate(smallTouchTargets), hash).toEqual([]);
      for (const size of [WIDE, ZOOMED]) {
        await page.setViewportSize(size);
        await waitForPaint(page);
        const where = `${hash}, ${size.width} wide`;
        expect(await page.evaluate(unreachableWhenZoomed), where).toEqual([]);
        // The tab order is checked only at the zoomed size. keyboard.spec.ts covers the sandbox.
        if (size === WIDE) continue;
        const stops = await walkTabOrder(page);
        expect(stops.length, where).toBeGreaterThan(5);
        expect(
          stops.filter(({ hidden }) => hidden).map(({ name }) => name),
          where,
        ).toEqual([]);
      }
    });
  }
  // Plant some pale text to prove that the contrast check works.
  await page.evaluate(() => {
    document.body.insertAdjacentHTML('beforeend', '<p id="pale" style="color: #999; background: #fff">pale</p>');
  });
  expect(await findLowContrastText(page)).toHaveLength(3);

  // On a small screen, a lecture's buttons must not cover the server that has the focus.
  await enter(page, '#lecture=log-replication&cue=append');
  const servers = (await walkTabOrder(page)).filter(({ name }) =>
    matching(describeServer(ANY, 'leader'), describeServer(ANY, 'follower')).test(name),
  );
  expect(servers.map(({ hidden }) => hidden)).toEqual([false, false, false, false, false]);
});

const PANELS = [
  en.commands.partition.label,
  en.commands.machine.label,
  en.commands.compose.label,
  en.commands.timing.label,
  en.commands.members.label,
  en.commands.rules.label,
  en.commands.scenarios.label,
  en.commands.settings.label,
  en.commands.newCluster.label,
  en.commands.branches.label,
  en.commands.bookmarks.label,
  en.commands.share.label,
  en.commands.open.label,
  en.commands.goTo.label,
  en.commands.legend.label,
  en.commands.help.label,
  en.commands.safety.label,
  en.commands.palette.label,
];

test('axe finds nothing with every mark on the page, in any menu and in any panel', async ({ page }) => {
  await presetSettings(page, { motion: 'reduce', theme: 'light' });
  await openAt(page, quietRun(3, 5, 100), 1500);
  for (const key of ['1', 'c', '2', 'z', '3', 'i', '5', 't', '>', '>', '.']) await page.keyboard.press(key);
  await expect(page.locator('[data-message].is-selected')).toBeVisible();
  await check(page, 'crashed, paused, isolated, a message selected');

  for (const name of [
    en.app.header.menu,
    en.app.tools.label,
    exactly(en.app.few.more),
    startingWith(en.app.transport.speed),
  ]) {
    await page.getByRole('button', { name }).click();
    await expect(page.getByRole('menu')).toBeVisible();
    await check(page, String(name), { within: '[role="menu"]' });
    await page.keyboard.press('Escape');
  }
  await serverLocator(page, 4).click({ button: 'right' });
  await page.locator('.selection-card').getByRole('button', { name: en.app.few.more }).click();
  await expect(page.getByRole('menu')).toBeVisible();
  await check(page, 'the card of a server', { within: '.selection-card, [role="menu"]' });
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');

  const dialog = page.getByRole('dialog');
  // One of the panels is for the selected server, and closing the card cleared the selection.
  await page.keyboard.press('4');
  await serverLocator(page, 4).focus();
  const start = await page.evaluate(describeFocus);
  for (const name of PANELS) {
    if (name === en.commands.palette.label) await page.keyboard.press('Control+k');
    else await runPaletteCommand(page, name);
    await expect(dialog).toBeVisible();
    // The page around a sheet or dialog doesn't change, so check the whole page for only two of them.
    const isWhole = name === en.commands.rules.label || name === en.commands.palette.label;
    // Axe mistakes a scenario link for a skip link once it's scrolled out of view.
    await check(page, name, { except: ['skip-link'], ...(isWhole ? {} : { within: '[role="dialog"], dialog' }) });
    expect(await page.evaluate(smallTouchTargets), name).toEqual([]);
    expect(await page.evaluate('document.activeElement.closest("[role=dialog], dialog") !== null'), name).toBe(true);
    // Regression: the second tab stop used to be the whole panel.
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    expect((await page.evaluate(describeFocus))?.name.length ?? 0, name).toBeLessThan(100);
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    expect(await page.evaluate(describeFocus), name).toEqual(start);
  }
});

test('axe finds nothing in Chinese: two leaders, a notice, a list, and an embed', async ({ page }) => {
  await presetSettings(page, { language: 'zh-CN', theme: 'dark' });
  await openPage(page, '#scenario=two-leaders&t=1400');
  await check(page, 'two leaders');
  await goTo(page, '#run=broken');
  await expect(page.locator('.notice')).toBeVisible();
  await check(page, 'a notice');
  await enter(page, '#challenges');
  await check(page, 'the challenges');
  await page.goto('./embed.html?scenario=two-leaders&t=1400&views=cluster,log,inspector&lang=zh-CN');
  await expect(page.locator('[data-server="1"]')).toBeVisible();
  // An embed needs no top-level heading, because the host page provides it.
  await check(page, 'an embed', { except: ['page-has-heading-one'] });
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });

  test('axe finds nothing on a phone', async ({ page }) => {
    await openAt(page, quietRun(3, 5, 100), 1500);
    await check(page, 'nothing selected');
    await serverLocator(page, 2).tap();
    await check(page, 'a server selected');
    await page.locator('.selection-card').getByRole('button', { name: en.app.few.more }).click();
    await page.getByRole('menuitem', { name: en.commands.inspector.label }).click();
    await expect(page.getByRole('dialog', { name: en.panels.panels.inspector })).toBeVisible();
    // Axe mistakes a link to a `#` route for a skip link while it's scrolled out of view.
    await page.getByRole('dialog').locator('.citation').scrollIntoViewIfNeeded();
    await check(page, 'the inspector');
  });
});
