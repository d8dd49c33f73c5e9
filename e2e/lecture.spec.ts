import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { createLecture, encodeLecture } from '../src/engine/share/lecture-file';
import { encodeRun } from '../src/engine/share/run-link';
import { createRaftRun } from '../src/engine/sim';
import {
  ANY,
  ANY_TEXT,
  en,
  exactly,
  facts,
  frozenTextsOf,
  matching,
  messageLabel,
  serverLabel,
  slideCaptionOf,
  startingWith,
} from '../src/testing/wording';
import { accessibilityViolations } from './axe.ts';
import {
  chooseFromMenu,
  clipboardText,
  displayedTime,
  expect,
  openAt,
  quietRun,
  test,
  timeInAddress,
  withWrites,
} from './helpers.ts';

const caption = (page: Page) => page.locator('.slide__caption p');
const step = (page: Page) => page.locator('.slide__step strong');
const nameField = (page: Page) => page.getByRole('textbox', { name: en.bookmark.nameLabel });

/** Adds a bookmark, as an instructor would. */
async function bookmark(page: Page, name: string, words: string, notes = ''): Promise<void> {
  await page.keyboard.press('m');
  await expect(nameField(page)).toBeFocused();
  await nameField(page).fill(name);
  await page.getByRole('textbox', { name: en.bookmark.caption }).fill(words);
  await page.getByRole('textbox', { name: en.bookmark.notes }).fill(notes);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
}

const countPages = async (page: Page, format: string) =>
  (await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)?.length;

/** Texts in the lecture view that are too small at 1920 × 1080. */
function smallTexts(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('.slide *')]
      .filter((element) => [...element.childNodes].some((node) => node.nodeType === 3 && node.nodeValue?.trim()))
      .filter((element) => element.closest('.unseen') === null && element.getClientRects().length > 0)
      .map((element) => {
        // The factor by which the page scales the element.
        const zoom = Number.parseFloat(getComputedStyle(document.querySelector('.slide') as Element).zoom);
        const stage = element.closest<SVGSVGElement>('.stage-svg');
        const inner = stage === null ? 1 : stage.width.baseVal.value / stage.viewBox.baseVal.width;
        const size = Number.parseFloat(getComputedStyle(element).fontSize);
        return { text: element.textContent ?? '', size: size * zoom * inner };
      })
      .filter(({ size }) => size < 24)
      .map(({ text, size }) => `${text}: ${size}`),
  );
}

test('the menu adds a bookmark, which is listed by its caption', async ({ page }) => {
  await openAt(page, quietRun(), 200);
  await chooseFromMenu(page, en.app.header.menu, en.commands.bookmark.label);
  await page.getByRole('textbox', { name: en.bookmark.caption }).fill('S1 is alone.');
  await page.keyboard.press('Escape');
  await chooseFromMenu(page, en.app.header.menu, en.commands.bookmarks.label);
  await expect(page.locator('.bookmark__name')).toHaveText(['S1 is alone.']);
});

test('typing in a bookmark after Undo starts a new Undo step', async ({ page }) => {
  await openAt(page, quietRun(7, 3), 600);
  await page.keyboard.press('m');
  await nameField(page).fill('First');
  const words = page.getByRole('textbox', { name: en.bookmark.caption });
  for (const attempt of ['One', 'Two']) {
    await words.fill(attempt);
    await page.locator('.sheet').getByRole('button', { name: en.bookmark.undo }).click();
    await expect(words).toHaveValue('');
  }
  await expect(nameField(page)).toHaveValue('First');
});

test('bookmarks are reordered by keyboard, and the focus stays', async ({ page }) => {
  await openAt(page, quietRun(), 200);
  // A fast typist can start on the name before its field appears.
  await page.keyboard.press('m');
  await page.keyboard.type('First');
  await expect(nameField(page)).toHaveValue('First');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.keyboard.press('l');
  await expect.poll(() => displayedTime(page)).toBe(1200);
  await page.keyboard.press('m');
  await nameField(page).fill('Second');
  const earlier = page.getByRole('button', { name: en.bookmark.earlier('Second') });
  const names = page.locator('.bookmark__name');
  await earlier.focus();
  await page.keyboard.press('Enter');
  await expect(names).toHaveText(['Second', 'First']);
  await expect(earlier).toBeDisabled();
  await page.keyboard.press('Enter');
  await expect(names).toHaveText(['Second', 'First']);
  await expect(earlier).toBeFocused();
  await page.getByRole('button', { name: en.bookmark.lecture }).click();
  await expect(caption(page)).toHaveText('Second');
  await expect(step(page)).toHaveText(en.lecture.step(1, 2));
});

test('a lecturer adds bookmarks, presents them with a remote, and reloads in between', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openAt(page, withWrites(quietRun(), 500), 200);
  // Without bookmarks the lecture shows the key moments with their headlines.
  await page.keyboard.press('s');
  await expect(step(page)).toHaveText(exactly(en.lecture.step(ANY, ANY)));
  await expect(step(page)).not.toHaveText(exactly(en.lecture.step(0, ANY)));
  await expect(caption(page).first()).toHaveText(/\S/);
  expect(timeInAddress(page)).toBe(200);
  await page.goBack();
  await expect.poll(() => displayedTime(page)).toBe(200);
  const stage = await page.locator('.stage').boundingBox();
  await bookmark(page, 'Quiet', 'Nothing has been written yet.');
  await expect(page.getByRole('region', { name: en.bookmark.told })).toHaveText('Nothing has been written yet.');
  // The caption takes no room from the servers.
  expect(await page.locator('.stage').boundingBox()).toEqual(stage);
  await page.keyboard.press('l');
  await expect.poll(() => displayedTime(page)).toBe(1200);
  await bookmark(page, 'Later', 'The entry is on every disk.', 'Ask: how many copies would be enough?');
  await page.keyboard.press('j');
  await page.keyboard.press('n');
  await expect(page.getByRole('region', { name: en.bookmark.told })).toHaveText('The entry is on every disk.');
  // The run plays up to the bookmark instead of jumping there.
  await expect.poll(() => displayedTime(page)).toBe(1200);

  // The playhead is at the last bookmark, so the lecture starts over from the first.
  await page.keyboard.press('s');
  await expect(caption(page)).toHaveText('Nothing has been written yet.');
  await expect(step(page)).toHaveText(en.lecture.step(1, 2));
  expect(await smallTexts(page)).toEqual([]);
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.keyboard.press('PageUp');
  await page.keyboard.press('Escape');
  await expect(step(page)).toHaveText(en.lecture.step(1, 2));

  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(caption(page)).toHaveText('The entry is on every disk.');
  expect(timeInAddress(page)).toBe(1200);
  await page.keyboard.press('3');
  await page.keyboard.press('c');
  await expect(page.locator('.slide__step em')).toBeVisible();
  await page.keyboard.press('b');
  await expect(page.locator('.slide__black')).toBeVisible();
  const before = page.url();

  await page.reload();
  await expect(page.locator('.slide__black')).toBeVisible();
  await expect(page.getByRole('button', { name: serverLabel(3, 'crashed') })).toHaveCount(1);
  expect(page.url()).toBe(before);
  await page.keyboard.press('.');
  await page.keyboard.press('PageUp');
  await expect(page.getByRole('button', { name: serverLabel(3, 'crashed') })).toHaveCount(0);
  expect(timeInAddress(page)).toBe(1200);
  await page.keyboard.press('q');
  // The page is served from this computer, so it asks once for a URL that others can use.
  const address = page.getByRole('textbox', { name: en.lecture.qrAsk });
  await address.fill('localhost:5173');
  await address.press('Enter');
  await expect(page.getByText(en.lecture.qrWrong)).toBeVisible();
  await address.fill('talks.example/raft/');
  await address.press('Enter');
  const link = /^https:\/\/talks\.example\/raft\/#run=[\w-]+&t=1200$/;
  await expect(page.locator('.slide__qr svg')).toHaveAttribute('aria-label', link);
  await expect(page.locator('.slide__qr .qr-letters')).toHaveText(link);
  expect(await smallTexts(page)).toEqual([]);
});

test('the windows of lecturer and audience follow each other, even while one is hidden', async ({ page, context }) => {
  // A covered window is hidden and gets no animation frames.
  const classroom = await context.newPage();
  await classroom.addInitScript(() => {
    Object.defineProperty(document, 'hidden', { get: () => true });
    window.requestAnimationFrame = () => 0;
  });
  await page.goto('./#lecture=45-minutes&cue=tour-log&with=test&role=presenter');
  await classroom.goto('./#lecture=45-minutes&cue=tour-log&with=test');
  const others = page.locator('.presenter__others');
  await expect(others).toHaveAttribute('data-others', 'same');
  expect(await accessibilityViolations(page)).toEqual([]);

  await page.keyboard.press('PageDown');
  await expect(caption(classroom)).toContainText(slideCaptionOf('tour-confirm'));
  await expect(step(classroom)).toHaveText(startingWith(en.lecture.step(15, ANY)));
  await expect(others).toHaveAttribute('data-others', 'same');
  expect(timeInAddress(classroom)).toBe(timeInAddress(page));

  await classroom.keyboard.press('PageUp');
  await expect(step(page)).toHaveText(startingWith(en.lecture.step(14, ANY)));
  // Jumping to the slide ends the rewind, so the crash comes at a known moment.
  await page.getByRole('navigation').getByRole('button', { name: /^14 / }).click();
  await expect(others).toHaveAttribute('data-others', 'same');
  await classroom.keyboard.press('2');
  await classroom.keyboard.press('c');
  await expect(page.locator('.slide__step em')).toBeVisible();
  await expect(page.getByRole('button', { name: serverLabel(2, 'crashed') })).toHaveCount(1);
  await expect(others).toHaveAttribute('data-others', 'same');

  await page.keyboard.press('PageDown');
  for (const window of [page, classroom])
    await expect(caption(window)).toHaveText(en.whatIf.says.replicates(facts({ servers: [3], entry: '“tea”' })));

  await page.getByRole('button', { name: en.lecture.actions.ink.label }).click();
  const pad = await page.locator('.slide__pad').boundingBox();
  await page.mouse.move((pad?.x ?? 0) + 60, (pad?.y ?? 0) + 60);
  await page.mouse.down();
  await page.mouse.move((pad?.x ?? 0) + 160, (pad?.y ?? 0) + 90);
  await page.mouse.up();
  await expect(classroom.locator('.slide__ink path')).toHaveCount(1);
  await page.getByRole('button', { name: en.lecture.actions.black.label }).click();
  await expect(classroom.locator('.slide__black')).toBeVisible();

  await page.reload();
  await expect(page.getByRole('button', { name: en.lecture.actions.black.label })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await expect(page.getByRole('button', { name: serverLabel(2, 'crashed') })).toHaveCount(1);
  await expect(others).toHaveAttribute('data-others', 'same');
  await classroom.goto('about:blank');
  await expect(others).toHaveAttribute('data-others', 'none');
});

test('a lecturer collects steps, and takes them away as slides that live without a network', async ({
  page,
  browser,
}, info) => {
  await page.goto('./#teach');
  await page.getByRole('button', { name: en.lectureEditor.new }).click();
  await page.goto('./#story=leader-election&cue=vote');
  await expect(page.locator('.tour__sentence')).toBeVisible();
  // The keyboard shortcuts load a moment after the chapter.
  await expect(async () => {
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog', { name: en.lectureEditor.keys.title })).toBeVisible({ timeout: 1000 });
  }).toPass();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: en.tour.more }).click();
  await page.getByRole('menuitem', { name: en.pages.story.addToLecture }).click();
  await page.getByRole('button', { name: en.lectureEditor.addLink, exact: true }).click();
  await expect(page.getByText(en.lectureEditor.added(en.lectureEditor.unnamed(1)))).toBeVisible();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('link', { name: en.lectureEditor.edit }).click();
  // Press Enter instead of clicking, because content that loads later pushes the button down.
  await page.getByRole('button', { name: en.lectureEditor.addChallenge }).press('Enter');
  await page.getByRole('button', { name: en.lectureEditor.earlier(2) }).press('Enter');
  await expect(page.getByRole('button', { name: en.lectureEditor.earlier(1) })).toBeFocused();
  await page.getByRole('button', { name: en.lectureEditor.later(1) }).press('Enter');

  // New steps go after the one that is open. Any step can be moved to any place, by keyboard and by dragging.
  const rows = page.getByRole('list', { name: startingWith(en.lectureEditor.stepList) }).getByRole('listitem');
  const what = (row: number) => rows.nth(row).locator('.editor__what').innerText();
  await expect(rows.first().locator('.editor__what span')).not.toBeEmpty();
  const first = await what(0);
  await page.getByRole('button', { name: en.lectureEditor.editStep(1) }).press('Enter');
  await expect(page.getByRole('combobox', { name: en.lectureEditor.whereNew })).toHaveValue('1');
  await page.getByRole('button', { name: en.lectureEditor.addChallenge }).press('Enter');
  await page.getByRole('button', { name: en.lectureEditor.addChallenge }).press('Enter');
  await expect(rows).toHaveCount(4);
  await page.getByRole('textbox', { name: en.lectureEditor.placeOf(4) }).fill('4');
  await page.keyboard.press('Enter');
  await expect(page.getByText(en.lectureEditor.moved(1, 4))).toBeVisible();
  await expect(rows.nth(3).locator('.editor__what')).toBeFocused();
  expect(await what(3)).toBe(first);
  await rows.nth(3).locator('.editor__grip').hover();
  await page.mouse.down();
  // The browser only updates the drop target when the pointer moves again.
  await rows.nth(1).hover();
  await rows.nth(0).hover();
  await rows.nth(0).hover({ position: { x: 200, y: 20 } });
  await page.mouse.up();
  await expect(page.getByText(en.lectureEditor.moved(4, 1))).toBeVisible();
  expect(await what(0)).toBe(first);
  for (const _ of [1, 2]) await page.getByRole('button', { name: en.lectureEditor.removeStep(2) }).press('Enter');

  // A colleague who only has the link can save the lecture, and doesn't end up with duplicates.
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('button', { name: en.lectureEditor.link }).click();
  await expect.poll(() => clipboardText(page)).toContain('#lecture=');
  const link = await clipboardText(page);
  const colleague = await (await browser.newContext()).newPage();
  for (const _ of [1, 2]) {
    await colleague.goto('about:blank');
    await colleague.goto(link);
    await colleague.getByRole('button', { name: en.lecture.edit }).click();
    await colleague.getByRole('button', { name: en.lectureEditor.slide.whole }).click();
    await expect(colleague.getByRole('textbox', { name: en.lectureEditor.name })).toHaveValue(
      en.lectureEditor.unnamed(1),
    );
  }
  await colleague.getByRole('link', { name: en.lectureEditor.back }).click();
  await expect(colleague.getByRole('list', { name: en.lectureEditor.list }).getByRole('listitem')).toHaveCount(1);
  // Open a URL that names something unknown.
  await colleague.goto(`${link.split('#')[0]}#course=nothing`);
  await expect(colleague.getByRole('heading', { name: startingWith(en.teach.noCourse) })).toBeVisible();
  await colleague.goto(`${link.split('#')[0]}#sheet=near-tie.1,nothing`);
  await expect(colleague.getByRole('alert')).toHaveText(en.worksheet.unknown);
  await colleague.context().close();

  await page.getByRole('button', { name: en.teach.download, exact: true }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'reveal.js' }).click();
  const files = unzipSync(await readFile(await (await download).path()));
  expect(Object.keys(files)).toContain('reveal/LICENSE');
  // A PNG's dimensions are in its header.
  const size = new DataView(files['pictures/01.png'].buffer, files['pictures/01.png'].byteOffset + 16, 8);
  expect([size.getUint32(0), size.getUint32(4)]).toEqual([1920, 1080]);
  for (const [name, bytes] of Object.entries(files)) {
    await mkdir(dirname(info.outputPath(name)), { recursive: true });
    await writeFile(info.outputPath(name), bytes);
  }

  const classroom = await browser.newContext({ offline: true });
  const deck = await classroom.newPage();
  await deck.goto(pathToFileURL(info.outputPath('index.html')).href);
  await expect(deck.getByRole('heading', { name: matching(frozenTextsOf('leader-election/vote').say) })).toBeVisible();
  await expect(
    deck.frameLocator('iframe >> nth=0').getByRole('button', { name: serverLabel(4, 'candidate') }),
  ).toBeVisible();
  // The print view uses pictures, because a live cluster would be split across pages.
  await deck.goto(`${pathToFileURL(info.outputPath('index.html')).href}?print-pdf`);
  await expect(deck.locator('.pdf-page img').first()).toBeVisible();
  await expect(deck.locator('iframe')).toHaveCount(0);
  await classroom.close();
});

test('a slide is drawn once all it shows is there', async ({ page }) => {
  await page.route(/\/ProtocolComparison-/, async (route) => {
    await new Promise((done) => setTimeout(done, 500));
    await route.continue();
  });
  await page.goto('./#teach');
  await page.getByText(en.teach.chapters, { exact: true }).click();
  await page.getByRole('button', { name: en.teach.downloadOf(en.chapters['same-trouble'].title) }).click();
  const slides = page.getByRole('dialog');
  const download = page.waitForEvent('download');
  await slides.getByRole('button', { name: en.download.pictures }).click();
  const files = unzipSync(await readFile(await (await download).path()));
  // A blank picture would be only a few thousand bytes.
  expect(files['01.png'].length).toBeGreaterThan(100_000);
});

test('a handout of long logs is printed at full size', async ({ page }) => {
  const run = createRaftRun(7);
  const actions = Array.from({ length: 30 }, (_, i) => ({
    at: 500_000 + i * 100_000,
    action: {
      type: 'clientRequest',
      client: 1,
      operation: { type: 'put', key: 'x', value: `${i}` },
      to: null,
    } as const,
  }));
  const text = encodeRun({ ...run, actions });
  const steps = [
    ...[300_000, 3_000_000, 5_000_000].map((at) => ({ type: 'run', run: text, at }) as const),
    { type: 'challenge', challenge: 'first-candidate', variant: 1 } as const,
  ];
  await page.goto(`./#handout=named&steps=${encodeLecture(createLecture('Long', steps))}`);
  await expect(page.locator('.handout__steps .stage-svg')).toHaveCount(5);
  // If the pictures were printed too small, all five would fit on one sheet.
  expect(await countPages(page, 'A4')).toBe(2);
});

test('no step of the tour is alone on a page of its handout', async ({ page }) => {
  await page.goto('./#handout=tour');
  await expect(page.locator('.handout__steps .stage-svg').last()).toBeVisible();
  expect(await countPages(page, 'Letter')).toBeLessThanOrEqual(12);
});

test('nothing on paper leads to this computer', async ({ page }) => {
  for (const [address, last] of [
    ['#handout=tour', '.handout__steps'],
    ['#sheet', '.solution'],
  ]) {
    await page.goto(`./${address}`);
    await expect(page.locator(last).last()).toBeVisible();
    const { host } = new URL(page.url());
    await expect(page.locator('body')).not.toContainText(host);
    expect((await page.pdf()).includes(host), address).toBe(false);
  }
});

test('exercises are printed two on a page, on any paper', async ({ page }) => {
  await page.goto('./#sheet');
  await expect(page.locator('.exercise__logs table')).toHaveCount(8);
  // Students need these timer values to answer the question.
  for (const [number, time] of [
    [0, en.challenges.timeLeft(208)],
    [2, '72 ms'],
  ] as const)
    await expect(page.locator('.exercise').nth(number)).toContainText(time);
  // There are two sheets of four questions, plus their solutions.
  for (const format of ['A4', 'Letter']) expect(await countPages(page, format), format).toBe(6);
});

test('every page of slides as PDF has its logs', async ({ page }) => {
  const step = { type: 'run', run: encodeRun(createRaftRun(7)), at: 3_000_000 } as const;
  await page.goto(`./#handout=named&steps=${encodeLecture(createLecture('', [step, step]))}&slides=1`);
  await expect(page.locator('.handout__slides .stage-svg')).toHaveCount(2);
  const [first, last] = [await page.pdf({ pageRanges: '1' }), await page.pdf({ pageRanges: '2' })];
  // Both pages show the same picture. A page that lost its logs would be about 25% smaller.
  expect(first.length / last.length).toBeCloseTo(1);
});

test('the class votes by hand twice, and the answer is marked', async ({ page }) => {
  const steps = encodeLecture(createLecture('', [{ type: 'challenge', challenge: 'healing', variant: 2 }]));
  await page.goto(`./#lecture=named&steps=${steps}`);
  const vote = async (button: string, hands: number) => {
    await page.getByRole('button', { name: button }).click();
    await page.getByRole('spinbutton').first().fill(String(hands));
    await page.getByRole('button', { name: en.classPoll.show }).click();
  };
  await vote(en.classPoll.hands, 12);
  await vote(en.classPoll.again, 30);
  const row = page
    .getByRole('row')
    .filter({ hasText: matching(en.challenges.choices.log(ANY_TEXT)) })
    .first();
  await expect(row.getByRole('cell')).toHaveText(['12', '30']);
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.class-poll__bars .is-right')).toHaveCount(3, { timeout: 20_000 });
});

test('a slide keeps its first stage so that no click is lost, and the sandbox’s keys work on it', async ({ page }) => {
  await page.addInitScript(() => {
    const stages = new Set<Element>();
    new MutationObserver(() => {
      const stage = document.querySelector('.slide__zoom > *');
      if (stage !== null) document.documentElement.dataset.stages = String(stages.add(stage).size);
    }).observe(document, { childList: true, subtree: true });
  });
  await page.goto('./#lecture=45-minutes&cue=tour-asks', { waitUntil: 'networkidle' });
  await page.getByRole('button', { name: messageLabel('vote', 1, 2) }).click();
  await page.keyboard.press('x');
  await expect(page.getByText(en.lecture.improvised)).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-stages', '1');
  await page.keyboard.press('Shift+P');
  const panel = page.locator('.sheet');
  await expect(panel).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(panel).toHaveCount(0);
});

test('opening a lecture’s link again returns to its slide', async ({ page }) => {
  const link = './#lecture=45-minutes&cue=tour-lacks';
  await page.goto(link);
  const first = (await step(page).textContent()) ?? '';
  await page.keyboard.press('End');
  await expect(step(page)).not.toHaveText(first);
  await page.goto(link);
  await expect(step(page)).toHaveText(first);
});

test('a poll without a cluster fills the middle of its slide, and opens again when it’s asked again', async ({
  page,
}) => {
  const poll = { type: 'scenario', text: '? Would you trust one server?\n- [ ] Yes\n- [ ] No\n' } as const;
  await page.goto(`./#lecture=named&steps=${encodeLecture(createLecture('', [poll, poll]))}`);
  const [slide, words] = [
    await page.locator('.slide').boundingBox(),
    await page.locator('.slide__caption p').first().boundingBox(),
  ];
  expect(words!.x + words!.width / 2).toBeCloseTo(slide!.x + slide!.width / 2, -1);
  expect(words!.y).toBeGreaterThan(slide!.y + slide!.height / 5);
  expect(words!.height).toBeGreaterThan(slide!.height / 14);
  await page.getByRole('button', { name: en.classPoll.hands }).click();
  await page.getByRole('spinbutton').first().fill('12');
  await page.getByRole('button', { name: en.classPoll.show }).click();
  await expect(page.locator('.class-poll__bars')).toBeVisible();
  await page.keyboard.press('End');
  await expect(page.getByRole('button', { name: en.classPoll.hands })).toBeVisible();
  await expect(page.locator('.class-poll__bars')).toHaveCount(0);
});
