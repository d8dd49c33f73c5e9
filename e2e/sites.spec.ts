import { threeSites } from '../src/figure/live-cluster.ts';
import { lessonOrThrow } from '../src/testing/runs/scenario-helpers.ts';
import { en } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { expect, linkTo, openPage, playAtRealSpeed, runPaletteCommand, serverLocator, test } from './helpers.ts';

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

test('an engineer builds their own sites, adds a server, and moves the leader to it', async ({ page }) => {
  const { newCluster: words, sliders } = en.panels;
  const names = ['Dublin', 'London', 'Stockholm'];
  await openPage(page, '#play');
  await runPaletteCommand(page, en.commands.newCluster.label);
  await page.getByRole('radio', { name: '1+1+1' }).click();
  for (const [i, name] of names.entries()) await page.getByRole('textbox', { name: words.site(i + 1) }).fill(name);
  for (const preset of ['3+2', words.oneSite, '1+1+1']) await page.getByRole('radio', { name: preset }).click();
  for (const [i, name] of names.entries())
    await expect(page.getByRole('textbox', { name: words.site(i + 1) })).toHaveValue(name);
  await page.getByLabel(words.serversIn(names[0])).selectOption('2');
  const trip = page.getByLabel(sliders.roundTrip(names[0], names[2]));
  await trip.fill('38 s');
  await expect(trip).toHaveAttribute('aria-invalid', 'true');
  await expect(page.getByRole('button', { name: words.create })).toBeDisabled();
  await trip.fill('３８');
  await page.keyboard.press('Escape');
  await expect(trip).toHaveCount(0);
  await runPaletteCommand(page, en.commands.newCluster.label);
  await expect(trip).toHaveValue('３８');
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('button', { name: words.create }).click();
  await expect(page.locator('[data-server]')).toHaveCount(4);
  await expect(page.locator('.stage')).toContainText('38');
  await playAtRealSpeed(page);
  await expect(page.locator('[data-server].is-leader')).toHaveCount(1);

  await page.getByRole('button', { name: names[2], exact: true }).click();
  await page.getByRole('menuitem', { name: en.move.addServer() }).click();
  await serverLocator(page, 5).click();
  // The menu offers the move only once S5 has caught up and can vote.
  await expect(async () => {
    await page.locator('.selection-card').getByRole('button', { name: en.app.few.more }).click();
    await page.getByRole('menuitem', { name: en.commands.transfer.label }).click({ timeout: 2000 });
  }).toPass();
  await expect(page.locator('[data-server="5"].is-leader')).toHaveCount(1);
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

test('the Embed page keeps Data centers in an image and in an iframe', async ({ page }) => {
  await page.goto('#embed');
  await page.getByRole('radio', { name: en.embedBuilder.figure.sources.sites }).check();
  await page.getByRole('radio', { name: en.share.destinations.image }).check();
  const post = page.locator('.download');
  await post.getByRole('button', { name: en.download.formats.picture }).click();
  await expect(post.getByRole('textbox')).toHaveValue(new RegExp(ohio));
  await page.getByRole('radio', { name: en.share.destinations.page }).check();
  await page.getByRole('link', { name: en.share.page.toIframe }).click();
  await expect(page.frameLocator('iframe').getByRole('button', { name: ohio, exact: true })).toBeVisible();
});

test('a cluster keeps its sites when its logs are opened as text', async ({ page }) => {
  await openPage(page, link);
  await runPaletteCommand(page, en.commands.ask.label);
  await page.getByRole('link', { name: en.editor.answers.edit }).click();
  await expect(page.getByRole('textbox', { name: en.editor.editor })).toContainText(`site ${ohio}: S3 S4`);
});

test('the hint about dragging leaves its place to the round trips', async ({ page }) => {
  await openPage(page, link);
  await expect(page.getByRole('button', { name: ohio, exact: true })).toBeVisible();
  await expect(page.getByText(en.app.byHand.hint)).toHaveCount(0);
});

test('the article’s two rows of moves don’t touch', async ({ page }) => {
  await page.goto('book.html');
  await page
    .locator('figure', { hasText: `crash ${ohio}` })
    .first()
    .scrollIntoViewIfNeeded();
  const rows = page.locator('.live:has(.live__actions + .live__actions) .live__actions');
  const [upper, lower] = [(await rows.first().boundingBox())!, (await rows.last().boundingBox())!];
  expect(lower.y - upper.y - upper.height).toBeGreaterThan(2);
});
