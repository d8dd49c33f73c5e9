/** A protocol that the reader wrote, from finding its bug to opening it in someone else's sandbox. */

import type { Page } from '@playwright/test';
import { ANY, ANY_TEXT, en, matching, startingWith } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { expect, test } from './helpers.ts';

const leaders = (page: Page) =>
  page.getByRole('button', { name: startingWith(`S${ANY}, ${en.protocolStage.states.ownLeads([])}`) });

test('its mistake is found, and its run opens elsewhere after a click', async ({ page, browser }) => {
  await page.goto('./#write=own');
  await expect(page.getByRole('textbox', { name: en.userProtocol.editor })).toContainText('function receive');
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('button', { name: en.userProtocol.hunt }).click();
  await expect(page.locator('.write__outcome')).toContainText(matching(en.userProtocol.broken(ANY_TEXT)), {
    timeout: 60_000,
  });
  await expect(leaders(page)).toHaveCount(2, { timeout: 30_000 });
  await page.getByRole('button', { name: en.userProtocol.sandbox }).click();
  await expect(page).toHaveURL(/#protocol=own&run=/);

  const other = await (await browser.newContext()).newPage();
  await other.goto(page.url());
  await other.getByRole('button', { name: en.userProtocol.run }).click();
  await expect(leaders(other)).toHaveCount(2, { timeout: 30_000 });
  await other.context().close();
});
