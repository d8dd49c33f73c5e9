/** What the reader made or chose is still there afterward, and if it can't be saved, they're told. */
import { newVersionTexts } from '../src/i18n/en/site/new-version';
import { editorAddress } from '../src/store/route.ts';
import { en, startingWith, zh } from '../src/testing/wording';
import { chooseFromMenu, expect, openPage, serverLocator, test, toggleTool } from './helpers.ts';

for (const fault of ['full', 'blocked']) {
  test(`code typed while storage is ${fault} gets a warning`, async ({ page }) => {
    await page.addInitScript((isFull) => {
      const fail = () => {
        throw new DOMException('No storage');
      };
      if (isFull) Storage.prototype.setItem = fail;
      else Object.defineProperty(window, 'localStorage', { get: fail });
    }, fault === 'full');
    await page.goto('./#write=grantVote');
    await page.getByRole('textbox', { name: en.userFunction.editor }).click();
    const warning = page.getByRole('alert').filter({ hasText: newVersionTexts.notSaved });
    await expect(warning).toHaveCount(0);
    await page.keyboard.insertText('// mine');
    await warning.getByRole('button', { name: en.app.close }).click();
    await expect(warning).toHaveCount(0);
  });
}

test('the warning about an unsaved branch leaves Copy link within reach', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(window, 'localStorage', { value: null }));
  await openPage(page, '#run=AQBAAP-4&t=600');
  await page.keyboard.press('y');
  await expect(page.getByText(newVersionTexts.notSaved)).toBeVisible();
  await page.getByRole('button', { name: en.app.header.copy }).click({ trial: true });
});

test('switching language translates untouched code, and keeps the undo history of edited code', async ({ page }) => {
  const editor = page.locator('.cm-content');
  await page.goto('./#write=own');
  await expect(editor).not.toContainText(/\p{Script=Han}/u);
  await page.getByRole('button', { name: zh.languageMetadata.switchTo }).click();
  await expect(editor).toContainText(/\p{Script=Han}/u);
  await editor.click();
  await page.keyboard.insertText('/* mine */');
  await page.getByRole('button', { name: en.languageMetadata.switchTo }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await expect(editor).toContainText('mine');
  await editor.press('ControlOrMeta+z');
  await expect(editor).not.toContainText('mine');
});

test('the editor completes code, but leaves comments as they were typed', async ({ page }) => {
  await page.goto('./#write=grantVote');
  const editor = page.getByRole('textbox', { name: en.userFunction.editor });
  await editor.press('ControlOrMeta+End');
  await editor.pressSequentially('\n// term\nterm', { delay: 300 });
  await expect(page.getByRole('option', { name: 'request.term' })).toBeVisible();
  await expect(editor.getByText('// term', { exact: true })).toBeVisible();
});

for (const address of ['#challenge=who-waits&v=1', '#quiz=who-waits.1,twice.1']) {
  test(`the way back from the sandbox leads to ${address}, without asking again`, async ({ page }) => {
    await page.goto(`./${address}`);
    const choice = page.getByRole('button', { name: '0', exact: true });
    await choice.click();
    await expect(page.getByText(en.challenges.right)).toBeVisible();
    await page.getByRole('button', { name: en.app.few.more }).click();
    await page.getByRole('menuitem', { name: startingWith(en.challenges.changeOne) }).click();
    const back = page.getByRole('link', { name: en.pages.backToChallenges });
    await expect(back).toHaveAttribute('href', address);
    await page.reload();
    await back.click();
    const isQuiz = address.startsWith('#quiz');
    await expect(page.getByText(isQuiz ? en.worksheet.quiz.step(2, 2) : en.challenges.right).first()).toBeAttached();
  });
}

test('a scenario keeps its name and its rows after an action and a reload', async ({ page }) => {
  await openPage(page, '#scenario=replication');
  const name = page.getByText(en.scenarioNames.replication).first();
  await expect(name).toBeVisible();
  await page.keyboard.press('w');
  await expect(page).toHaveURL(/#run=/);
  await page.reload();
  await expect(name).toBeVisible();
  await expect(page.locator('#root .stage-svg.is-rows')).toBeVisible();
});

test('the exact timeouts can be typed in either order', async ({ page }) => {
  await openPage(page, '#run=AQBAAP-4&t=600');
  await page.keyboard.press('o');
  await page.getByText(en.panels.sliders.more).click();
  const field = (name: string) => page.getByRole('textbox', { name });
  const [min, max] = [field(en.panels.timing.electionMin), field(en.panels.timing.electionMax)];
  await max.fill('100');
  const place = await min.boundingBox();
  await max.press('Enter');
  // A hint that moved the fields would send the reader's next click to the wrong one.
  await expect(page.getByText(en.panels.sliders.needsElection)).toBeAttached();
  expect(await min.boundingBox()).toEqual(place);
  await min.fill('50');
  await min.press('Enter');
  await expect(page.getByText('50–100 ms')).toBeVisible();
});

test('Exit returns to the run as the reader left it, with its undo history', async ({ page }) => {
  await openPage(page, '#run=AQBAAP-4&t=600');
  await chooseFromMenu(page, en.app.tools.label, en.app.few.arrange.rows);
  await toggleTool(page, en.app.tools.names.diagram);
  await page.locator('#stage').press('c');
  await expect(page).not.toHaveURL(/#run=AQBAAP-4&/);
  await page.keyboard.press('s');
  await page.getByRole('link', { name: en.lecture.leave }).press('Enter');
  await expect(page).toHaveURL(/#run=.*&view=diagram/);
  await expect(page.locator('#root .stage-svg.is-rows')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(page).toHaveURL(/#run=AQBAAP-4&/);
});

test('Exit returns to the reader’s time instead of the slide’s, even after a reload', async ({ page }) => {
  await openPage(page, '#run=AQBAAP-4&t=612');
  await page.keyboard.press('s');
  const exit = page.getByRole('link', { name: en.lecture.leave });
  await expect(exit).toBeAttached();
  await page.keyboard.press('Home');
  // Chromium drops the history state if the URL changes while a reload is starting.
  await expect(page).toHaveURL(/&cue=1&t=0&/);
  await page.reload();
  await exit.press('Enter');
  await expect(page).toHaveURL(/#run=AQBAAP-4&t=612$/);
});

test('a membership change that would be refused starts no servers', async ({ page }) => {
  const { members } = en.dialogs;
  await openPage(page, '#run=AQBAAP-4&t=600');
  await page.keyboard.press('Shift+M');
  for (const id of [4, 5]) await page.getByRole('button', { name: members.votes(id) }).click();
  await page.getByRole('radio', { name: members.single }).check();
  await expect(page.getByRole('button', { name: members.change, exact: true })).toBeDisabled();
  await expect(serverLocator(page, 4)).toHaveCount(0);
});

test('a double click on Edit a copy doesn’t press whatever the editor shows in its place', async ({ page }) => {
  await page.goto('./#teach');
  const button = page.locator('#root').getByRole('button', { name: en.teach.editCopy }).first();
  const { x, y } = (await button.boundingBox())!;
  await page.mouse.move(x + 5, y + 5);
  const name = page.getByRole('textbox', { name: en.lectureEditor.name });
  await page.evaluate(() => document.addEventListener('click', () => Object.assign(window, { clicked: true })));
  for (const clickCount of [1, 2]) {
    await page.evaluate('window.clicked = false');
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    expect(await page.evaluate('clicked')).toBe(clickCount === 1);
    await expect(name).toBeVisible();
  }
});

test('the browser is asked to keep the work only after the reader saves, with the reason on the page', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const shown: string[] = [];
    Object.assign(window, { shown });
    navigator.storage.persisted = async () => false;
    navigator.storage.persist = async () => shown.push(document.body.innerText) < 0;
  });
  const requests = () => page.evaluate<string[]>('window.shown');
  await page.goto(`./${editorAddress('servers 3')}`);
  await page.getByRole('button', { name: en.stage.moves.labels.crash(1), exact: true }).click();
  await expect(page.getByText(en.editor.actions.storage)).toBeVisible();
  expect(await requests()).toEqual([]);
  await chooseFromMenu(page, en.editor.actions.menu, en.editor.actions.save);
  await expect.poll(requests).toEqual([expect.stringContaining(newVersionTexts.keepWork)]);
  await expect(page.getByText(newVersionTexts.keepWork)).toBeHidden();
});
