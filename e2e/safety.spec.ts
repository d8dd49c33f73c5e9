import { findViolations } from '../src/engine/invariants/safety-monitor';
import { SECOND } from '../src/engine/sim';
import { doubleVoteRun } from '../src/testing/runs/double-vote-run';
import { accessibilityViolations } from './axe';
import {
  displayedTime,
  expect,
  linkTo,
  openAt,
  openPage,
  playAtRealSpeed,
  presetSettings,
  serversInState,
  test,
  timeInAddress,
} from './helpers';

test.use({ drawers: ['timeline'] });

const run = doubleVoteRun();
const [broken] = findViolations(run, SECOND);

test('a violation stops playback; the panel proves it, and each step leads to its instant', async ({ page }) => {
  await presetSettings(page, { motion: 'full' });
  await openPage(page, linkTo(run, 40));
  await page.getByRole('button', { name: '1 rule is off' }).click();
  await expect(page.getByRole('dialog', { name: 'Rules' })).toBeVisible();
  await page.keyboard.press('Shift+S');
  const board = page.getByRole('dialog', { name: 'Safety checks' });
  await expect(board.getByText('Each server votes for at most one candidate per term (§5.2).')).toBeVisible();
  await expect(board.getByText('0 elections, 0 leaders')).toBeVisible();
  await page.keyboard.press('Escape');

  await playAtRealSpeed(page);
  await page.keyboard.press('k');
  const notice = page.getByText(/^Election Safety was violated: S\d and S\d were both elected in term 1\.$/);
  await expect(notice).toBeVisible();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect.poll(() => timeInAddress(page)).toBe(broken.at / 1000);
  await expect(serversInState(page, 'leader')).toHaveCount(2);

  await page.getByRole('button', { name: 'Show the proof' }).click();
  await expect(board.getByText(/^violated at \d+/)).toHaveCount(1);
  await expect(board.getByText('2 elections, 2 leaders')).toBeVisible();
  const parts = board.getByRole('list', { name: 'Proof' }).getByRole('button');
  await expect(parts).toHaveCount(broken.proof.length);
  for (const [i, { at }] of broken.proof.entries()) {
    await parts.nth(i).click();
    await expect.poll(() => timeInAddress(page)).toBe(at / 1000);
    // Before the violation the property holds, but the link to the proof remains.
    await expect(board.getByText(/^violated at \d+/)).toHaveCount(at < broken.at ? 0 : 1);
  }
  await expect(page.getByRole('img', { name: /^Proof that a property was violated: / })).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
});

test('without the fault nothing stops and all properties hold', async ({ page }) => {
  const mended = { ...run, config: { ...run.config, options: { ...run.config.options, off: [] } } };
  await openAt(page, mended, 400);
  await expect(page.getByRole('button', { name: /rules? (is|are) off$/ })).toHaveCount(0);
  await page.keyboard.press('Shift+S');
  const board = page.getByRole('dialog', { name: 'Safety checks' });
  await expect(board.getByText('holds')).toHaveCount(6);
  await expect(board.getByText(/^violated at/)).toHaveCount(0);
});

test('the clients’ history can be explored by keyboard', async ({ page }) => {
  const asking = { ...run, config: { ...run.config, options: { ...run.config.options, off: [] } } };
  const clients = { ...asking.config.clients, count: 2, interval: 60_000 };
  await openAt(page, { ...asking, config: { ...asking.config, clients } }, 1200);
  await page.keyboard.press('Shift+S');
  const bars = page.getByRole('toolbar', { name: 'What clients saw' }).getByRole('button');
  await expect(bars.first()).toBeVisible();
  await expect(bars.filter({ hasNot: page.locator('[tabindex="-1"]') }).first()).toHaveAttribute(
    'aria-label',
    /^Client \d, /,
  );
  await bars.last().focus();
  await page.keyboard.press('Home');
  await expect(bars.first()).toBeFocused();
  const before = await displayedTime(page);
  await page.keyboard.press('Enter');
  await expect.poll(() => displayedTime(page)).toBeLessThan(before);
});

test('the clients’ history says since when it is empty', async ({ page }) => {
  await page.goto('./#protocol=paxos&scenario=one-value&t=9000');
  await expect.poll(() => displayedTime(page)).toBe(9000);
  await page.keyboard.press('Shift+S');
  await expect(page.getByText(/^No client requests since \d/)).toBeVisible();
});
