/** An instructor's notes reach the presenter window, and nothing that the audience can see or is sent. */
import { randomBytes } from 'node:crypto';
import type { Page } from '@playwright/test';
import { encodeAnyRun } from '../src/engine/protocols/run-link';
import { createLecture, encodeLecture, type Lecture, lectureToJson } from '../src/engine/share/lecture-file';
import { editorAddress } from '../src/store/route';
import { lessonOrThrow } from '../src/testing/runs/scenario-helpers';
import {
  BOOKMARKED_RUN,
  NOTED_LECTURE,
  NOTED_LESSON,
  SECRET,
  withLinksOpened,
} from '../src/testing/teaching/marked-notes';
import { en } from '../src/testing/wording';
import { clipboardText, downloaded, emulateReducedMotion, expect, runPaletteCommand, test } from './helpers.ts';

/** Every URL that a window has had, however briefly, which is what the browser's history records. */
let visited: string[] = [];

test.beforeEach(({ page, context }) => {
  visited = [];
  const watch = (window: Page) => {
    visited.push(window.url());
    window.on('framenavigated', (frame) => visited.push(frame.url()));
  };
  watch(page);
  context.on('page', watch);
  return emulateReducedMotion(page);
});

const expectCleanHistory = () => expect(visited.filter((url) => withLinksOpened(url).includes(SECRET))).toEqual([]);

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();
const clipboard = async (page: Page) => withLinksOpened(await clipboardText(page));
const notesField = (page: Page) => page.getByRole('textbox', { name: en.lectureEditor.notes });
const expectCleanUrl = (page: Page) => expect.poll(() => withLinksOpened(page.url())).not.toContain(SECRET);

async function expectNoNotes(page: Page) {
  await expectCleanUrl(page);
  expect(withLinksOpened(await page.content())).not.toContain(SECRET);
}

/** Checks the projector, its QR code, and the handout, before and after a reload. Returns the presenter window. */
async function expectPrivateLecture(page: Page): Promise<Page> {
  await page.evaluate(() => localStorage.setItem('raftarium.public-page', 'https://raft.example/'));
  await expect(page.locator('.slide')).toBeVisible();
  await page.reload();
  await expect(page.locator('.slide')).toBeVisible();
  await page.keyboard.press('q');
  await expect(page.locator('.qr-letters')).toBeVisible();
  await expectNoNotes(page);
  await page.keyboard.press('q');
  await page.keyboard.press('Control+p');
  await expect(page.locator('.handout li').first()).toBeVisible();
  await expectNoNotes(page);
  await page.getByLabel(en.teach.withNotes).click();
  await expect(page.locator('.handout')).toContainText(SECRET);
  // The handout isn't loaded again, which would take the focus away.
  await expect(page.getByLabel(en.teach.withNotes)).toBeFocused();
  await expectCleanUrl(page);
  await page.goBack();
  await expect(page.locator('.slide')).toBeVisible();
  const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await presenter.locator('.presenter__steps').getByRole('button', { name: 'Look.' }).first().click();
  await expect(presenter.locator('.presenter__notes')).toContainText(SECRET);
  await expectCleanUrl(presenter);
  await expectNoNotes(page);
  return presenter;
}

async function openLectureFile(page: Page, lecture: Lecture, inEditor?: () => Promise<void>) {
  await page.goto('./#teach');
  const file = { name: 'mine.lecture.json', mimeType: 'application/json', buffer: Buffer.from(lectureToJson(lecture)) };
  await page.locator('.lectures input[accept*=raft]').setInputFiles(file);
  await inEditor?.();
  await page.getByRole('link', { name: en.lectureEditor.present, exact: true }).click();
}

test('a bookmark’s notes', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`./#run=${encodeAnyRun(BOOKMARKED_RUN)}&t=300`);
  await click(page, en.app.header.copy);
  expect(await clipboard(page)).toContain('Look.');
  expect(await clipboard(page)).not.toContain(SECRET);
  await expectCleanUrl(page);
  visited = [];
  await page.reload();
  await expect(page.getByRole('button', { name: en.app.header.copy })).toBeVisible();
  await runPaletteCommand(page, en.commands.share.label);
  await click(page, en.panels.share.withNotes);
  expect(await clipboard(page)).toContain(SECRET);
  const bare = await downloaded(page, () => click(page, en.commands.saveRun.label));
  expect(bare.text).toContain('Look.');
  expect(bare.text).not.toContain(SECRET);
  await expect(page.getByText(en.notices.saved({ name: bare.name, omitsNotes: true })).first()).toBeVisible();
  expect((await downloaded(page, () => click(page, en.panels.share.saveWithNotes))).text).toContain(SECRET);
  await expectNoNotes(page);
  await page.keyboard.press('Escape');
  await page.keyboard.press('s');
  await expectPrivateLecture(page);
  expectCleanHistory();
});

test('the links to a saved lesson', async ({ page }) => {
  await page.addInitScript((text) => localStorage.setItem('raftarium.example', text), NOTED_LESSON);
  const figure = `#embed&figure&run=${encodeAnyRun(lessonOrThrow(NOTED_LESSON).scenes[0].run)}`;
  const card = 'a[href^="#example&id="]';
  for (const [hash, link] of [
    [figure, 'a[href^="#example&text="]'],
    ['#scenarios', card],
  ]) {
    await page.goto(`./${hash}`);
    await expect(page.locator(link)).toHaveCount(1);
    const links = await page.locator('a[href]').evaluateAll((all) => all.map((a) => a.getAttribute('href')).join(' '));
    expect(withLinksOpened(links)).not.toContain(SECRET);
  }
  // The list hasn't loaded the code that finds notes in a link.
  await page.reload();
  visited = [];
  await page.locator(card).click();
  await expect(page.locator('.cm-content')).toContainText(SECRET);
  await click(page, en.editor.actions.present);
  await expectPrivateLecture(page);
  expectCleanHistory();
});

test('the notes of a lecture that the browser couldn’t save', async ({ page }) => {
  await page.addInitScript(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (key.includes('lecture')) throw new DOMException('', 'QuotaExceededError');
      setItem.call(this, key, value);
    };
  });
  await openLectureFile(page, NOTED_LECTURE, async () => {
    await expect(page.locator('a[href*="steps="]').first()).toBeVisible();
    const links = await page.locator('a[href]').evaluateAll((all) => all.map((a) => a.getAttribute('href')).join(' '));
    expect(withLinksOpened(links)).not.toContain(SECRET);
  });
  const presenter = await expectPrivateLecture(page);
  await presenter.reload();
  await expect(presenter.locator('.presenter__notes')).toContainText(SECRET);
  expectCleanHistory();
});

test('pasted notes that are too long are refused instead of cut', async ({ page }) => {
  await openLectureFile(page, NOTED_LECTURE, async () => {
    await page.locator('.editor__what').first().click();
    await notesField(page).fill('Mine.');
    await page.keyboard.insertText('x'.repeat(2500));
    await expect(page.getByRole('alert').getByText(en.app.textTooLong(2505, 2000))).toBeVisible();
    await expect(notesField(page)).toHaveValue('Mine.');
  });
});

test('a lesson’s notes and marking guide', async ({ page }) => {
  await page.goto(`./${editorAddress(NOTED_LESSON)}`);
  await expect(page).toHaveURL(/run=/);
  await expectCleanUrl(page);
  await page.reload();
  await click(page, en.editor.actions.present);
  await expectPrivateLecture(page);
});

test('the notes in a link to a lecture', async ({ page }) => {
  await page.goto(`./#lecture=named&steps=${encodeLecture(NOTED_LECTURE)}`);
  await expectPrivateLecture(page);
});

test('the notes of a saved lecture that’s too long for a link, and F2 on the projector', async ({ page }) => {
  const filler = Array.from(
    { length: 190 },
    () => ({ type: 'text', title: 'Filler', notes: randomBytes(1400).toString('base64') }) as const,
  );
  const lecture = createLecture(NOTED_LECTURE.name, [...NOTED_LECTURE.steps, ...filler]);
  expect(encodeLecture(lecture).length).toBeGreaterThan(200_000);
  await openLectureFile(page, lecture);
  await expect(page.locator('.slide')).toBeVisible();
  await page.keyboard.press('F2');
  await expect(page.getByRole('textbox', { name: en.lectureEditor.caption })).toBeFocused();
  await expectNoNotes(page);
  await click(page, en.lectureEditor.slide.showNotes);
  await expect(notesField(page)).toBeFocused();
  await page.keyboard.press('Escape');

  const presenter = await expectPrivateLecture(page);
  await page.keyboard.press('F2');
  await notesField(presenter).fill(`${SECRET} again`);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await presenter.getByRole('textbox', { name: en.lectureEditor.caption }).fill('Reworded.');
  await click(presenter, en.lectureEditor.slide.save);
  await expect(presenter.locator('.presenter__notes')).toContainText(`${SECRET} again`);
  await expect(page.locator('.slide__caption')).toContainText('Reworded.');
  await page.getByRole('link', { name: en.lecture.leave }).press('Enter');
  await expect(page.locator('.editor__what').first()).toContainText('Reworded.');
  await expectNoNotes(page);
});

test('both windows present the latest version of a lecture that another tab has edited', async ({ page, context }) => {
  await openLectureFile(page, NOTED_LECTURE);
  await expect(page.locator('.slide__caption')).toContainText('Look.');
  const editor = await context.newPage();
  await editor.goto(page.url().replace(/#lecture=saved&id=([^&]*).*/, '#teach=$1'));
  await editor.locator('.editor__what').first().click();
  await editor.getByRole('textbox', { name: en.lectureEditor.caption }).fill('Reworded.');
  await editor.close();
  const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await expect(page.locator('.slide__caption')).toContainText('Reworded.');
  await expect(presenter.getByText(en.lecture.presenter.inStep)).toBeVisible();
});

test('the projector stays on its slide when another tab removes an earlier one', async ({ page, context }) => {
  const steps = ['One', 'Two', 'Three', 'Four', 'Five'].map((title) => ({ type: 'text', title }) as const);
  await openLectureFile(page, createLecture('', steps));
  const heading = (window: Page) => window.locator('.text-slide h2');
  for (const title of ['One', 'Two', 'Three']) {
    await expect(heading(page)).toHaveText(title);
    await page.keyboard.press('PageDown');
  }
  await expect(heading(page)).toHaveText('Four');
  const editor = await context.newPage();
  await editor.goto(page.url().replace(/#lecture=saved&id=([^&]*).*/, '#teach=$1'));
  const removeFirst = () =>
    editor
      .getByRole('button', { name: en.lectureEditor.removeStep(1), exact: true })
      .first()
      .click();
  await removeFirst();
  await page.reload();
  await expect(page).toHaveURL(/cue=3&/);
  await expect(heading(page)).toHaveText('Four');
  await removeFirst();
  const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await expect(page).toHaveURL(/cue=2&/);
  await expect(presenter.getByText(en.lecture.presenter.inStep)).toBeVisible();
  for (const window of [page, presenter]) await expect(heading(window)).toHaveText('Four');
});
