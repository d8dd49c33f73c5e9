/** Turning a run into a scenario, from the sandbox or from a pasted link. */
import type { Page } from '@playwright/test';
import { draftTexts } from '../src/i18n/en/scenario-text/drafts.ts';
import { en } from '../src/testing/wording';
import {
  emulateReducedMotion,
  expect,
  goTo,
  linkTo,
  openAt,
  openPage,
  pageState,
  quietRun,
  serverIdOf,
  serversInState,
  test,
} from './helpers.ts';

const { label } = en.commands.makeFigure;
const MINE = '# Mine\nservers 3\n> See ';
const editorOf = (page: Page) => page.getByRole('textbox', { name: en.editor.editor });
const savedTexts = (page: Page) =>
  page.evaluate(() => Object.entries(localStorage).flatMap(([key, text]) => (/\.example(\.|$)/.test(key) ? text : [])));

async function paste(page: Page, text: string): Promise<void> {
  await editorOf(page).evaluate((editor, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

test('on a phone, a move becomes a new scenario, and Back returns to the run', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await emulateReducedMotion(page);
  await openPage(page, '#example');
  const showText = () => page.getByRole('button', { name: en.editor.text, exact: true }).click();
  await showText();
  await editorOf(page).fill(MINE);
  await goTo(page, linkTo(quietRun(), 900));
  const button = page.getByRole('button', { name: label, exact: true });
  const leader = await serverIdOf(serversInState(page, 'leader'));
  await expect(button).toHaveCount(0);
  await page.getByRole('button', { name: en.move.crash(leader), exact: true }).click();
  await expect(button).toBeInViewport({ ratio: 1 });
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  const before = await pageState(page);

  await button.click();
  await showText();
  await expect(editorOf(page)).toContainText(`crash S${leader}`);
  await editorOf(page).press('ControlOrMeta+End');
  await editorOf(page).pressSequentially('// Edited');
  expect((await savedTexts(page)).sort()).toEqual([MINE, expect.stringContaining('// Edited')]);

  await page.goBack();
  await expect(button).toBeVisible();
  await expect.poll(() => pageState(page)).toBe(before);
});

test('a pasted link becomes a scenario that says where it stops, unless it is part of a caption', async ({ page }) => {
  const actions = [
    { at: 900_000, action: { type: 'crash', server: 2 } },
    { at: 1_500_000, action: { type: 'addServer' } },
  ] as const;
  const link = `https://example.org/${linkTo({ ...quietRun(), actions }, 2500)}`;
  await openPage(page, '#example');
  await editorOf(page).fill(MINE);
  await paste(page, link);
  await expect(editorOf(page)).toContainText(`> See ${link}`);

  await editorOf(page).press('ControlOrMeta+a');
  await paste(page, 'https://example.org/#run=AQBAAP-5');
  await expect(page.getByRole('alert')).toHaveText(en.editor.unreadable);
  await paste(page, 'https://example.org/#protocol=paxos');
  await expect(page.getByRole('alert')).toContainText(draftTexts.refusals.protocol);
  await expect(page.getByRole('link', { name: en.panels.makeFigure.iframe })).toBeVisible();

  await paste(page, link);
  await expect(editorOf(page)).toContainText('crash S2');
  await expect(page.getByRole('status').getByText(draftTexts.ends.membership)).toBeVisible();
  await page.goBack();
  await expect(editorOf(page)).toContainText('# Mine');
});

test('a run with several groups is offered an iframe', async ({ page }) => {
  const run = quietRun();
  await openAt(page, { ...run, config: { ...run.config, groups: 2 } }, 900);
  await page.getByRole('button', { name: en.app.header.menu }).click();
  const share = page.getByRole('menuitem', { name: en.commands.share.label });
  await expect(share).toBeVisible();
  await expect(page.getByRole('menuitem', { name: label })).toHaveCount(0);
  await share.click();
  await page.getByRole('link', { name: en.panels.share.embed }).click();
  await expect(page.locator('iframe')).toBeVisible();
  await expect(page.getByRole('button', { name: en.embedBuilder.toFigure })).toHaveCount(0);
});

test('the button leaves room for the menu in a crowded header', async ({ page }) => {
  const link = linkTo({ ...quietRun(), actions: [{ at: 900_000, action: { type: 'crash', server: 2 } }] }, 1000);
  for (const [width, back] of [
    [320, '&back=challenge:x.1'],
    [800, ''],
    [920, ''],
  ] as const) {
    await page.setViewportSize({ width, height: 700 });
    await openPage(page, link + back);
    for (const name of [label, en.app.header.menu])
      await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
  }
});
