import type { Page } from '@playwright/test';
import { encodeRun } from '../src/engine/share/run-link';
import { en, inState, serverLabel, startingWith } from '../src/testing/wording';
import { chunkNamed, delayRequests } from './chunks.ts';
import {
  clipboardText,
  displayedTime,
  expect,
  goTo,
  linkTo,
  openAt,
  openPage,
  pageState,
  quietRun,
  serverLocator,
  serversInState,
  test,
  timeInAddress,
  waitForPaint,
} from './helpers.ts';

test.use({ drawers: ['timeline'] });

test('the address contains run and instant: a reload resumes exactly, and the copied link opens the same', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openAt(page, quietRun(3, 5, 200), 700);
  await page.keyboard.press('4');
  await page.keyboard.press('c');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Shift+ArrowRight');
  await waitForPaint(page);
  const state = await pageState(page);

  await page.reload();
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
  await waitForPaint(page);
  expect(await pageState(page)).toBe(state);

  await page.getByRole('button', { name: en.app.header.copy }).click();
  await expect(page.getByRole('button', { name: en.app.header.copied })).toBeVisible();
  const copied = await clipboardText(page);
  expect(copied).toBe(page.url());
  await page.goto('about:blank');
  await page.goto(copied);
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
  await waitForPaint(page);
  expect(await pageState(page)).toBe(state);
});

test('while playing, the address follows, and a reload returns to the same time @slow', async ({ page }) => {
  await openPage(page, '#seed=3&servers=4');
  await expect.poll(() => timeInAddress(page)).toBeGreaterThan(40);
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(4);
  const before = timeInAddress(page);
  await page.reload();
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(4);
  expect(await displayedTime(page)).toBeGreaterThanOrEqual(Math.floor(before));
});

const badRun = (code: 'notALink' | 'damaged') => en.notices.badLink({ part: 'run', error: { code, detail: '' } });
const encoded = encodeRun(quietRun());

/** One bad link of each kind. `parse-address.test.ts` covers the rest. */
const BAD: readonly (readonly [what: string, hash: string, sentence: string])[] = [
  ['foreign', '#run=<img src=x onerror=alert(1)>', badRun('notALink')],
  ['changed', `#run=${encoded.slice(0, 9)}A${encoded.slice(10)}`, badRun('damaged')],
  ['a known name that is no scenario', '#scenario=constructor', en.notices.badLink({ part: 'scenario', error: null })],
  ['a time alone', '#t=5', en.notices.badLink({ part: 'link', error: null })],
];

/** Expects a single notice and a new, running cluster of five servers. */
async function expectFresh(page: Page, sentence: string): Promise<void> {
  const notice = page.getByRole('status').filter({ hasText: sentence });
  await expect(notice).toHaveCount(1);
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(5);
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(0);
}

test('an invalid link is explained in one clear sentence, beside a new cluster @slow', async ({ page }) => {
  for (const [i, [what, hash, sentence]] of BAD.entries()) {
    await test.step(what, async () => {
      // The first link is tested on page load, and the others by navigating from a valid link.
      if (i === 0) await openPage(page, hash);
      else {
        await goTo(page, linkTo(quietRun(i, 3), 300 + i));
        await expect.poll(() => displayedTime(page)).toBe(300 + i);
        await expect(page.locator('.notice')).toHaveCount(0);
        await goTo(page, hash);
      }
      await expectFresh(page, sentence);
    });
  }
});

test('an invalid time opens the run at its start @slow', async ({ page }) => {
  await openPage(page, `#run=${encoded}&t=99999999999`);
  await expect(
    page.getByRole('status').filter({ hasText: en.notices.badLink({ part: 'time', error: null }) }),
  ).toHaveCount(1);
  expect(await displayedTime(page)).toBe(0);
});

const scenarios = () => chunkNamed('linkable-scenarios');

test('an address is followed while another run plays, however long it takes to read @slow', async ({ page }) => {
  await page.route(scenarios(), async (route) => {
    await new Promise((resolve) => setTimeout(resolve, 900));
    await route.continue();
  });
  await openPage(page, '#seed=3&servers=5');
  await expect(page).toHaveURL(/#run=/);
  await goTo(page, '#scenario=figure-8&t=900');
  await expect(page.getByText(startingWith(en.scenarioNames['figure-8']))).toBeVisible();
  await expect.poll(() => displayedTime(page)).toBe(900);
});

for (const from of ['#learn', linkTo(quietRun(), 400)]) {
  test(`going back before an address has been read stays there and loses nothing, from ${from} @slow`, async ({
    page,
  }) => {
    const answer = await delayRequests(page, scenarios());
    await page.goto(`./${from}`);
    await expect(page.getByRole('navigation', { name: en.pages.nav })).toBeVisible();
    const asked = page.waitForRequest(scenarios());
    await goTo(page, '#scenario=figure-8&t=900');
    await asked;
    await goTo(page, '#lab');
    const title = page.getByRole('heading', { level: 1 });
    await expect(title).toHaveText(en.lab.heading);
    const arrived = page.waitForResponse(scenarios());
    answer();
    await (await arrived).finished();
    for (let i = 0; i < 10; i++) await waitForPaint(page);
    await expect(title).toHaveText(en.lab.heading);
    expect(page.url()).toContain('#lab');
    await page.getByRole('link', { name: startingWith(en.pages.play) }).click();
    await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(5);
    if (from.includes('run=')) await expect(page).toHaveURL((url) => url.href.includes(from));
  });
}

test('an address that changes while the page still loads is the one that opens @slow', async ({ page }) => {
  const needed = /\/assets\/(?!index-)[^/]*js$/;
  const answer = await delayRequests(page, needed);
  const asked = page.waitForRequest(needed);
  await page.goto('./#learn', { waitUntil: 'commit' });
  await asked;
  await goTo(page, '#scenario=two-leaders&t=1400');
  answer();
  await expect(serversInState(page, 'leader')).toHaveCount(2);
});

test('actions in a run return after another run was opened over it @slow', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 400));
  await page.keyboard.press('2');
  await page.keyboard.press('c');
  await goTo(page, '#scenario=figure-8&t=900');
  await expect(page.getByText(startingWith(en.scenarioNames['figure-8']))).toBeVisible();
  await expect(page.getByRole('button', { name: en.notices.back })).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(serverLocator(page, 2)).toHaveAccessibleName(serverLabel(2, 'crashed'));
  await expect(page.getByText(startingWith(en.scenarioNames['figure-8']))).toBeHidden();
});

test('an address edited in the open page is followed, valid or not @slow', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  await goTo(page, '#run=broken');
  await expectFresh(page, badRun('damaged'));
  await goTo(page, linkTo(quietRun(5, 7), 300));
  await expect(page.getByRole('button', { name: /^S\d, / })).toHaveCount(7);
  await expect.poll(() => displayedTime(page)).toBe(300);
});

test('without storage the page works, and forgets only its settings @slow', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get: () => {
        throw new DOMException('denied', 'SecurityError');
      },
    });
  });
  await openAt(page, quietRun(), 400);
  await page.keyboard.press('Shift+t');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  await page.keyboard.press('Shift+t');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.keyboard.press('4');
  await page.keyboard.press('c');
  await page.reload();
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});
