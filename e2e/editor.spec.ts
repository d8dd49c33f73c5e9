/** The editor: typing and clicking to build a scenario, then querying, sharing, and presenting it. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { editorAddress } from '../src/store/route.ts';
import { ANY_TEXT, en, facts, inOrder, matching, startingWith } from '../src/testing/wording';
import { chooseFromMenu, clipboardText, emulateReducedMotion, expect, openPage, shareTo, test } from './helpers.ts';

const canWin = (name: string, voters: string[]) => en.answer.candidate(facts({ name, canWin: true, voters }));
const possibleAfter = (elections: number) =>
  en.answer.possibility(
    facts({
      answer: 'yes',
      laterTerm: null,
      after: 0,
      story: facts({ steps: Array(elections).fill({ fact: { type: 'elect' } }) }),
    }),
  );
function errorInLine(line: number): RegExp {
  const error = { type: 'unknownServer', line, text: '', names: [] } as const;
  return startingWith(en.refusal.error(facts(error)).replace(en.refusal.problem(facts(error)), ANY_TEXT));
}

const QUESTION = `# Mine
A: 1 1 1
B: 1 2
C: 1 2
? Can A <b>win</b>?
- [ ] Yes
- [x] No
> Both **refuse**.
A times out
`;

/** A table with nine servers, 29 terms, and four copies of each entry, which is slow to search. */
const HARD = `S1: 5 5 9 9 14 14
S2: 2 2 2 4 10 10 10 11
S3: 5 12 19 19 19 24 24 26 26
S4: 2 2 2 4 10 10 10 11 11 11 17 20 20 28 28
S5: 5 5 6 6 7 13 13 15 15 15 18 23
S6: 5 5 9 9 14 14 14 16 21 21 22 22 29
S7: 5 12 19 19
S8: 2 2 2
S9: 5 12 19 19 19 25 25 27 27`.replaceAll(/ \d+/g, (term) => term.repeat(4));

const editorOf = (page: Page) => page.getByRole('textbox', { name: en.editor.editor });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openOwnLogs(page: Page): Promise<void> {
  await page.getByRole('button', { name: en.app.header.menu, exact: true }).click();
  await page.getByRole('menuitem', { name: en.commands.open.label }).click();
}

test('a poll without a cluster is previewed without one', async ({ page }) => {
  await openPage(page, '#example');
  await expect(page.locator('[data-server]')).toHaveCount(3);
  await editorOf(page).fill('? How is the pace?\n- [ ] Good\n- [ ] Too fast');
  await expect(button(page, 'Too fast')).toBeVisible();
  await expect(page.locator('[data-server]')).toHaveCount(0);
  await expect(button(page, en.pages.story.takeOver)).toHaveCount(0);
  await expect(button(page, en.editor.answers.reveal)).toHaveCount(0);
});

test('a table is typed, clicked and asked about', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, '#example');
  const editor = editorOf(page);
  await editor.fill('S1: 1 1 3\nS2: 1 2 3\nS3: 1');
  await expect(
    page.getByText(
      en.answer.possibility({
        answer: 'no',
        cells: [],
        reason: facts({ type: 'logMatching', servers: ['S1', 'S2'], index: 3, term: 3 }),
      }),
    ),
  ).toBeVisible();
  await expect(page.getByText(startingWith(en.stage.impossibleStart(false)))).toBeVisible();

  await editor.fill('S1: 3\nS2: 3 3 4\nS3: 3 3 5\n');
  await expect(page.getByText(possibleAfter(3))).toBeVisible();
  await editor.press('Control+End');
  await page.keyboard.type('S1 flies');
  await expect(page.getByText(errorInLine(4))).toBeVisible();
  await expect(page.locator('[data-cell="3 3"]')).toBeVisible();
  await expect(page.getByText(possibleAfter(3))).toHaveCount(0);
  await page.keyboard.press('Shift+Home');
  await page.keyboard.press('Delete');

  await button(page, en.editor.table.add('S1')).click();
  await expect(editor).toContainText('S1: 3 3S2');
  await button(page, en.editor.table.add('S1')).focus();
  await page.keyboard.press('6');
  await expect(editor).toContainText('S1: 3 3 6S2');
  await expect(page.getByText(canWin('S1', ['S1', 'S2', 'S3']))).toBeVisible();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(editor).toContainText('S1: 3 3S2');

  await button(page, en.editor.answers.playLost).click();
  await expect(page.getByText(en.answer.story(facts({ type: 'elect', server: 'S3', term: null })))).toBeVisible();
  await button(page, en.editor.backToExample).click();
  await expect(page).toHaveURL(/#example&run=/);
  await page.reload();
  await expect(editor).toContainText('S1: 3 3S2');
});

test('New keeps the saved scenario, the selected step is marked, and Undo is shared', async ({ page }) => {
  // The warning about storage is only for browsers that refuse to keep it.
  await page.addInitScript(() => {
    navigator.storage.persist = navigator.storage.persisted = async () => false;
  });
  await emulateReducedMotion(page);
  await openPage(page, '#example');
  const [editor, marked] = [editorOf(page), page.locator('.cm-markedLine')];
  const answers = page.getByRole('region', { name: en.editor.answers.title });
  await expect(answers).toBeVisible();
  await editor.fill('# Mine\nservers 3\n> One.\ncrash S1\n\n> Two.\ncrash S2');
  await expect(page.getByText(en.editor.actions.storage)).toBeVisible();
  await expect(marked).toHaveText(['> Two.', 'crash S2']);
  await expect(button(page, en.editor.ask)).toHaveAttribute('aria-expanded', 'false');

  await chooseFromMenu(page, en.editor.actions.menu, en.editor.blank.label(5));
  await expect(page.locator('[data-server]')).toHaveCount(5);
  await expect(button(page, en.editor.ask)).toHaveAttribute('aria-expanded', 'false');
  await editor.fill('A: 1\nB: 1\nC: 1');
  await button(page, en.editor.table.add('A')).click();
  await editor.press('ControlOrMeta+End');
  await page.keyboard.insertText(' 2');
  await editor.blur();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(editor).toHaveText('A: 1 1B: 1C: 1');
  await editor.press('ControlOrMeta+z');
  await expect(editor).toHaveText('A: 1B: 1C: 1');
  await editor.press('ControlOrMeta+Shift+Z');
  await expect(editor).toHaveText('A: 1 1B: 1C: 1');

  await chooseFromMenu(page, en.editor.actions.menu, en.editor.own);
  await page.getByRole('link', { name: /^Mine/ }).click();
  await expect(editor).toContainText('crash S2');
  await expect(marked).toHaveText(['> One.', 'crash S1']);
  await button(page, en.pages.story.next).click();
  await expect(marked).toHaveText(['> Two.', 'crash S2']);
});

test('a scenario asks, is saved as typed, and is taken over', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, editorAddress(QUESTION));
  await expect(page.locator('.story-editor__sentence')).toHaveText('Can A <b>win</b>?');
  await expect(
    page.getByText(matching(en.answer.candidate(facts({ name: ANY_TEXT, canWin: false, obstacles: [] })))),
  ).toHaveCount(0);
  await button(page, 'No').click();
  await expect(page.getByText(en.stepQuestion.right)).toBeVisible();
  const download = page.waitForEvent('download');
  await chooseFromMenu(page, en.editor.actions.menu, en.editor.actions.save);
  expect(readFileSync(await (await download).path(), 'utf8')).toBe(QUESTION);

  await button(page, en.pages.story.takeOver).click();
  await expect(page).toHaveURL(/#run=/);
  await expect(page.getByRole('group', { name: en.app.few.label })).toBeVisible();
  await page.keyboard.press('Shift+Q');
  await expect(page.getByText(canWin('B', ['A', 'B', 'C']))).toBeVisible();
  await button(page, en.editor.answers.playStory).click();
  await expect(editorOf(page)).toContainText(en.editor.answers.story);
});

test('answers say that they ignore a cut, here and in the sandbox', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, editorAddress('S1: 1 / S2: 1 / S3: 1\n> Whole.\n> S1 is alone.\ncut S1\nwait 1 ms'));
  const note = page.getByText(startingWith(en.answer.cutsIgnored));
  await button(page, en.editor.ask).click();
  await expect(page.getByText(canWin('S1', ['S1', 'S2', 'S3']))).toBeVisible();
  await expect(note).toHaveCount(0);
  await button(page, en.pages.story.next).click();
  await expect(note).toBeVisible();
  await button(page, en.pages.story.takeOver).click();
  await expect(page).toHaveURL(/#run=/);
  await expect(page.getByRole('group', { name: en.app.few.label })).toBeVisible();
  await page.keyboard.press('Shift+Q');
  await expect(note).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true });

  test('a finger changes the table, and the text follows', async ({ page }) => {
    await openPage(page, editorAddress('A: 1\nB: 1 2\nC: 1'));
    await button(page, en.editor.table.add('A')).tap();
    await button(page, en.editor.table.cell('B', 2, 2)).tap();
    await page.getByRole('menu').getByText(en.editor.table.term(3)).tap();
    await button(page, en.editor.table.server('B')).tap();
    await page.getByRole('menuitem', { name: en.editor.table.lead }).tap();
    await button(page, en.editor.text).tap();
    await expect(editorOf(page)).toHaveText('A: 1 2B: 1 3, leaderC: 1');
  });

  test('the picture comes first, and a table pasted after one tap gets its answers', async ({ page }) => {
    await openPage(page, editorAddress(QUESTION));
    await expect(page.locator('[data-server="3"]')).toBeInViewport();
    await expect(editorOf(page)).toHaveCount(0);
    await button(page, en.editor.text).tap();
    await expect(editorOf(page)).toBeFocused();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText('X: 1\nY: 1\nZ: 1 2');
    await expect(page.getByText(canWin('Z', ['X', 'Y', 'Z']))).toBeVisible();
  });

  test('a lost entry fits between the rows, and the caveat leads to its reason', async ({ page }) => {
    await emulateReducedMotion(page);
    const table = 'S1: 1:x=1 2:x=9 |, leader\nS2: 1:x=1 2:x=9\nS3: 1:x=1 3:x=5';
    await openPage(page, editorAddress(`${table}\ncrash S1\n> S3 wins.\nS3 times out\nwrite y=1 at S3`));
    await button(page, en.editor.text).tap();
    await editorOf(page).getByText('write y=1').click();
    await button(page, en.editor.text).tap();
    await chooseFromMenu(page, en.editor.actions.menu, en.editor.ask);
    const stage = page.locator('.story-editor__stage svg');
    await expect(stage.getByText(en.stage.verdicts.lost)).toBeVisible();
    const boxesOf = (text: string) =>
      stage
        .getByText(text, { exact: true })
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
    const [upper, lower] = (await boxesOf('x←5')).sort((a, b) => a.top - b.top);
    const [lost] = (await boxesOf('x←9')).sort((a, b) => b.top - a.top);
    expect(lower.top - upper.bottom).toBeGreaterThan(2 * lost.height);

    await button(page, en.editor.answers.why).tap();
    const reason = { type: 'electedWithout', server: 'S3', laterTerm: 3, index: 2, term: 2 } as const;
    const answer = en.answer.possibility({ answer: 'no', reason, cells: [], isAboutStart: true });
    await expect(page.getByText(answer)).toBeInViewport({ ratio: 1 });
  });
});

test('a file that is dropped on a page, or on the editor, takes the place of the text', async ({ page }, info) => {
  const devtools = await page.context().newCDPSession(page);
  const drop = async (text: string) => {
    const file = info.outputPath(`${text[0]}.raft`);
    writeFileSync(file, text);
    const data = { items: [], files: [file], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
      await devtools.send('Input.dispatchDragEvent', { type, x: 200, y: 160, data });
    }
  };
  await openPage(page, '#home');
  await drop('A: 1 / B: 1 / C: 2');
  await expect(editorOf(page)).toHaveText('A: 1 / B: 1 / C: 2');
  await drop('X: 1 / Y: 1 / Z: 3');
  await expect(page.getByText(canWin('Z', ['X', 'Y', 'Z']))).toBeVisible();
  await expect(editorOf(page)).toHaveText('X: 1 / Y: 1 / Z: 3');
});

test('a pasted table and a file lead to the editor', async ({ page }) => {
  await openPage(page);
  await openOwnLogs(page);
  await page.getByLabel(startingWith(en.panels.open.text)).fill('index\t1\t2\nX\t1\t1\nY\t1\nZ\t1\t2');
  await button(page, en.panels.open.go).click();
  await expect(page.getByText(canWin('Z', ['X', 'Y', 'Z']))).toBeVisible();

  await openPage(page, '#home');
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'S1: 3 / S2: 1 / S3: 4');
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await expect(page.getByText(startingWith(en.stage.impossibleStart(false)))).toBeVisible();

  await openPage(page);
  await openOwnLogs(page);
  await page
    .locator('input[type="file"]')
    .setInputFiles({ name: 'a.raft', mimeType: '', buffer: Buffer.from('nonsense') });
  await expect(page.getByText(errorInLine(1))).toBeVisible();
});

test('on the projector a click answers "what if", and PageUp leads back', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, editorAddress(QUESTION));
  await button(page, en.editor.actions.present).click();
  const caption = page.locator('.slide__caption');
  await expect(caption).toContainText('Can A <b>win</b>?');
  await button(page, en.editor.table.add('B')).click();
  await expect(caption).toContainText(
    inOrder(
      en.editor.whatIf.winners(['B', 'C']),
      en.editor.whatIf.safe(2),
      en.editor.whatIf.open([{ index: 3, term: 2 }]),
    ),
  );
  await page.keyboard.press('PageUp');
  await expect(caption).toContainText('Can A <b>win</b>?');
  await page.keyboard.press('PageDown');
  await expect(caption.locator('strong')).toHaveText('refuse');
  await expect(caption).toContainText(en.stepQuestion.answerIs(['B. No']));
});

const SITES = 'servers 3\nsite Near: S1 S2\nsite Far: S3\nround trip Near Far 70 ms\n> x=1\nelect S1\nwrite x=1';

test('a scenario keeps its sites after Take over, a what-if, and an edit on its slide', async ({ page }) => {
  const roundTrip = page
    .locator('.stage')
    .getByText(/\b70\sms/)
    .first();
  await emulateReducedMotion(page);
  await openPage(page, editorAddress(SITES));
  await chooseFromMenu(page, en.editor.actions.menu, en.editor.actions.read);
  await expect(page).toHaveURL(/#story=own/);
  await button(page, en.pages.story.takeOver).click();
  await expect(page).not.toHaveURL(/#story/);
  await expect(roundTrip).toBeVisible();

  await openPage(page, editorAddress(SITES));
  await button(page, en.editor.actions.present).click();
  const caption = page.locator('.slide__caption');
  await expect(caption).toBeAttached();
  await page.keyboard.press('End');
  await expect(caption).toContainText('x=1');
  await page.keyboard.press('c');
  await expect(caption).toContainText('S1');
  await page.keyboard.press('PageDown');
  await expect(caption).toContainText(/S[23]/);
  await expect(roundTrip).toBeVisible();
  await page.keyboard.press('Escape');
  await button(page, en.editor.table.add('S2')).click();
  await expect(caption).toContainText(en.editor.whatIf.leadsBack);
  await expect(roundTrip).toBeVisible();
});

test('a lecture gets a title, a question and a changed cluster', async ({ page }) => {
  await page.goto('./#teach');
  await button(page, en.lectureEditor.new).click();
  await button(page, en.lectureEditor.addText).click();
  await page.keyboard.type('Week 5');
  await expect(page.getByLabel(en.lectureEditor.heading, { exact: true })).toHaveValue('Week 5');
  await button(page, en.lectureEditor.addQuestion).click();
  await button(page, en.editor.table.add('S3')).click();
  await expect(editorOf(page)).toContainText('S3: 1 2 2');
  await page.getByLabel(startingWith(en.lectureEditor.linkLabel)).fill('#story=earlier-terms&cue=d');
  await button(page, en.lectureEditor.addLink).click();
  await button(page, en.lectureEditor.editStep(3)).click();
  await expect(page.locator('.editor__thumbnail svg')).toHaveCount(2);
  await button(page, en.lectureEditor.changeCluster).click();
  await expect(editorOf(page)).toContainText('S5: ');
  await page.getByRole('link', { name: en.lectureEditor.present, exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Week 5' })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.locator('.slide__caption')).toContainText(en.lectureEditor.newQuestion.match(/^\? (.+)/m)![1]);
});

test('a long search shows its progress, and can be stopped', async ({ page }) => {
  // The search has to be long on any machine, so the worker gets to do only its first stage.
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    let stages = 0;
    Worker.prototype.postMessage = function (message: { type: string }) {
      if (!('isHeld' in window) || message.type !== 'go') postMessage.call(this, message);
      else if (stages++ === 0) postMessage.call(this, { ...message, milliseconds: 0 });
    };
    Object.assign(window, { isHeld: true });
  });
  await openPage(page, editorAddress(HARD));
  await expect(page.getByRole('progressbar')).toBeVisible();
  await button(page, en.editor.answers.stop).click();
  await expect(page.getByText(en.editor.answers.stopped)).toBeVisible();
  await page.evaluate('delete window.isHeld');
  await editorOf(page).fill('S1: 1 / S2: 1 / S3: 1');
  await expect(page.getByText(possibleAfter(1))).toBeVisible();
});

test('an embed plays the steps of a scenario, and asks its question', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, editorAddress(QUESTION));
  await shareTo(page, 'page');
  await page.getByRole('link', { name: en.share.page.toIframe }).click();
  const embed = page.frameLocator('iframe').first();
  await expect(embed.locator('[data-cell="1 3"]')).toBeVisible();
  await embed.getByRole('button', { name: 'No', exact: true }).click();
  await expect(embed.getByText('Both refuse.')).toBeVisible();
  await expect(embed.getByText(en.stepQuestion.right)).toBeVisible();
});

test('an example downloads as PNG, as a GIF that loops, and as a video that can be sought', async ({ page }) => {
  await openPage(page, editorAddress('# Crash\nservers 3\n> It crashes.\ncrash S1'));
  await shareTo(page, 'image');
  const download = async (name: string) => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
    return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
  };
  const [png, gif, video] = [
    await download(en.download.formats.picture),
    await download(en.download.formats.gif),
    await download(en.download.formats.video),
  ];
  const h264 = await page.evaluate(() =>
    VideoEncoder.isConfigSupported({ codec: 'avc1.64001f', width: 1280, height: 720 }),
  );
  expect([png.name, gif.name, video.name]).toEqual([
    expect.stringMatching(/^crash-\w+\.png$/),
    png.name.replace('.png', '.gif'),
    png.name.replace('.png', h264.supported ? '.mp4' : '.webm'),
  ]);
  expect(png.bytes.toString('latin1', 1, 4)).toBe('PNG');
  await expect(page.getByRole('textbox', { name: startingWith(en.download.altText) })).toHaveValue(
    'Crash.\nIt crashes.',
  );
  // The site's Content Security Policy blocks video, so play it in a separate page.
  const viewer = await page.context().newPage();
  const seen = await viewer.evaluate(
    async ([gifBytes, videoBytes]) => {
      const [image, film] = [new Image(), document.createElement('video')];
      image.src = `data:image/gif;base64,${gifBytes}`;
      await image.decode();
      film.src = `data:video/webm;base64,${videoBytes}`;
      await new Promise((done) => film.addEventListener('loadeddata', done));
      film.currentTime = film.duration - 0.5;
      await new Promise((done) => film.addEventListener('seeked', done));
      return { ratio: film.videoWidth / image.width, seconds: film.currentTime };
    },
    [gif, video].map(({ bytes }) => bytes.toString('base64')),
  );
  await viewer.close();
  expect(seen.ratio).toBeCloseTo(4 / 3, 1);
  expect(seen.seconds).toBeGreaterThan(3);
  expect(gif.bytes.includes('NETSCAPE2.0\x03\x01\x00\x00')).toBe(true);
});

test('a counterexample from an impossible table says so after it leaves the editor', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, editorAddress('S1: 1 4 4 |\nS2: 1 4 4\nS3: 1 5\ncrash S1\nS3 times out'));
  const note = page.getByText(en.stage.impossibleStart(true));
  await chooseFromMenu(page, en.editor.actions.menu, en.editor.actions.read);
  await expect(page).toHaveURL(/#story=own/);
  await expect(note).toBeVisible();
  await button(page, en.pages.story.takeOver).click();
  await expect(page).toHaveURL(/#run=/);
  await page.reload();
  await expect(note).toBeVisible();
});

const WIPED = 'servers 3\nelect S1 by S2\nwipe S2\nS3 times out, only to S2';

test('a counterexample with a wiped disk says so in Read and after Take over', async ({ page }) => {
  await emulateReducedMotion(page);
  await openPage(page, editorAddress(WIPED));
  await chooseFromMenu(page, en.editor.actions.menu, en.editor.actions.read);
  await expect(page).toHaveURL(/#story=own/);
  await expect(page.getByText(en.stage.wipedDisk)).toBeVisible();
  await button(page, en.pages.story.takeOver).click();
  // The default latency, which Take over restores, doesn't get a sign of its own.
  await expect(page.locator('.network-sign')).toHaveText([en.stage.wipedDisk]);
});

test('a copied link opens at the violation, whose caveat a phone shows without scrolling', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await emulateReducedMotion(page);
  await openPage(page, editorAddress(WIPED));
  await button(page, en.pages.story.next).click();
  await shareTo(page, 'link');
  await button(page, en.app.header.copy).click();
  await expect(page.getByText(en.app.header.copied)).toBeVisible();
  await expect.poll(() => clipboardText(page)).toContain('#story=own');
  const phone = await context.newPage();
  await phone.setViewportSize({ width: 390, height: 664 });
  await phone.goto(await clipboardText(page));
  await expect(phone.getByText(en.stage.wipedDisk)).toBeInViewport({ ratio: 1 });
});

test('every unreadable line is marked at once, and the syntax page can be copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./#example');
  await page.getByRole('textbox', { name: en.editor.editor }).fill('servers 3\nwrite S1 x=1\ncrash S2\nvote S3 S1');
  await expect(page.locator('.story-editor__error p')).toHaveText([errorInLine(2), errorInLine(4)]);
  await expect(page.locator('.cm-lintRange-error')).toHaveText(['write S1 x=1', 'vote S3 S1']);
  await page.getByRole('button', { name: en.editor.syntax, exact: true }).click();
  await page.getByRole('button', { name: en.editor.grammar.copy }).click();
  const published = await (await page.request.get('./llms.txt')).text();
  expect(published).toContain('```raft');
  await expect.poll(() => clipboardText(page)).toBe(published);
});

test('a safe entry on half of the servers isn’t drawn as committed', async ({ page }) => {
  await openPage(page, editorAddress('S1: 1 1 2\nS2: 1 1 2\nS3: 1 1\nS4: 1'));
  await expect(page.getByText(en.answer.safeOrCommitted)).toBeVisible();
  await expect(page.locator('[data-cell="1 3"] .entry')).not.toContainClass('is-committed');
});
