import type { Page } from '@playwright/test';
import { ANY_TEXT, en, inState, matching } from '../src/testing/wording';
import {
  expect,
  goTo,
  openAt,
  openPage,
  pageState,
  quietRun,
  runPaletteCommand,
  serverLocator,
  test,
  waitForPaint,
} from './helpers.ts';

test.use({ drawers: ['timeline'] });

/** Makes a method throw while `window.broken` is true, like a bug would. */
async function breakable(page: Page, path: readonly [type: string, method: string]): Promise<void> {
  await page.addInitScript(([type, method]) => {
    const state = window as unknown as { broken: boolean } & Record<string, { prototype: Record<string, unknown> }>;
    const { prototype } = state[type];
    const original = prototype[method] as (...args: unknown[]) => unknown;
    prototype[method] = function (this: unknown, ...args: unknown[]) {
      if (state.broken) throw new Error('a planted fault');
      return original.apply(this, args);
    };
  }, path);
}

/** Expects an explanation with a link that restores the state, then continues from there. */
async function expectRescue(page: Page, state: string, faults: string[]): Promise<void> {
  const failure = page.getByRole('alert');
  await expect(failure).toContainText(en.app.error.title);
  await expect(failure).toContainText('a planted fault');
  const address = (await failure.getByRole('link').getAttribute('href')) ?? '';
  expect(address).toContain('#run=');
  await page.evaluate('window.broken = false');
  await failure.getByRole('button', { name: en.app.error.resume }).click();
  await expect(serverLocator(page, 1)).toBeVisible();
  // Close the panel, which covers the logs.
  await page.getByRole('dialog').getByRole('button', { name: en.app.close }).click();
  await waitForPaint(page);
  expect(await pageState(page)).toBe(state);

  await page.goto('about:blank');
  await page.goto(address);
  await expect(serverLocator(page, 1)).toBeVisible();
  await waitForPaint(page);
  expect(await pageState(page)).toBe(state);
  expect(faults.length).toBeGreaterThan(0);
  expect(faults.filter((fault) => !/planted fault|error occurred in/i.test(fault))).toEqual([]);
  faults.length = 0;
}

test('after an exception while rendering, the page explains it, and the run is kept', async ({ page, faults }) => {
  await breakable(page, ['Array', 'toReversed']);
  await openAt(page, quietRun(3, 5, 200), 900);
  await serverLocator(page, 2).click();
  await page.keyboard.press('c');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('z');
  await expect(
    page.getByRole('status').filter({ hasText: matching(en.notices.branchKept({ name: ANY_TEXT })) }),
  ).toBeVisible();
  await waitForPaint(page);
  const state = await pageState(page);
  await page.evaluate('window.broken = true');
  await runPaletteCommand(page, en.commands.branches.label);
  await expectRescue(page, state, faults);
});

test('after an exception in the animation clock, the page explains it, and the run is kept', async ({
  page,
  faults,
}) => {
  // The timeline calls this method when it moves its play head, so the error is thrown during an animation frame.
  await breakable(page, ['Element', 'toggleAttribute']);
  await openAt(page, quietRun(3, 5, 200), 900);
  await serverLocator(page, 2).click();
  await page.keyboard.press('c');
  await waitForPaint(page);
  const before = await pageState(page);
  await page
    .getByRole('group', { name: en.app.transport.label })
    .getByRole('button', { name: en.app.transport.play })
    .click();
  await expect.poll(async () => (await pageState(page)) !== before).toBe(true);
  await page.evaluate('window.broken = true');
  await expect(page.getByRole('alert')).toBeVisible();
  const state = await page.getByRole('alert').getByRole('link').getAttribute('href');
  await page.evaluate('window.broken = false');
  await page.getByRole('button', { name: en.app.error.resume }).click();
  await expect(serverLocator(page, 2)).toHaveAccessibleName(inState('crashed'));
  await waitForPaint(page);
  expect(page.url()).toBe(state);
  expect(faults.length).toBeGreaterThan(0);
  faults.length = 0;
});

test('the error of an injected script leaves the page alone; after our own, a reader goes on at the same step', async ({
  page,
  faults,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '#story=partition');
  await page.evaluate(`setTimeout(() => wallet.address); void Promise.reject(new Error('no wallet'))`);
  await page.evaluate(`setTimeout(() => wallet.address)\n//# sourceURL=${page.url().split('#')[0]}`);
  await expect.poll(() => faults.length).toBe(3);
  const progress = page.getByRole('slider');
  for (const step of ['2', '3']) {
    await page.keyboard.press('ArrowRight');
    await expect(progress).toHaveAttribute('aria-valuenow', step);
  }
  await page.evaluate(`setTimeout(() => ours.fails)\n//# sourceURL=${new URL('assets/ours.js', page.url())}`);
  await expect(page.getByRole('alert').getByRole('link')).toHaveAttribute('href', /#story=partition&cue=/);
  await page.getByRole('button', { name: en.app.error.resume }).click();
  await expect(progress).toHaveAttribute('aria-valuenow', '3');
  await page.evaluate(`setTimeout(() => ours.fails)\n//# sourceURL=${new URL('assets/ours.js', page.url())}`);
  await expect(page.getByRole('alert')).toContainText(en.app.error.title);
  await goTo(page, '#story=reads');
  await expect(progress).toHaveAttribute('aria-valuenow', '1');
  faults.length = 0;
});

test('“Try again” reloads if a file is gone since a redeployment, but not without a network', async ({
  page,
  faults,
}) => {
  await openPage(page, '#home');
  let isOld = true;
  await page.route(/assets\/LabPage-/, (route) => (isOld ? route.fulfill({ status: 404 }) : route.continue()));
  await page.route(/\/raftarium\/$/, (route) => {
    if (route.request().isNavigationRequest()) isOld = false;
    return route.continue();
  });
  await goTo(page, '#lab');
  const again = page.getByRole('button', { name: en.app.missing.again });
  await page.route(/\/raftarium\/$/, (route) => route.abort(), { times: 1 });
  await Promise.all([page.waitForEvent('requestfailed', (request) => request.method() === 'HEAD'), again.click()]);
  expect(isOld).toBe(true);
  await again.click();
  await expect(page.locator('a[href^="#lab="]').first()).toBeVisible();
  faults.length = 0;
});
