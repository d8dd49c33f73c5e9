import { en } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { expect, openPage, test } from './helpers.ts';

const [, ohio] = en.stage.sites.examples;

test('a site goes down with one action, one mark, and one Undo', async ({ page }) => {
  await openPage(page, '#play');
  await page.locator('.few__more').click();
  await page.getByRole('menuitem', { name: en.commands.newCluster.label }).click();
  await page.getByRole('radio', { name: '2+2+1' }).click();
  await page.getByRole('button', { name: en.panels.newCluster.create }).click();
  await expect(page.locator('.stage-line.is-site')).toHaveCount(3);
  await expect(page.locator('.stage-text.is-fault, .stage-line.is-broken-link')).toHaveCount(0);
  await expect(page.locator('[data-server].is-leader')).toHaveCount(1);

  await page.getByRole('button', { name: ohio, exact: true }).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('menuitem', { name: en.stage.sites.crash(ohio) }).click();
  await expect(page.locator('[data-server].is-crashed')).toHaveCount(2);
  expect(await accessibilityViolations(page)).toEqual([]);

  // After a reload, Undo has only the link to go by.
  await page.keyboard.press('ArrowRight');
  await page.reload();
  await expect(page.locator('[data-server].is-crashed')).toHaveCount(2);
  await page.getByRole('button', { name: en.commands.undo.label }).click();
  await expect(page.locator('[data-server].is-crashed')).toHaveCount(0);
  await expect(page.locator('.stage-line.is-site')).toHaveCount(3);
});
