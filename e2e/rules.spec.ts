import { counterexampleScenarioFor } from '../src/content/scenarios';
import { findViolations } from '../src/engine/invariants/safety-monitor';
import { decodeRun } from '../src/engine/share/run-link';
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
  await runPaletteCommand(page, 'Rules');
  const rules = page.getByRole('dialog', { name: 'Rules' });
  await rules.getByRole('link', { name: 'Show the shortest way to break it: A majority is more than half' }).click();
  await expect(rules).toBeHidden();
  await expect(page.locator('.head__off')).toHaveText('1 rule is off');
  await expect(page.getByText('Without “A majority is more than half”').first()).toBeVisible();
  await playAtRealSpeed(page);
  await expect(page.locator('.moment__broken')).toContainText(
    'This happened because “A majority is more than half” was off.',
  );
  await expect.poll(() => timeInAddress(page)).toBe(broken.at / 1000);
  await expect(serversInState(page, 'leader')).toHaveCount(2);
});

test('the cost of a liveness rule is measured on request', async ({ page }) => {
  await openAt(page, quietRun(3, 5), 900);
  await runPaletteCommand(page, 'Rules');
  const rules = page.getByRole('dialog', { name: 'Rules' });
  const cost = rules.getByRole('button', { name: /^Measure the impact/ });
  await expect(cost).toHaveCount(6);
  await cost.and(rules.getByRole('button', { name: /Stay until the removal is committed$/ })).click();
  await expect(
    rules.getByText(/^Time without a leader: \d+\sms with the rule, more than a minute without\.$/),
  ).toBeVisible();
  await expect(rules.getByText('Each number is the median of 20 runs, measured in your browser.')).toBeVisible();
  await expect(cost).toHaveCount(5);
  // Links that the panel has scrolled away look like hidden skip links.
  expect(await accessibilityViolations(page, { except: ['skip-link'] })).toEqual([]);
});

test('with a rule off, a search finds a violation, and the cluster plays into it', async ({ page }) => {
  await presetSettings(page, { motion: 'full' });
  await openAt(page, quietRun(), 400);
  await page.keyboard.press('Shift+B');
  const rules = page.getByRole('dialog', { name: 'Rules' });
  await rules.getByRole('button', { name: 'Find what breaks' }).click();
  await expect(rules.getByText('Turn off at least one rule first.')).toBeVisible();

  await rules.getByRole('checkbox', { name: 'One vote per term' }).click();
  await rules.getByRole('button', { name: 'Find what breaks' }).click();
  await expect(rules.getByText(/^Election Safety was violated: S\d and S\d were both elected/)).toBeVisible();
  await expect(rules.getByText(/^The search found a run with \d+ actions? that violates/)).toBeVisible();
  await rules.getByRole('button', { name: 'Show this run' }).click();
  await expect(rules).toBeHidden();

  // It plays from before the first action, and stops where the promise breaks.
  const broken = page.locator('.sandbox__words').getByText(/^Election Safety was violated/);
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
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

test('a search that finds nothing can be paused, resumed and cancelled', async ({ page }) => {
  await openAt(page, quietRun(), 400);
  await runPaletteCommand(page, 'Break Raft');
  const rules = page.getByRole('dialog', { name: 'Rules' });
  await rules.getByRole('checkbox', { name: /^Returning servers don’t disrupt/ }).click();
  await rules.getByLabel(/^Seed/).fill('4294967296');
  await expect(rules.getByText(/The seed must be a whole number/)).toBeVisible();
  await expect(rules.getByRole('button', { name: 'Find what breaks' })).toBeDisabled();
  await rules.getByLabel(/^Seed/).fill('7');
  await rules.getByRole('button', { name: 'Find what breaks' }).click();

  const tried = async () =>
    Number(
      /^Tried ([\d,]+) of up to/.exec((await rules.getByText(/^Tried /).textContent()) ?? '')?.[1].replaceAll(',', ''),
    );
  await expect.poll(tried).toBeGreaterThan(500);
  await rules.getByRole('button', { name: 'Pause' }).click();
  await expect(rules.getByText('Paused')).toBeVisible();
  const held = await tried();
  await rules.getByRole('button', { name: 'Resume' }).click();
  await expect.poll(tried).toBeGreaterThan(held);
  // The search goes on while the panel is closed.
  await page.keyboard.press('Escape');
  await expect(rules).toBeHidden();
  await runPaletteCommand(page, 'Break Raft');
  await expect.poll(tried).toBeGreaterThan(held);
  await rules.getByRole('button', { name: 'Cancel' }).click();
  await expect(rules.getByText(/^Tried /)).toHaveCount(0);
  await expect(rules.getByRole('button', { name: 'Find what breaks' })).toBeEnabled();
});
