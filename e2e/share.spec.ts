/** The Share dialog, from the sandbox, the editor, and a tour. */

import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import { MARK_LINES } from '../src/engine/scenario-text/syntax/mark-lines';
import { editorAddress } from '../src/store/route.ts';
import { SECRET, withLinksOpened } from '../src/testing/teaching/marked-notes.ts';
import { en, titleOf } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import {
  chooseFromMenu,
  clipboardText,
  emulateReducedMotion,
  expect,
  goTo,
  linkTo,
  openPage,
  quietRun,
  runPaletteCommand,
  shareTo,
  test,
} from './helpers.ts';

test.beforeEach(({ context }) => context.grantPermissions(['clipboard-read', 'clipboard-write']));

const CRASH = linkTo({ ...quietRun(), actions: [{ at: 900_000, action: { type: 'crash', server: 2 } }] }, 1500);
const makeFigure = en.commands.makeFigure.label;
const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });
const code = (page: Page) => page.locator('.share__code');

async function save(page: Page, folder: string, click: () => Promise<void>): Promise<void> {
  const [file] = await Promise.all([page.waitForEvent('download'), click()]);
  await file.saveAs(`${folder}/${file.suggestedFilename()}`);
}

async function openPost(page: Page, folder: string, html: string): Promise<void> {
  writeFileSync(`${folder}/post.html`, `<!doctype html><meta charset="utf-8">${html}`);
  await page.goto(pathToFileURL(`${folder}/post.html`).href);
}

test('five gestures take a run from the sandbox into a page of one’s own', async ({ page }, { outputDir }) => {
  await openPage(page, CRASH);
  await button(page, makeFigure).click();
  await shareTo(page, 'page');
  await save(page, outputDir, () => page.getByRole('link', { name: en.share.page.download }).click());
  await button(page, en.share.copy).click();

  await expect(button(page, en.share.copied)).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await openPost(page, outputDir, await clipboardText(page));
  await expect(page.getByRole('figure')).toContainText('S2');
});

test('five gestures make an animated image and its line of Markdown', async ({ page }, { outputDir }) => {
  await openPage(page, CRASH);
  await button(page, makeFigure).click();
  await shareTo(page, 'image');
  await save(page, outputDir, () => button(page, en.download.formats.animation).click());
  await expect(button(page, en.share.copy)).toBeFocused();
  await page.keyboard.press('Enter');

  await expect(button(page, en.share.copied)).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  const [, altText, file] = /^!\[(.+)\]\((\S+\.svg)\)$/.exec(await clipboardText(page)) ?? [];
  expect(altText).toContain('S2');
  for (const name of [en.share.destinations.slides, en.share.destinations.image])
    await page.getByRole('radio', { name }).check();
  await expect(code(page)).toContainText(file);
  await openPost(page, outputDir, `<img src="${file}">`);
  await expect(page.locator('img')).not.toHaveJSProperty('naturalWidth', 0);
  await page.goto(pathToFileURL(`${outputDir}/${file}`).href);
  await expect(page.locator('animate').first()).toBeAttached();
});

test('the sandbox’s Share leads to an iframe that starts before the move, and both lead to its figure', async ({
  page,
}) => {
  const editor = page.getByRole('textbox', { name: en.editor.editor });
  await openPage(page, CRASH);
  await runPaletteCommand(page, en.commands.share.label);
  await button(page.getByRole('dialog'), makeFigure).click();
  await expect(editor).toContainText('crash S2');
  await page.goBack();
  await expect(editor).toBeHidden();
  await expect(page.locator('[data-server="1"]')).toBeVisible();
  await runPaletteCommand(page, en.commands.share.label);
  await page.getByRole('link', { name: en.panels.share.embed }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(code(page)).toContainText('t=800&');
  await button(page, en.embedBuilder.toFigure).click();
  await expect(editor).toContainText('crash S2');

  await goTo(page, CRASH);
  await goTo(page, '#embed');
  await button(page, en.embedBuilder.figure.lastRun).click();
  await expect(editor).toContainText('crash S2');
});

test('Share loads on request, works by keyboard, and writes a figure’s options into the text', async ({ page }) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await openPage(page, editorAddress('servers 3\n> One.\nnote secret\ncrash S1'));
  const share = button(page, en.editor.actions.share);
  await share.focus();
  const loaded = () => requests.filter((url) => /\/(Share|Downloads|draw-animation)-.*\.js$/.test(url));
  expect(loaded()).toEqual([]);
  await page.keyboard.press('Enter');
  await page.getByRole('radio', { checked: true }).press('ArrowRight');
  await expect(code(page)).toHaveText(/^(?!.*secret).*crash S1/s);
  expect(loaded()).toHaveLength(1);
  await page.getByText(en.share.page.options, { exact: true }).press('Enter');
  await page.getByRole('radio', { name: en.share.page.choices.loop }).press('Space');
  await expect(code(page)).toContainText('figure loop');
  await page.keyboard.press('Escape');
  await expect(share).toBeFocused();
  await expect(page.getByRole('textbox', { name: en.editor.editor })).toContainText('figure loop');
});

test('a link opens the reader’s view at the start, and a figure opens on the step that was chosen', async ({
  page,
}) => {
  await emulateReducedMotion(page);
  await openPage(page, editorAddress('# Mine\nservers 3\n> One.\nelect S1\n> Two.\ncrash S1\n> Three.\nrestart S1'));
  await page.locator('.cm-line', { hasText: 'Two.' }).click();
  await button(page, en.editor.actions.share).click();
  const link = (await code(page).textContent()) ?? '';
  await page.getByRole('radio', { name: en.share.destinations.page }).check();
  const caption = page.locator('.share__figure .figure__caption');
  await expect(caption).toHaveText('Two.');
  await expect(code(page)).toContainText('crash S1\nposter');
  await page.getByLabel(en.share.page.poster).selectOption({ index: 3 });
  await expect(caption).toHaveText('Three.');
  await button(page, en.figure.fromStart).click();
  await expect(caption).toHaveText('One.');
  await page.getByLabel(en.share.page.poster).selectOption({ index: 0 });
  for (const name of [en.share.destinations.image, en.share.destinations.page])
    await page.getByRole('radio', { name }).check();
  await expect(code(page)).toContainText('restart S1');
  await expect(code(page)).not.toContainText('poster');

  await goTo(page, new URL(link).hash);
  await expect(page.locator('.reader__place')).toHaveText('Mine');
  await expect(page).not.toHaveURL(/cue=[1-9]/);
});

test('a tour shares the part that it’s in, also by way of the iframe builder', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#story=tour-2&cue=rival');
  await chooseFromMenu(page, en.tour.more, en.tour.share);
  await expect(code(page)).toContainText('#story=tour-2&cue=rival');
  await page.getByRole('radio', { name: en.share.destinations.page }).check();
  await expect(code(page)).toContainText('name rival');
  const figure = await code(page).textContent();
  await page.getByRole('link', { name: en.share.page.toIframe }).click();
  await expect(code(page)).toContainText('story=tour-2');
  // The code grows when the tour has loaded, which moves the button below it.
  await expect(code(page)).toContainText(titleOf('tour-2/on-majority'));
  await button(page, en.embedBuilder.toFigure).click();
  await expect(code(page)).toHaveText(figure ?? '');
});

test('a strip for phones is one narrow column', async ({ page }) => {
  await openPage(page, editorAddress('servers 3\n> One.\n> Two.\n> Three.\n> Four.'));
  await shareTo(page, 'image');
  const widthOfStrip = async () => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      button(page, en.download.formats.picture).click(),
    ]);
    // A PNG's width is in its header.
    return readFileSync(await file.path()).readUInt32BE(16);
  };
  const usual = await widthOfStrip();
  await page.getByRole('radio', { name: en.share.preview.widths.phone }).check();
  expect(await widthOfStrip()).toBeLessThan(usual / 2);
});

test('a link’s comments stay in the editor, but not in what it shares', async ({ page }) => {
  await openPage(page, editorAddress(`servers 3 // ${SECRET}\n> One.\n${MARK_LINES.en.step}\ncrash S1`));
  await expect(page).toHaveURL(/run=/);
  await page.reload();
  await expect(page.getByRole('textbox', { name: en.editor.editor })).toContainText(SECRET);
  await button(page, en.editor.actions.share).click();
  await expect(page.getByText(en.share.markedCaptions(1))).toBeVisible();
  const links = withLinksOpened(`${page.url()} ${await code(page).textContent()}`);
  expect([links.includes('crash S1'), links.includes(SECRET)]).toEqual([true, false]);
  await page.getByRole('radio', { name: en.share.destinations.page }).check();
  await expect(code(page)).toHaveText(new RegExp(`^(?!.*${SECRET}).*${en.share.page.notice}.*crash S1`, 's'));
});

test('a mistyped note survives a reload, but reaches neither the address bar nor a link', async ({ page }) => {
  await openPage(page, editorAddress(`servers 3\n> One.\nnotes: ${SECRET}`));
  const editor = page.getByRole('textbox', { name: en.editor.editor });
  await expect(page).toHaveURL(/#example&text=$/);
  await page.reload();
  await expect(editor).toContainText(`notes: ${SECRET}`);
  await editor.fill('servers 3\n> One.');
  await expect(page).toHaveURL(/run=/);
  await editor.fill(`servers 3\n> One.\nnots ${SECRET}`);
  await expect(page).toHaveURL(/#example&text=$/);
  await page.reload();
  await expect(editor).toContainText(`nots ${SECRET}`);
  await button(page, en.editor.actions.share).click();
  await expect(page.getByText(en.share.fixFirst)).toBeVisible();
  await expect(code(page)).toHaveCount(0);
});

test('the phone preview has the size of the pasted figure', async ({ page }, { outputDir }) => {
  const caption = 'S1 times out, asks the other servers for their votes, and wins the election with all three of them.';
  await openPage(page, editorAddress(`servers 3\n> ${caption}\nS1 times out\n> Two.\ncrash S1`));
  await shareTo(page, 'page');
  await page.getByRole('radio', { name: en.share.preview.widths.phone }).check();
  const stage = page.locator('.figure__stage');
  await expect(stage).toBeVisible();
  const sizeOfStage = () => stage.evaluate(({ clientWidth, clientHeight }) => [clientWidth, clientHeight]);
  const previewed = await sizeOfStage();
  const font = await stage.evaluate((one) => getComputedStyle(one).fontSize);
  await save(page, outputDir, () => page.getByRole('link', { name: en.share.page.download }).click());
  const style = `width: ${previewed[0]}px; font: ${font} Arial`;
  await openPost(page, outputDir, `<div style="${style}">${await code(page).textContent()}</div>`);
  await expect.poll(sizeOfStage).toEqual(previewed);
});
