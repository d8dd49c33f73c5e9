/** Turning a tour into a lecture or a blog post. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { faultsOfDeck, partsOfDeck } from '../src/testing/teaching/deck-faults.ts';
import { ANY, captionOf, en, exactly, lineOf, matching, titleOf } from '../src/testing/wording';
import { chooseFromMenu, emulateReducedMotion, expect, openPage, test } from './helpers.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
async function tick(page: Page, ...names: string[]) {
  await page.getByText(en.teach.parts).click();
  for (const name of names) await page.getByRole('checkbox', { name, exact: true }).check();
}
const chosen = (page: Page, name: string) => page.locator('.parts__chosen').getByRole('button', { name, exact: true });

test('some parts become a lecture with a changed sentence, and a sheet with its solutions', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./#teach');
  await tick(page, titleOf('tour/lacks'), titleOf('tour-2/on-majority'));
  await expect(page.getByText(exactly(en.teach.ticked(2, ANY)))).toBeVisible();
  await chosen(page, en.teach.editCopy).click();
  await button(page, en.lectureEditor.editStep(2)).click();
  await button(page, en.lectureEditor.split).click();
  await page.getByRole('button', { name: captionOf('tour-2/rival') }).click();
  await page.getByRole('textbox', { name: en.lectureEditor.caption }).fill('Watch!');
  await expect(page.getByRole('button', { name: /Watch!/ })).toBeVisible();

  await button(page, en.teach.download).click();
  await page.getByRole('link', { name: en.download.sheet }).click();
  await expect(page.locator('.exercise')).toHaveCount(2);
  await expect(page.locator('.solution--written .tick').first()).toBeVisible();

  await page.goto('./#teach');
  await page.getByRole('link', { name: matching(en.lectureEditor.presentOf(en.teach.lectureOf(ANY))) }).click();
  await page.keyboard.press('End');
  await expect(page.getByRole('main')).toContainText(lineOf('tour-2/on-majority', 'rule'));
});

test('a copy of a tour’s text follows the preview, and a step can be skipped or reworded', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#story=tour-2');
  await chooseFromMenu(page, en.tour.more, en.tour.makeItYours);
  await button(page, titleOf('tour-2/on-majority')).click();
  await button(page, en.pages.story.next).click();
  await expect(page.locator('.cm-activeLine')).toBeInViewport();
  await expect(page.locator('.cm-activeLine')).toContainText(lineOf('tour-2/uncopied', '>'));
  await chooseFromMenu(page, en.editor.step.menu, en.editor.step.skip);
  await expect(page.locator('.story-editor__sentence')).toContainText(captionOf('tour-2/rival'));
  await page.locator('.cm-activeLine').click();
  await page.keyboard.press('End');
  await page.keyboard.type(' Watch!');
  await expect(page.locator('.story-editor__sentence')).toContainText('Watch!');
});

test('no text replaces another, and the last letters survive a reload', async ({ page }) => {
  await page.goto('./#home');
  await page.evaluate(() => localStorage.setItem('raftarium.example', '# Erster\nservers 3'));
  await openPage(page, '#story=tour-2&cue=index');
  await chooseFromMenu(page, en.tour.more, en.tour.makeItYours);
  await expect(page.locator('.cm-activeLine')).toContainText(lineOf('tour-2/index', '>'));
  await page.locator('.cm-content').focus();
  await page.keyboard.type('XY');
  await page.reload();
  // The editor draws only the lines near the visible ones.
  await page.locator('.cm-scroller').evaluate((box) => box.scrollBy(0, box.clientHeight));
  await expect(page.locator('.cm-content')).toContainText('XY');
  await button(page, en.editor.examples).click();
  await page.getByRole('menuitem').first().click();
  await page.locator('.cm-content').fill('# Third\nservers 5');
  await chooseFromMenu(page, en.editor.actions.menu, en.editor.own);
  await expect(page.getByRole('list', { name: en.scenarioList.title }).locator('.scenario-card__title')).toHaveText([
    'Third',
    titleOf('tour-2'),
    'Erster',
  ]);
});

test('a double click on Undo only restores the lecture', async ({ page }) => {
  const { more, remove, undo, unnamed } = en.lectureEditor;
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#teach');
  await button(page, en.lectureEditor.new).click();
  await expect(page).toHaveURL(/#teach=/);
  await page.goBack();
  await chooseFromMenu(page, more(unnamed(1)), remove);
  await button(page, undo).dblclick({ delay: 60 });
  await expect(page.locator('.lectures__row > a')).toHaveText([unnamed(1)]);
  await expect(page).toHaveURL(/#teach$/);
});

test('Undo never leaves a different step open for editing', async ({ page }) => {
  const { addText, removeStep, editStep, undo } = en.lectureEditor;
  await page.goto('./#teach');
  for (const name of [en.lectureEditor.new, addText, addText, removeStep(1), editStep(1)])
    await button(page, name).click();
  await button(page, undo).dblclick();
  await expect(page.locator('.editor__step')).toHaveCount(2);
  await expect(page.locator('.editor__words')).toHaveCount(0);

  await button(page, removeStep(2)).click();
  await expect(page.locator('.editor__step')).toHaveCount(1);
  await page.keyboard.press('Control+z');
  await expect(page.locator('.editor__step')).toHaveCount(2);
});

test('one part is embedded in a post that has only the files of the embed', async ({ page, browser }) => {
  await emulateReducedMotion(page);
  await page.goto('./#teach');
  await tick(page, titleOf('tour-2/on-majority'));
  await chooseFromMenu(page, en.lectureEditor.more(titleOf('tour-2/on-majority')), en.teach.embed);
  const builder = page.locator('.builder__code');
  await builder.getByLabel(en.embedBuilder.files.address).fill('/raftarium');
  const download = page.waitForEvent('download');
  await builder.getByRole('button', { name: en.embedBuilder.files.download }).click();
  const files = unzipSync(readFileSync(await (await download).path()));
  expect(Object.keys(files)).toContain('raftarium/licences.txt');
  const post = await page.locator('.share__code').innerText();
  const blog = createServer(({ url = '' }, response) => {
    const name = new URL(url, 'http://127.0.0.1').pathname.slice(1).replace(/\/$/, '/index.html');
    const type = { js: 'javascript', css: 'css' }[name.replace(/.*\./, '')] ?? 'html';
    response.writeHead(200, { 'Content-Type': `text/${type}; charset=utf-8`, Connection: 'close' });
    response.end(name === '' ? post : files[name]);
  }).unref();
  await once(blog.listen(0, '127.0.0.1'), 'listening');

  const reader = await browser.newPage({ reducedMotion: 'reduce' });
  await reader.goto(`http://127.0.0.1:${(blog.address() as AddressInfo).port}/`);
  await expect(reader.locator('iframe')).toHaveAttribute(
    'title',
    `${en.chapters['tour-2'].title}: ${titleOf('tour-2/on-majority')}`,
  );
  const embed = reader.frameLocator('iframe');
  const sentence = embed.locator('.tour__sentence');
  await expect(sentence).toContainText(lineOf('tour-2/on-majority', 'opening'));
  await embed.locator('.controls__next').focus();
  await reader.keyboard.press('ArrowRight');
  await expect(sentence).toContainText(captionOf('tour-2/on-majority'));
  await reader.keyboard.press('ArrowRight');
  await expect(sentence).toContainText(captionOf('tour-2/uncopied'));
  await expect(embed.locator('.embed__open')).toHaveAttribute('href', /#story=tour-2&cue=uncopied$/);
  await reader.keyboard.press('End');
  await expect(sentence).toContainText(lineOf('tour-2/on-majority', 'rule'));

  await reader.locator('figcaption a').click();
  await expect(reader.locator('.tour__sentence')).toContainText(captionOf('tour-2/on-majority'));
  await reader.close();
  blog.close();
});

test('a PowerPoint file is well formed, and each slide links to the step that it shows', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./#teach');
  await page.evaluate(() => localStorage.setItem('raftarium.public-page', 'https://example.org/'));
  await tick(page, titleOf('tour-2/on-majority'));
  await chosen(page, en.teach.download).click();
  const download = page.waitForEvent('download');
  await button(page, 'PowerPoint').click();
  const parts = partsOfDeck(readFileSync(await (await download).path()));
  expect(faultsOfDeck(parts)).toEqual([]);

  const linkOf = (slide: number) =>
    /Target="https:\/\/example\.org\/(#[^"]+)"/.exec(parts[`ppt/slides/_rels/slide${slide}.xml.rels`])?.[1];
  const slides = Object.keys(parts).filter((name) => /^ppt\/slides\/slide\d+\.xml$/.test(name));
  expect(slides.filter((_, i) => linkOf(i + 1) === undefined)).toEqual([]);
  await openPage(page, linkOf(2)?.replaceAll('&amp;', '&') ?? '');
  const sentence = await page.locator('.tour__sentence').innerText();
  expect(parts['ppt/slides/slide2.xml'].replace(/<[^>]*>/g, '')).toContain(sentence.slice(0, 20).replace(/\s/g, ' '));
});

test('a Moodle quiz describes every picture, has no blank one, and asks with question marks', async ({ page }) => {
  // The first of these questions has no cluster to draw.
  await page.goto('./#sheet=legal-logs,first-candidate,healing,figure-8');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: en.worksheet.files.forMoodle }).click(),
  ]);
  const xml = readFileSync(await download.path(), 'utf8');
  const questions = await page.evaluate((xml) => {
    const parser = new DOMParser();
    return [...parser.parseFromString(xml, 'application/xml').querySelectorAll('questiontext text')].map((text) => {
      const html = parser.parseFromString(text.textContent, 'text/html');
      return { prompt: html.querySelector('strong')?.textContent, alt: html.querySelector('img')?.alt };
    });
  }, xml);
  expect(questions.filter(({ prompt }) => !prompt?.endsWith('?'))).toEqual([]);
  expect(questions.filter(({ alt }) => alt !== undefined && !/S1.*S2/.test(alt))).toEqual([]);
  expect(questions[0].alt).toBeUndefined();
  expect(questions.filter(({ alt }) => alt).length).toBeGreaterThan(0);
});
