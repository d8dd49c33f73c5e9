/** Making a talk out of saved scenarios. */
import { readFileSync } from 'node:fs';
import { partsOfDeck } from '../src/testing/teaching/deck-faults.ts';
import { en } from '../src/testing/wording';
import { emulateReducedMotion, expect, test } from './helpers.ts';

const SCENARIOS = [1, 2, 3, 4, 5, 6].map(
  (n) => `# Story ${n}\nservers ${3 + (n % 3)}\n\n> S1 wnis round ${n}.\nelect S1\n\n> It writes.\nwrite x=${n}\n`,
);

test('six scenarios become a talk, and one fix reaches its slides, its PowerPoint file, and its handout', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const link = (name: string) => page.getByRole('link', { name, exact: true });
  const field = (name: string) => page.getByRole('dialog').getByRole('textbox', { name });
  const [lecture, { teaching }] = [en.lectureEditor, en.editor];
  await emulateReducedMotion(page);
  await page.goto('./#teach');
  await page.evaluate((texts) => {
    for (const [i, text] of texts.entries()) localStorage.setItem(`raftarium.example.${i + 1}`, text);
  }, SCENARIOS);

  await button(lecture.new).click();
  await button(lecture.addText).click();
  await page.keyboard.type('Week 5');
  await page.getByLabel(lecture.scenarios.all).check();
  await button(lecture.scenarios.add(6)).click();
  await expect(page.locator('.editor__what').last()).toContainText('Story 6');
  await button(lecture.editStep(2)).click();
  await expect(link(en.editor.lectures.name(lecture.unnamed(1)))).toBeVisible();
  await button(teaching.addNote).click();
  await page.keyboard.type('Pause here.');
  await button(teaching.save).click();
  await button(en.editor.caption.edit).click();
  await page.keyboard.type('S1 wins round 1.\n');
  await button(teaching.addQuestion).click();
  await page.keyboard.type('Can S1 write now?');
  await field(teaching.option(1)).fill('Yes');
  await field(teaching.option(2)).fill('No');
  await page.getByLabel(teaching.isRight(1)).check();
  await button(teaching.save).click();
  await expect(button(teaching.editQuestion)).toBeVisible();
  await link(en.editor.lectures.back).click();

  await link(lecture.presentFrom(2)).click();
  const caption = page.locator('.slide__caption');
  await expect(page.getByRole('heading', { name: 'Story 1' })).toBeVisible();
  await expect(caption).toHaveText('');
  await page.keyboard.press('PageDown');
  await expect(caption).toContainText('S1 wins round 1.');
  await page.keyboard.press('F2');
  await field(lecture.caption).fill('S1 wins term 1.');
  await button(lecture.slide.save).click();
  await expect(caption).toContainText('S1 wins term 1.');
  expect(await page.evaluate(() => localStorage.getItem('raftarium.example.1'))).toContain(
    '> S1 wins term 1.\nelect S1\nnote Pause here.\n\n? Can S1 write now?\n- [x] Yes\n- [ ] No\n',
  );

  const id = new URLSearchParams(new URL(page.url()).hash).get('id');
  await page.goto(`./#handout=saved&id=${id}`);
  await expect(page.getByRole('main')).toContainText('S1 wins term 1.');
  await page.goto(`./#teach=${id}`);
  await button(en.teach.download).click();
  const download = page.waitForEvent('download');
  await button('PowerPoint').click();
  const deck = Object.values(partsOfDeck(readFileSync(await (await download).path()))).join('');
  expect(deck.replace(/<[^>]*>/g, '').replace(/\s/g, ' ')).toContain('S1 wins term 1.');

  // A quick question is only a copy until it's opened in the editor.
  await page.keyboard.press('Escape');
  await button(lecture.addQuestion).click();
  await expect(page.locator('.editor__what').last()).toContainText(lecture.scenarios.copy);
  await button(lecture.scenarios.open).click();
  await link(en.editor.lectures.back).click();
  await expect(page.locator('.editor__what').last()).toContainText(lecture.scenario);

  // Once a question has an action, its box locks, and it opens in the editor.
  await button(lecture.addQuestion).click();
  await page.locator('.editor__scenario .cm-content').click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type('crash S3');
  await expect(page.getByText(lecture.scenarios.needsEditor)).toBeVisible();
  await page.keyboard.type('\ncrash S2');
  await page.getByRole('textbox', { name: lecture.notes }).click();
  await expect(page.locator('.editor__scenario [inert] .cm-content')).toBeVisible();
  await button(lecture.editStep(9)).click();
  await expect(page.locator('.cm-content')).toContainText('crash S2');
  await link(en.editor.lectures.back).click();
  await expect(page.locator('.editor__what').last()).not.toContainText(lecture.scenarios.copy);
});
