/** The page that lists the reader's scenarios. */
import type { Page } from '@playwright/test';
import { ANY, en, matching } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { chunkNamed, delayRequests } from './chunks.ts';
import { chooseFromMenu, downloaded, expect, goTo, linkTo, openPage, quietRun, test } from './helpers.ts';

const words = en.scenarioList;
const story = (title: string) => `# ${title}\nservers 5\n> One.\nelect S1\n> Two.\ncrash S1\n`;

const cards = (page: Page) => page.getByRole('list', { name: words.title }).getByRole('listitem');
const titles = (page: Page) => cards(page).locator('.scenario-card__title');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const editorOf = (page: Page) => page.getByRole('textbox', { name: en.editor.editor });

/** Opens the page at `hash` in a browser that has saved these texts, oldest first. */
async function openWith(page: Page, texts: readonly string[], hash = '#scenarios') {
  await page.goto('./llms.txt');
  await page.evaluate((all) => {
    for (const [i, text] of all.entries()) localStorage.setItem(`raftarium.example.${1.7e12 + i * 60_000}`, text);
  }, texts);
  await page.goto(`./${hash}`);
}

test('the header leads to the scenarios, and editing one changes it and lists it first', async ({ page }) => {
  await openWith(page, ['Same', '<b>Bold</b>', 'Same'].map(story), '#home');
  await page.getByRole('navigation').getByRole('link', { name: en.pages.scenarios }).click();
  await expect(titles(page)).toHaveText(['Same (2)', '<b>Bold</b>', 'Same']);
  await expect(cards(page).locator('time').last()).toHaveAttribute('datetime', new Date(1.7e12).toISOString());
  await cards(page).last().getByRole('link').click();
  await editorOf(page).press('ControlOrMeta+End');
  await page.keyboard.insertText('restart S1');
  await page.goBack();
  await expect(titles(page)).toHaveText(['Same', 'Same (2)', '<b>Bold</b>']);

  await goTo(page, '#embed');
  await page.getByRole('radio', { name: en.embedBuilder.figure.sources.own }).check();
  await page.getByRole('link', { name: en.embedBuilder.figure.edit }).click();
  await editorOf(page).press('ControlOrMeta+End');
  await page.keyboard.insertText('\ncrash S2');
  await page.getByRole('link', { name: en.editor.own }).click();
  await expect(cards(page)).toHaveCount(3);
  const file = await downloaded(page, () => chooseFromMenu(page, words.more('Same'), words.save));
  expect(file).toEqual({ name: 'Same.raft', text: `${story('Same')}restart S1\ncrash S2` });

  await page.getByRole('link', { name: words.blank.label(5) }).click();
  await expect(editorOf(page)).toHaveText(words.blank.line(5));
  await page.goBack();
  await page.locator('.scenarios__examples').getByRole('link').first().click();
  await expect(editorOf(page)).toBeVisible();
  await page.goBack();
  await expect(cards(page)).toHaveCount(3);
});

test('the keyboard renames, duplicates, deletes, and undoes without losing the focus', async ({ page }) => {
  const choose = async (title: string, item: string) => {
    await button(page, words.more(title)).press('ArrowDown');
    await page.getByRole('menuitem', { name: item }).press('Enter');
  };
  await openWith(page, ['A', 'B'].map(story));
  await choose('A', words.rename);
  await expect(page.getByRole('textbox', { name: words.titleField })).toBeFocused();
  await page.keyboard.type('C\n');
  await expect(titles(page)).toHaveText(['C', 'B']);
  await expect(cards(page).first().getByRole('link')).toBeFocused();
  await choose('B', words.duplicate);
  await expect(titles(page)).toHaveText(['B (2)', 'C', 'B']);
  await expect(cards(page).first().getByRole('link')).toBeFocused();

  await choose('C', words.remove);
  await choose('B (2)', words.remove);
  await expect(titles(page)).toHaveText(['B']);
  await expect(button(page, words.undo)).toBeFocused();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(cards(page).first().getByRole('link')).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(button(page, words.undo)).toHaveCount(0);
  await page.reload();
  await expect(titles(page)).toHaveText(['B (2)', 'C', 'B']);
});

test('a scenario stays one scenario through Read, Rename, a deletion, and an error', async ({ page }) => {
  const lecture = en.lectureEditor;
  await openWith(page, [`${story('A')}note Pause.\n`], '#teach');
  await button(page, lecture.new).click();
  await page.getByRole('checkbox', { name: 'A', exact: true }).check();
  await button(page, lecture.scenarios.add(1)).click();

  await goTo(page, '#scenarios');
  await chooseFromMenu(page, words.more('A'), words.rename);
  await page.keyboard.type('Renamed\n');
  await expect.poll(() => page.evaluate(() => localStorage.getItem('raftarium.lectures'))).toContain('# Renamed');
  await chooseFromMenu(page, words.more('Renamed'), words.duplicate);
  await chooseFromMenu(page, words.more('Renamed'), words.remove);
  await expect(page.getByText(words.stillIn([lecture.unnamed(1)]))).toBeVisible();
  await page.reload();
  await expect(titles(page)).toHaveText(['Renamed (2)']);
  await page.getByText(words.trash.title(1)).press('Enter');
  expect(await accessibilityViolations(page)).toEqual([]);
  await button(page, words.trash.restoreOf('Renamed')).press('Enter');
  await expect(titles(page)).toHaveText(['Renamed (2)', 'Renamed']);
  await expect(cards(page).last().getByRole('link')).toBeFocused();

  await page.keyboard.press('Enter');
  await chooseFromMenu(page, en.editor.actions.menu, en.editor.actions.read);
  await expect(page.getByRole('heading', { name: 'Renamed', exact: true })).toBeAttached();
  await page.reload();
  await chooseFromMenu(page, en.tour.more, en.tour.editOwn);
  await expect(editorOf(page)).toContainText('note Pause.');
  await editorOf(page).press('ControlOrMeta+End');
  await page.keyboard.insertText('elect S9');
  await goTo(page, '#teach');
  await expect(page.getByText(lecture.scenarios.faultyCount(1))).toBeVisible();
  await page.getByRole('link', { name: lecture.editOf(lecture.unnamed(1)) }).click();
  await expect(page.getByText(lecture.scenarios.faulty)).toBeVisible();

  await goTo(page, '#scenarios');
  await chooseFromMenu(page, words.more('Renamed (2)'), words.remove);
  await page.getByText(words.trash.title(1)).click();
  await chooseFromMenu(page, words.trash.more('Renamed (2)'), words.trash.erase);
  await expect(page.getByRole('heading', { name: words.title })).toBeFocused();
  await expect(button(page, words.undo)).toHaveCount(0);
  await expect(titles(page)).toHaveText(['Renamed']);
});

test('on a phone, the list follows another tab, and a double click on Undo only undoes', async ({ page, context }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#teach');
  await page.getByRole('link', { name: en.lectureEditor.own }).click();
  await expect(page.getByText(words.about)).toBeVisible();
  const [other, title] = [await context.newPage(), 'W'.repeat(60)];
  await other.goto('./#example');
  await editorOf(other).fill(story(title));
  await chooseFromMenu(page, words.more(title), words.rename);
  await editorOf(other).press('ControlOrMeta+End');
  await other.keyboard.insertText('restart S1');
  await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain('restart S1');
  await page.getByRole('textbox', { name: words.titleField }).fill(title.toLowerCase());
  await button(page, words.rename).click();

  await chooseFromMenu(page, words.more(title.toLowerCase()), words.remove);
  await expect(button(page, words.undo)).toBeInViewport({ ratio: 1 });
  await button(page, words.undo).dblclick({ delay: 60 });
  await expect(titles(page)).toHaveText([title.toLowerCase()]);
  await expect(page).toHaveURL(/#scenarios$/);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  const file = await downloaded(page, () => chooseFromMenu(page, words.more(title.toLowerCase()), words.save));
  expect(file.text).toBe(`${story(title.toLowerCase())}restart S1`);
});

test('a file is saved when it opens, or the page says why it can’t be read', async ({ page }) => {
  const open = (name: string, content: string | Buffer) =>
    page.locator('input[accept*=raft]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });
  await page.goto('./#scenarios');
  for (const [fault, name, content] of [
    ['notText', 'a.raft', Buffer.from([0x23, 0xd1, 0xa1, 0xbe, 0xd9])],
    ['longScenario', 'b.raft', 'wait 1 ms\n'.repeat(30_000)],
    ['empty', 'c.raft', ' \n'],
    ['json', 'd.json', '{"version": 1}'],
    ['notScenario', 'e.txt', 'Dear class,\nthe exam is on Monday.'],
  ] as const) {
    await open(name, content);
    await expect(page.getByRole('alert')).toHaveText(words.notOpened(name, words.fileFaults[fault]));
  }
  await open('f.raft', `${story('Faulty')}oops`);
  await expect(editorOf(page)).toContainText('oops');
  await page.goBack();
  await expect(titles(page)).toHaveText(['Faulty']);
  await expect(cards(page).locator('[data-server]')).toHaveCount(5);
});

test('the cards don’t wait for the compiler, and a picture is drawn only when it comes into view', async ({ page }) => {
  const release = await delayRequests(page, chunkNamed('(scenario-poster|compile-scenario|player)'));
  await openWith(
    page,
    Array.from({ length: 200 }, (_, i) => story(`Story ${i}`)),
  );
  await expect(cards(page)).toHaveCount(200);
  await expect(page.locator('.stage-svg')).toHaveCount(0);
  release();
  await expect(cards(page).first().locator('.stage-svg')).toBeVisible();
  await button(page, words.examples).click();
  await expect(page.locator('.scenarios__examples .stage-svg').first()).toBeInViewport();
  await expect(cards(page).nth(100).locator('.stage-svg')).toHaveCount(0);
});

test('a backup’s version of a scenario is labeled', async ({ page }) => {
  await openWith(page, [story('A')]);
  const backup = await downloaded(page, () => button(page, en.progress.file.save).click());
  await page.evaluate((text) => localStorage.setItem('raftarium.example.1700000000000', text), `${story('A')}heal`);
  const buffer = Buffer.from(backup.text.replace('crash S1', 'crash S2'));
  await page.locator('footer input').setInputFiles({ name: backup.name, mimeType: 'application/json', buffer });
  await expect(titles(page).filter({ hasText: words.fromBackup('A') })).toHaveCount(1);
  await expect(cards(page)).toHaveCount(2);
});

test('the fullest header has room for Editor at every width', async ({ page }) => {
  await openPage(page, linkTo(quietRun(), 900));
  await page
    .getByRole('button', { name: matching(en.move.crash(ANY)) })
    .first()
    .click();
  await expect(button(page, en.commands.makeFigure.label)).toBeVisible();
  for (const width of [800, 920, 1000, 1200]) {
    await page.setViewportSize({ width, height: 700 });
    await expect(page.locator(width < 1200 ? '.page--medium' : '.page--wide')).toBeVisible();
    await expect(page.getByRole('link', { name: en.pages.scenarios })).toBeInViewport({ ratio: 1 });
    await expect(button(page, en.app.header.menu)).toBeInViewport({ ratio: 1 });
  }
});
