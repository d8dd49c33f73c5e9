import { counterexampleScenarioFor } from '../src/content/scenarios';
import { findViolations } from '../src/engine/invariants/safety-monitor';
import { en, inOrder } from '../src/testing/wording';
import {
  expect,
  openAt,
  playAtRealSpeed,
  presetSettings,
  quietRun,
  runPaletteCommand,
  serversInState,
  test,
  timeInAddress,
} from './helpers';

test.use({ drawers: ['timeline'] });

const { run, until } = counterexampleScenarioFor('quorumHalf');
const [broken] = findViolations(run, until);

test('the shortest way to break a rule opens by way of Practice, and stops at the violation', async ({ page }) => {
  await presetSettings(page, { motion: 'full' });
  await openAt(page, quietRun(3, 5), 900);
  await runPaletteCommand(page, en.commands.rules.label);
  const rules = page.getByRole('dialog', { name: en.panels.panels.rules });
  await rules.getByText(en.dialogs.rules.moreRules).click();
  await rules.getByRole('link', { name: inOrder(en.dialogs.rules.practice, en.ruleNames.quorumHalf) }).click();
  const [title, watch] = [en.failures.titles.quorumHalf, en.failures.examples.quorumHalf];
  await page.getByRole('link', { name: title }).click();
  await expect(rules).toBeHidden();
  await expect(page.locator('.head__off')).toHaveText(en.app.header.rulesOff(1));
  await expect(page.locator('.head__run')).toHaveText(title);
  await page.reload();
  await expect(page.locator('.told')).toContainText(watch);
  await playAtRealSpeed(page);
  await page.keyboard.press('Space');
  await expect(page.locator('.slot__broken')).toHaveAccessibleName(
    inOrder(en.safety.rulesWereOff([en.ruleNames.quorumHalf])),
  );
  await expect.poll(() => timeInAddress(page)).toBe(broken.at / 1000);
  await expect(serversInState(page, 'leader')).toHaveCount(2);
  await page.getByRole('link', { name: en.practice.groups.majority?.[0] }).click();
  await expect(page.getByRole('link', { name: title })).toContainText(en.progress.done);
});

test.describe('on a phone in Chinese', () => {
  test.use({ drawers: [], viewport: { width: 390, height: 664 }, hasTouch: true, locale: 'zh-CN' });

  test('an example’s header fits, so Play stays in view', async ({ page }) => {
    await page.goto('./#practice&rule=timeouts');
    await page.locator('a[href*="back=example:noPreVote"]').click();
    await expect(page.locator('.head__back, .head__off')).toHaveCount(3);
    await page.evaluate(() => document.fonts.ready);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await page.locator('.head__next > span').evaluate((label) => label.scrollWidth - label.clientWidth)).toBe(0);
  });
});
