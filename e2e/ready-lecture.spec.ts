/** Presenting, editing, and printing “Raft in 45 minutes”. */
import type { Page } from '@playwright/test';
import { lectureTexts } from '../src/i18n/en/teaching/lecture';
import { readyLectureTexts } from '../src/i18n/en/teaching/ready-lecture';
import { ANY, en, facts, lineOf, matching, serverLabel, slideCaptionOf, titleOf } from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import { chooseFromMenu, emulateReducedMotion, expect, test } from './helpers.ts';

// A widescreen slide has the least room for text.
test.use({ viewport: { width: 1280, height: 720 } });

const { whatIf } = lectureTexts;
const { script } = readyLectureTexts['45-minutes'];
const caption = (page: Page) => page.locator('.slide__caption, .text-slide');
const counter = (page: Page) => page.locator('.slide__step strong');
const hint = (page: Page) => page.locator('.slide__hint');
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const countSlides = async (page: Page) => Number((await counter(page).innerText()).match(/\d+/g)?.at(-1));

/** How far the text extends below the area that the slide has for it, in pixels. */
const overflow = (page: Page) =>
  caption(page).evaluate(
    (text) =>
      text.lastElementChild!.getBoundingClientRect().bottom - text.parentElement!.getBoundingClientRect().bottom,
  );

async function openSlide(page: Page, id: string) {
  await page.goto(`./#lecture=45-minutes&cue=${id}`);
  await expect(counter(page)).toBeVisible();
}

async function next(page: Page, text: string | RegExp) {
  await page.keyboard.press('PageDown');
  await expect(caption(page)).toContainText(text);
}

test('Space goes through the whole lecture, and no caption is clipped', async ({ page }) => {
  test.slow();
  await emulateReducedMotion(page);
  await page.goto('./#teach');
  await click(page, en.teach.present);
  const count = await countSlides(page);
  for (let slide = 1; slide <= count; slide++) {
    await expect(counter(page)).toHaveText(lectureTexts.step(slide, count));
    expect(await overflow(page), `slide ${slide}`).toBeLessThan(1);
    await page.keyboard.press('Space');
  }
  await expect(caption(page)).toContainText(en.readyLecture['45-minutes'].summaries[1].heading);
});

test('the longest rules fit on their summary slide', async ({ page }) => {
  await page.goto('./#lecture=tour-3&cue=rules-1');
  expect(await overflow(page)).toBeLessThan(1);
});

test('after the leader crashes, Next plays the consequences and then returns to the slide', async ({ page }) => {
  await openSlide(page, 'tour-confirm');
  await expect(page.locator('.slide__title')).toHaveText(titleOf('tour/ready'));
  const original = await caption(page).innerText();
  await page.keyboard.press('c');
  await expect(caption(page)).toHaveText(whatIf.says.crash({ server: 1, isLeader: true }));
  await expect(page.locator('.stage-svg')).not.toContainText('x←');
  await next(page, matching(en.whatIf.says.timeout(facts({ term: 2 }))));
  await next(page, matching(en.whatIf.says.elected(facts({ term: 2 }))));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await next(page, matching(en.whatIf.says.inherited(facts({ entry: '“tea”' }))));
  await page.reload();
  await expect(hint(page)).toHaveText(whatIf.next.write);
  const entry = `“${en.whatIf.words[0]}”`;
  for (const text of [
    matching(en.whatIf.says.appends(facts({ entry }))),
    matching(en.whatIf.says.replicates(facts({ entry, servers: [ANY] }))),
    matching(en.whatIf.says.commits(facts({ entry, earlier: '“tea”' }))),
    matching(en.whatIf.says.settled(facts({}))),
  ])
    await next(page, text);
  await expect(hint(page)).toHaveText(whatIf.next.lecture);
  await next(page, original);
  await expect(hint(page)).toHaveText(whatIf.returned);
  await expect(page.getByRole('button', { name: serverLabel(1, 'leader') })).toBeVisible();
  await next(page, slideCaptionOf('tour-committed'));
  await expect(hint(page)).toHaveCount(0);
});

test('P partitions the network at once, and Next plays it out', async ({ page }) => {
  await emulateReducedMotion(page);
  await openSlide(page, 'tour-ready');
  await page.keyboard.press('p');
  await expect(caption(page)).toHaveText(whatIf.says.partition({ cutOffLeader: 1, missing: null }));
  await page.keyboard.press('Shift+P');
  await expect(page.locator('.sheet')).toBeVisible();
  await next(page, matching(en.whatIf.says.timeout(facts({}))));
  await expect(page.locator('.sheet')).toHaveCount(0);
  await next(page, matching(en.whatIf.says.elected(facts({}))));
  await next(page, matching(en.whatIf.says.twoLeaders(facts({ stranded: 1, missing: null }))));
});

test('a what-if shows the way back, and Esc closes a panel or a tool before it returns', async ({ page }) => {
  await emulateReducedMotion(page);
  await openSlide(page, 'tour-committed');
  await page.keyboard.press('c');
  await expect(page.locator('.slide__keys')).toContainText(lectureTexts.keys.toLecture);
  for (const key of ['l', 'Escape', 'Shift+P', 'Escape']) await page.keyboard.press(key);
  await next(page, whatIf.says.replyArrives({ server: 1 }));
  await page.keyboard.press('Escape');
  await expect(caption(page)).toHaveText(slideCaptionOf('tour-committed'));
});

test('F2 during an animation edits the slide that is showing, and Ctrl+Z undoes its removal', async ({ page }) => {
  await openSlide(page, 'tour-2-with-it');
  const shown = slideCaptionOf('tour-2-rival-refused');
  await next(page, shown);
  await page.keyboard.press('F2');
  await expect(page.getByRole('textbox', { name: en.lectureEditor.caption })).toHaveValue(shown);
  await page.getByRole('button', { name: en.lectureEditor.slide.remove }).press('Enter');
  await expect(page.locator('.lecture.is-idle')).toBeVisible();
  await expect(page.getByRole('button', { name: en.lecture.undoRemoval })).toHaveCSS('opacity', '1');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(caption(page)).toHaveText(shown);
});

test('the presenter view keeps the current slide in sight, and explains only what has happened', async ({ page }) => {
  await emulateReducedMotion(page);
  await openSlide(page, 'tour-2-restriction');
  const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await expect(presenter.locator('.presenter__why')).toBeVisible();
  await presenter.keyboard.press('PageDown');
  await next(presenter, slideCaptionOf('figure-7-who'));
  await expect(presenter.locator('.presenter__why')).toHaveCount(0);
  await presenter.setViewportSize({ width: 1366, height: 768 });
  await expect(presenter.locator('.presenter__steps [aria-current]')).toBeInViewport({ ratio: 0.9 });
});

test('the handout has about three rows of pictures on a page, and prints what the instructor says', async ({
  page,
}) => {
  await page.goto('./#handout=45-minutes');
  await expect(page.locator('.stage-svg').last()).toBeVisible();
  await expect(page.locator('.handout')).toContainText(script['tour-term']!.join(' ').replaceAll('**', ''));
  const pages = (await page.pdf({ format: 'Letter' })).toString('latin1').split(/\/Type \/Page\b/).length - 1;
  await expect(page.locator('.handout > :last-child .listing')).toBeVisible();
  const tops = await page
    .locator('.handout__picture')
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top));
  // The bounds allow for the summaries, which each take up a row, and for the pseudocode, which has its own page.
  expect(new Set(tops).size / (pages - 1)).toBeGreaterThan(2.75);
  expect(tops.length / new Set(tops).size).toBeGreaterThan(1.7);
});

test('light slides are remembered, reach the other window, and still black out', async ({ page }) => {
  await emulateReducedMotion(page);
  await openSlide(page, 'tour-leader');
  const [black, white] = ['rgb(0, 0, 0)', 'rgb(255, 255, 255)'];
  const slideIn = (window: Page) => window.locator('.slide');
  await expect(slideIn(page)).toHaveCSS('background-color', black);
  await click(page, en.lecture.lightSlides);
  await page.reload();
  await expect(slideIn(page)).toHaveCSS('background-color', white);
  expect(await accessibilityViolations(page)).toEqual([]);
  const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  await expect(slideIn(presenter)).toHaveCSS('background-color', white);
  await expect(presenter.getByText(en.lecture.presenter.inStep)).toBeVisible();
  await page.keyboard.press('b');
  await expect(page.locator('.lecture')).toHaveCSS('background-color', black);
  await expect(page.locator('.slide__black')).toHaveCSS('background-color', black);
  await click(presenter, en.lecture.lightSlides);
  await expect(slideIn(page)).toHaveCSS('background-color', black);
});

test('F2 edits the note that the presenter sees, and Esc asks before discarding it', async ({ page }) => {
  await openSlide(page, 'tour-term');
  await page.keyboard.press('F2');
  await click(page, en.lectureEditor.slide.showNotes);
  const notes = page.getByRole('textbox', { name: en.lectureEditor.notes });
  expect(await notes.inputValue()).toContain(script['tour-term']![1]);
  await notes.fill('Compare Lamport clocks.');
  for (const _ of [1, 2, 3]) await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: en.lectureEditor.slide.discard })).toBeInViewport();
  await expect(notes).toHaveValue('Compare Lamport clocks.');
  await click(page, en.lectureEditor.slide.save);
  await expect(page).toHaveURL(/lecture=saved/);
  await page.goto(`${page.url()}&role=presenter`);
  await expect(page.locator('.presenter__notes p')).toHaveText('Compare Lamport clocks.');
});

test('an instructor rewords, adds, and removes slides in one saved copy', async ({ page }) => {
  await emulateReducedMotion(page);
  await openSlide(page, 'tour-2-with-it');
  const count = await countSlides(page);
  await page.keyboard.press('F2');
  await page.getByRole('textbox', { name: en.lectureEditor.caption }).fill('Both <b>commit</b>.');
  expect(await accessibilityViolations(page)).toEqual([]);
  await click(page, en.lectureEditor.slide.save);
  await expect(caption(page)).toHaveText('Both <b>commit</b>.');

  await click(page, en.lecture.edit);
  await page.getByRole('textbox', { name: en.lectureEditor.slide.addAfter }).fill('This is on the exam.');
  await page.getByRole('textbox', { name: en.lectureEditor.slide.addedTitle }).fill('Remember');
  await click(page, en.lectureEditor.slide.save);
  await expect(caption(page)).toContainText('This is on the exam.');
  await expect(caption(page).getByRole('heading')).toHaveText('Remember');
  expect(await countSlides(page)).toBe(count + 1);

  await next(page, slideCaptionOf('tour-2-rival-refused'));
  await click(page, en.lecture.edit);
  await click(page, en.lectureEditor.slide.remove);
  await expect(caption(page)).toContainText(lineOf('tour-2/on-majority', 'rule'));
  expect(await countSlides(page)).toBe(count);

  // Editing the original again changes the same copy.
  await openSlide(page, 'title');
  await click(page, en.lecture.edit);
  await page.getByRole('textbox', { name: en.lectureEditor.caption }).fill('Week 3');
  await click(page, en.lectureEditor.slide.save);
  await expect(caption(page)).toContainText('Week 3');

  await page.goto('./#teach');
  await expect(page.locator('.lectures__row')).toHaveText([matching(en.lectureEditor.size(count, 45))]);
  await click(page, en.teach.presentCopy);
  await expect(caption(page)).toContainText('Week 3');
});

test('the lecture can be embedded', async ({ page }) => {
  await page.goto('./#teach');
  await chooseFromMenu(page, en.lectureEditor.more(en.chapters['45-minutes'].title), en.teach.embed);
  await expect(page.locator('.share__code')).toContainText('story=45-minutes');
  await expect(page.frameLocator('iframe').locator('.tour__sentence')).toContainText(
    matching(en.readyLecture['45-minutes'].captions['tour-copies']!),
  );
});

test('the PDF has exactly one page for each slide', async ({ page }) => {
  await page.goto('./#handout=45-minutes&slides=1');
  await expect(page.locator('.stage-svg').last()).toBeVisible();
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(await page.locator('.slide-picture').count());
});
