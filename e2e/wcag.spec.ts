/** Tests the WCAG 2.2 AA criteria that automated tools can't check, by number. For 2.3.1, see also `rest.spec.ts`. */

import { en, inState } from '../src/testing/wording';
import {
  displayedTime,
  expect,
  openAt,
  openInspector,
  openPage,
  openSendForm,
  quietRun,
  runPaletteCommand,
  serverLocator,
  test,
  waitForPaint,
} from './helpers.ts';
import { describeFocus } from './keyboard-access.ts';

test.use({ drawers: ['timeline'] });

test('2.1.4, 2.2.2, 2.5.7, 4.1.3: keys can be turned off, motion stops, nothing needs a drag, what happens is said', async ({
  page,
}) => {
  await openAt(page, quietRun(3, 5, 100), 1500);
  // 2.5.7: a single click seeks to a time or a key moment, without dragging.
  const line = await page.getByRole('group', { name: en.tables.timeline.title }).boundingBox();
  const handle = await page.getByRole('slider', { name: en.tables.timeline.slider }).boundingBox();
  if (line === null || handle === null) throw new Error('There is no timeline.');
  await page.mouse.click(line.x + line.width * 0.4, handle.y + handle.height / 2);
  await expect.poll(() => displayedTime(page)).not.toBe(1500);
  await waitForPaint(page);
  const there = page.url();
  await page.getByRole('toolbar', { name: en.tables.timeline.moments }).getByRole('button').first().click();
  await expect.poll(() => page.url()).not.toBe(there);
  await runPaletteCommand(page, en.commands.partition.label);
  await expect(page.getByRole('dialog').getByRole('radio').first()).toBeVisible();
  await page.keyboard.press('Escape');

  // 4.1.3: results and problems are announced without moving the focus.
  await serverLocator(page, 4).click();
  await page.keyboard.press('c');
  const before = await page.evaluate(describeFocus);
  await expect(page.getByRole('status').filter({ hasText: /\S/ }).first()).toBeVisible();
  expect(await page.evaluate(describeFocus)).toEqual(before);

  // 2.2.2: one click stops all motion.
  const moving = await displayedTime(page);
  await page
    .getByRole('group', { name: en.app.transport.label })
    .getByRole('button', { name: en.app.transport.play })
    .click();
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(moving);
  await page
    .getByRole('group', { name: en.app.transport.label })
    .getByRole('button', { name: en.app.transport.pause })
    .click();
  await waitForPaint(page);
  const stopped = await displayedTime(page);
  await waitForPaint(page);
  expect(await displayedTime(page)).toBe(stopped);
  const moves = () => document.getAnimations().filter((one) => one.playState === 'running').length;
  await expect.poll(() => page.evaluate(moves)).toBe(0);

  // 2.1.4: single-key shortcuts can be turned off, and never act in text fields.
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
  await openSendForm(page);
  await page.getByRole('textbox', { name: en.client.operation }).fill('');
  await page.getByRole('textbox', { name: en.client.operation }).press('c');
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
  await runPaletteCommand(page, en.commands.settings.label);
  await page.getByRole('combobox', { name: en.panels.settings.shortcuts }).selectOption('off');
  await page.keyboard.press('Escape');
  await page.keyboard.press('c');
  await page.keyboard.press('k');
  await waitForPaint(page);
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
  expect(await displayedTime(page)).toBe(stopped);
});

test('1.4.12: with spaced letters nothing is cut', async ({ page }) => {
  await openPage(page, '#scenario=two-leaders&t=1400');
  await expect(page.locator('.why__sentence')).toHaveText(/S\d/);
  // WCAG requires support for a user's own style sheet.
  await page.evaluate(() => {
    const sheet = document.createElement('style');
    sheet.textContent =
      '* { letter-spacing: 0.12em !important; word-spacing: 0.16em !important; line-height: 1.5 !important } p { margin-bottom: 2em !important }';
    document.head.append(sheet);
  });
  await expect(page.locator('html')).toHaveAttribute('data-spaced');
  for (const open of [openSendForm, openInspector]) {
    await expect(await open(page)).toBeVisible();
    const cut = await page
      .locator('.operation > *, .fact, .memory__name, .head__run')
      .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.outerHTML));
    expect(cut).toEqual([]);
  }
});
