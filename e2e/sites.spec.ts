import { threeSites } from '../src/figure/live-cluster.ts';
import { lessonOrThrow } from '../src/testing/runs/scenario-helpers.ts';
import { en } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { expect, linkTo, openPage, runPaletteCommand, test } from './helpers.ts';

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
  await page.getByRole('menuitem', { name: en.move.crash(ohio) }).click();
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

const [{ run, end }] = lessonOrThrow(`${threeSites(en.stage.sites.examples)}\n> Go.\nelect S1`).scenes;
const link = linkTo(run, end / 1000);

test('a site can be crashed on a slide, and the caption names it', async ({ page }) => {
  await openPage(page, link);
  await runPaletteCommand(page, en.commands.lecture.label);
  await page.locator('.slide').getByRole('button', { name: ohio, exact: true }).click();
  await page.getByRole('menuitem', { name: en.move.crash(ohio) }).click();
  await expect(page.locator('[data-server].is-crashed')).toHaveCount(2);
  await expect(page.locator('.slide__caption')).toContainText(ohio);
});

test('an iframe offers the moves on a site that its author allows', async ({ page }) => {
  const site = page.getByRole('button', { name: ohio, exact: true });
  await page.goto(`./embed.html?allow=crash${link}`);
  await site.click();
  await expect(page.getByRole('menuitem')).toHaveText([en.move.crash(ohio)]);
  await page.getByRole('menuitem').click();
  await expect(page.locator('[data-server].is-crashed')).toHaveCount(2);
  await expect(page.locator('.why__sentence')).toContainText(ohio);
  await page.goto(`./embed.html?allow=client${link}`);
  await expect(page.getByRole('button', { name: en.move.write() })).toBeEnabled();
  await expect(site).toHaveCount(0);
});
