import { counterexampleScenarioFor } from '../src/content/scenarios';
import { findViolations } from '../src/engine/invariants/safety-monitor';
import { decodeRun } from '../src/engine/share/run-link';
import { ANY, ANY_TEXT, en, facts, inOrder, matching, startingWith } from '../src/testing/wording';
import { accessibilityViolations } from './axe';
import {
  displayedTime,
  expect,
  openAt,
  playAtRealSpeed,
  presetSettings,
  quietRun,
  runPaletteCommand,
  serverLocator,
  serversInState,
  test,
  timeInAddress,
} from './helpers';

test.use({ drawers: ['timeline'] });

const { run, until } = counterexampleScenarioFor('quorumHalf');
const [broken] = findViolations(run, until);

test('the shortest way to break a rule opens from the list, and stops at the violation', async ({ page }) => {
  await presetSettings(page, { motion: 'full' });
  await openAt(page, quietRun(3, 5), 900);
  await runPaletteCommand(page, en.commands.rules.label);
  const rules = page.getByRole('dialog', { name: en.panels.panels.rules });
  await rules.getByText(en.dialogs.rules.moreRules).click();
  await rules.getByRole('link', { name: en.dialogs.rules.shortestOf(en.ruleNames.quorumHalf) }).click();
  await expect(rules).toBeHidden();
  await expect(page.locator('.head__off')).toHaveText(en.app.header.rulesOff(1));
  await expect(page.getByText(en.scenarioNames['break-quorumHalf']).first()).toBeVisible();
  await playAtRealSpeed(page);
  await expect(page.locator('.slot__broken')).toHaveAccessibleName(
    inOrder(en.safety.rulesWereOff([en.ruleNames.quorumHalf])),
  );
  await expect.poll(() => timeInAddress(page)).toBe(broken.at / 1000);
  await expect(serversInState(page, 'leader')).toHaveCount(2);
});

test('the cost of a liveness rule is measured on request', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  await runPaletteCommand(page, en.commands.rules.label);
  const rules = page.getByRole('dialog', { name: en.panels.panels.rules });
  const cost = rules.getByRole('button', { name: startingWith(en.dialogs.rules.measureOf(ANY_TEXT)) });
  await rules.getByText(en.dialogs.rules.moreRules).click();
  await expect(cost).toHaveCount(6);
  await cost.and(rules.getByRole('button', { name: matching(en.ruleNames.removeSelfEarly) })).click();
  await expect(rules.getByText(matching(en.dialogs.rules.measured('leaderless', ANY, null)))).toBeVisible();
  await expect(rules.getByText(en.dialogs.rules.runs(20))).toBeVisible();
  await expect(cost).toHaveCount(5);
  // Axe mistakes links that are scrolled out of the panel's view for hidden skip links.
  expect(await accessibilityViolations(page, { except: ['skip-link'] })).toEqual([]);
});

test('with a rule off, a search finds a violation, and the cluster plays into it', async ({ page }) => {
  await presetSettings(page, { motion: 'full' });
  await openAt(page, quietRun(), 400);
  await page.keyboard.press('Shift+B');
  const rules = page.getByRole('dialog', { name: en.panels.panels.rules });
  await rules.getByRole('checkbox', { name: en.ruleNames.voteTwice }).click();
  await rules.getByRole('button', { name: en.violationSearch.hunt }).click();
  await expect(
    rules.getByText(matching(en.safety.properties.electionSafety.broken(facts({}), [ANY, ANY]))),
  ).toBeVisible();
  await expect(rules.getByText(matching(en.violationSearch.found(ANY), en.violationSearch.found(1)))).toBeVisible();
  await rules.getByRole('button', { name: en.violationSearch.show }).click();
  await expect(rules).toBeHidden();

  // Playback starts before the first action and stops at the safety violation.
  const broken = page
    .locator('.sandbox__words')
    .getByText(matching(en.safety.properties.electionSafety.broken(facts({}), [ANY, ANY])));
  await expect(page.getByRole('button', { name: en.app.transport.pause })).toBeVisible();
  await expect(broken).toBeHidden();
  await expect(broken).toBeVisible({ timeout: 30_000 });
  await expect(serverLocator(page, 3)).toBeVisible();
  await expect.poll(() => page.url()).toContain('#run=');
  const found = decodeRun(/#run=([\w-]+)/.exec(page.url())?.[1] ?? '');
  if (!found.ok) throw new Error(found.error);
  expect(found.value.config.options.off).toEqual(['voteTwice']);
  const [violation] = findViolations(found.value, 60_000_000);
  expect(violation.at / 1000).toBe(timeInAddress(page));
  expect(await displayedTime(page)).toBe(Math.floor(violation.at / 1000));
});

test('a search that finds nothing can be paused, resumed and canceled', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  await runPaletteCommand(page, en.commands.rules.also![0]);
  const rules = page.getByRole('dialog', { name: en.panels.panels.rules });
  await rules.getByText(en.dialogs.rules.moreRules).click();
  await rules.getByRole('checkbox', { name: startingWith(en.ruleNames.timerOnAnyRpc) }).click();
  await rules.getByLabel(startingWith(en.violationSearch.seed)).fill('4294967296');
  await expect(rules.getByText(en.violationSearch.seedFault)).toBeVisible();
  await expect(rules.getByRole('button', { name: en.violationSearch.hunt })).toBeDisabled();
  await rules.getByLabel(startingWith(en.violationSearch.seed)).fill('7');
  await rules.getByRole('button', { name: en.violationSearch.hunt }).click();

  const tried = async () =>
    Number(
      matching(en.violationSearch.hunting(ANY, ANY, ANY))
        .exec((await rules.getByText(matching(en.violationSearch.hunting(ANY, ANY, ANY))).textContent()) ?? '')?.[1]
        .replaceAll(',', ''),
    );
  await expect.poll(tried).toBeGreaterThan(500);
  await rules.getByRole('button', { name: en.violationSearch.pause }).click();
  await expect(rules.getByText(en.violationSearch.paused)).toBeVisible();
  const held = await tried();
  await rules.getByRole('button', { name: en.violationSearch.resume }).click();
  await expect.poll(tried).toBeGreaterThan(held);
  // The search goes on while the panel is closed.
  await page.keyboard.press('Escape');
  await expect(rules).toBeHidden();
  await runPaletteCommand(page, en.commands.rules.also![0]);
  await expect.poll(tried).toBeGreaterThan(held);
  await rules.getByRole('button', { name: en.violationSearch.cancel }).click();
  await expect(rules.getByText(matching(en.violationSearch.hunting(ANY, ANY, ANY)))).toHaveCount(0);
  await expect(rules.getByRole('button', { name: en.violationSearch.hunt })).toBeEnabled();
});
