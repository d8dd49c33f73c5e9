import { findViolations } from '../src/engine/invariants/safety-monitor';
import { SECOND } from '../src/engine/sim';
import { doubleVoteRun } from '../src/testing/runs/double-vote-run';
import { ANY, ANY_TEXT, en, facts, matching, startingWith } from '../src/testing/wording';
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
  await page.getByRole('button', { name: en.app.header.rulesOff(1) }).click();
  await expect(page.getByRole('dialog', { name: en.panels.panels.rules })).toBeVisible();
  await page.keyboard.press('Shift+S');
  const board = page.getByRole('dialog', { name: en.panels.panels.safety });
  await expect(board.getByText(en.ruleSwitch.voteTwice.says)).toBeVisible();
  await expect(
    board.getByText(en.safety.properties.electionSafety.checked!(facts({ elections: 0, leaders: 0 }))),
  ).toBeVisible();
  await page.keyboard.press('Escape');

  await playAtRealSpeed(page);
  await page.keyboard.press('k');
  const violated = en.safety.properties.electionSafety.broken(facts({ term: 1 }), [ANY, ANY]);
  await expect(page.locator('.slot .told')).toHaveText(matching(`${violated} ${en.safety.rulesWereOff([ANY_TEXT])}`));
  await expect(page.getByRole('button', { name: en.app.transport.play, exact: true })).toBeVisible();
  await expect.poll(() => timeInAddress(page)).toBe(broken.at / 1000);
  await expect(serversInState(page, 'leader')).toHaveCount(2);

  await page.locator('.slot__broken').click();
  await expect(board.getByText(startingWith(en.safety.brokenAt(ANY)))).toHaveCount(1);
  await expect(
    board.getByText(en.safety.properties.electionSafety.checked!(facts({ elections: 2, leaders: 2 }))),
  ).toBeVisible();
  const parts = board.getByRole('list', { name: en.safety.proofTitle }).getByRole('button');
  await expect(parts).toHaveCount(broken.proof.length);
  for (const [i, { at }] of broken.proof.entries()) {
    await parts.nth(i).click();
    await expect.poll(() => timeInAddress(page)).toBe(at / 1000);
    // Before the violation the property holds, but the link to the proof remains.
    await expect(board.getByText(startingWith(en.safety.brokenAt(ANY)))).toHaveCount(at < broken.at ? 0 : 1);
  }
  await expect(page.getByRole('img', { name: startingWith(en.safety.markTitle) })).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
});

test('without the fault nothing stops and all properties hold', async ({ page }) => {
  const mended = { ...run, config: { ...run.config, options: { ...run.config.options, off: [] } } };
  await openAt(page, mended, 400);
  await expect(
    page.getByRole('button', { name: matching(en.app.header.rulesOff(1), en.app.header.rulesOff(ANY)) }),
  ).toHaveCount(0);
  await page.keyboard.press('Shift+S');
  const board = page.getByRole('dialog', { name: en.panels.panels.safety });
  await expect(board.getByText(en.safety.holds(null))).toHaveCount(6);
  await expect(board.getByText(startingWith(en.safety.brokenAt(ANY)))).toHaveCount(0);
});

test('the clients’ history can be explored by keyboard', async ({ page }) => {
  const asking = { ...run, config: { ...run.config, options: { ...run.config.options, off: [] } } };
  const clients = { ...asking.config.clients, count: 2, interval: 60_000 };
  await openAt(page, { ...asking, config: { ...asking.config, clients } }, 1200);
  await page.keyboard.press('Shift+S');
  const bars = page.getByRole('toolbar', { name: en.safety.history.title }).getByRole('button');
  await expect(bars.first()).toBeVisible();
  await expect(bars.filter({ hasNot: page.locator('[tabindex="-1"]') }).first()).toHaveAttribute(
    'aria-label',
    startingWith(en.safety.history.laneName(ANY)),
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
  await expect(page.getByText(matching(en.safety.history.empty(ANY)))).toBeVisible();
});
