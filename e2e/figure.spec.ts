/** Figures in the example post (src/content/example-post/post.en.md) and in host pages that make embedding harder. */
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { expect, type Locator, type Page, test } from '@playwright/test';
import type { AxeResults } from 'axe-core';
import { bundleScript } from '../src/build/bundle-script.ts';
import { ANY_TEXT, describeServer, en, facts, inOrder, matching, serverLabel, zh } from '../src/testing/wording';
import { axeSource } from './hosts/serve.ts';
import { expectMarksPainted } from './painted-marks.ts';

const figureOf = (page: Page, name: string) => page.getByRole('figure', { name });
const button = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });
const leaders = (figure: Locator) => figure.locator(`.hit[aria-label*=", ${en.stage.role.leader.toLowerCase()},"]`);
const sentence = (figure: Locator) => figure.locator('.figure__caption p');
const fillOf = (mark: Locator) => mark.first().evaluate((one) => getComputedStyle(one).fill);
const heightOf = async (one: Locator) => (await one.boundingBox())?.height;

/** Opens a host page that's served next to the site. */
async function openHost(page: Page, body: string, head = '<script src="figure.js"></script>'): Promise<void> {
  const html = `<!doctype html><html lang="en"><title>Host</title>${head}<body>${body}`;
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await page.goto('host.html');
}

const block = (text: string) => `<pre><code class="language-raft">${text}</code></pre>`;
const ELECTION = '# Election\nservers 3\n> S1 wins.\nS1 times out';

test('figure.js keeps its weight', () => {
  expect(gzipSync(readFileSync('dist/figure.js')).length).toBeLessThan(314_000);
});

test('the article is read with keys, words, a button and scrolling, under a strict policy @slow', async ({ page }) => {
  const [asked, complaints]: string[][] = [[], []];
  page.on('request', (request) => asked.push(request.url().replace(/.*\//, '')));
  page.on('console', (message) => complaints.push(message.text()));
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('article.html');
  await expect(page.getByRole('figure')).toHaveCount(5);
  const height = await heightOf(page.locator('main'));
  await expect(button(figureOf(page, 'An election'), en.figure.play)).toBeVisible();

  const write = figureOf(page, 'A write');
  await button(write, en.figure.next).press('Enter');
  await expect(sentence(write)).toContainText('two of three');
  await page.keyboard.press('ArrowLeft');
  await expect(sentence(write)).toContainText('Nothing is saved yet');
  await page.getByRole('button', { name: 'the straggler' }).press('Space');
  await expect(sentence(write)).toContainText('catches up');

  const crash = figureOf(page, 'A leader dies');
  await button(crash, 'Crash the leader').click();
  await expect(leaders(crash)).toHaveAttribute(
    'aria-label',
    matching(...[2, 3, 4, 5].map((id) => describeServer(id, 'leader', 2))),
  );
  await expect(crash.locator('section.unseen')).toContainText(en.decisionCard.spoken.down([1]));

  const cut = figureOf(page, 'A broken network');
  const read = (step: number) =>
    page
      .locator(`[data-raft-scroll="${step}"]`)
      .evaluate((one) => scrollBy(0, one.getBoundingClientRect().top - innerHeight * 0.67));
  await expect(leaders(cut)).toHaveAttribute('aria-label', /^S1/);
  await read(3);
  await expect(leaders(cut)).toHaveCount(2);
  await read(4);
  await expect(leaders(cut)).toHaveCount(1);

  const question = figureOf(page, 'The longest log');
  await button(question, 'Yes').click();
  await expect(question.locator('.figure__caption')).toContainText(en.figure.wrong);
  await expectMarksPainted(page);

  expect(await heightOf(page.locator('main'))).toBe(height);
  expect(asked.filter((name) => name !== 'icon.svg').sort()).toEqual(['article.css', 'article.html', 'figure.js']);
  expect(complaints).toEqual([]);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(write).toHaveCSS('color-scheme', colorScheme);
    const found = await page.evaluate<AxeResults>(`${axeSource()};axe.run({ preload: false })`);
    expect(found.violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`)).toEqual([]);
  }
});

test('a loop plays only while it is in sight and not paused @slow', async ({ page }) => {
  await page.addInitScript(() => {
    const request = requestAnimationFrame;
    let asked = 0;
    window.requestAnimationFrame = (callback) => request(callback) + 0 * asked++;
    const frame = () => new Promise(request);
    Reflect.set(window, 'isMoving', async () => {
      const before = asked;
      for (let i = 0; i < 5; i++) await frame();
      return asked > before;
    });
  });
  const isMoving = () => page.evaluate('isMoving()');
  await openHost(page, `${block(`figure loop\n${ELECTION}`)}<div style="height:300vh"></div>`);
  const figure = figureOf(page, 'Election');
  await expect(leaders(figure)).toHaveCount(1);
  await expect.poll(isMoving).toBe(true);
  await page.evaluate(() => scrollTo(0, 1500));
  await expect.poll(isMoving).toBe(false);
  await button(figure, en.figure.pause).click();
  await expect.poll(isMoving).toBe(false);
  await button(figure, en.figure.play).click();
  await expect.poll(isMoving).toBe(true);
});

test('a figure takes font and theme from its page, and nothing else @slow', async ({ page }) => {
  const hostile = `<style>
    body { font-family: monospace; color: #102030; background: #ffeedd; letter-spacing: 1em; --ink: red; --surface: red }
    body.night { color: oklch(0.95 0 0); background: #202020 }
    svg, button, figure, p { display: none !important } text, circle { fill: red !important }
  </style><script src="figure.js"></script>`;
  await openHost(page, `${block(ELECTION)}<div class="stage">Ours</div>`, hostile);
  const figure = figureOf(page, 'Election');
  const [name, body] = [figure.locator('.server__name').first(), figure.locator('.server__disc')];
  await expect(name).toHaveCSS('font-family', 'monospace');
  await expect(name).toHaveCSS('letter-spacing', 'normal');
  // A server without a term is filled with the page's background.
  await expect.poll(() => fillOf(body)).toBe('rgb(255, 238, 221)');
  expect(await fillOf(name)).toMatch(/currentcolor|rgb\(16, 32, 48\)/);
  await expect(page.locator('body > .stage')).toHaveCSS('position', 'static');
  await page.evaluate(() => document.body.classList.add('night'));
  await expect(figure).toHaveCSS('color-scheme', 'dark');
  await expect.poll(() => fillOf(body)).toBe('rgb(32, 32, 32)');
  await page.evaluate(() => document.body.style.setProperty('--raft-leader', 'rgb(1, 2, 3)'));
  await button(figure, en.figure.next).click();
  await expect.poll(() => fillOf(figure.locator('.server.is-leader .server__disc'))).toBe('rgb(1, 2, 3)');
});

test('a faulty text says why, and later figures work, in their language and in the room reserved @slow', async ({
  page,
}) => {
  const element = `<raftarium-figure lang="zh" style="display:block;height:400px">${ELECTION}</raftarium-figure>`;
  await openHost(page, block('servers 3\ncrash S7\ncrash S8') + element, '<script defer src="figure.js"></script>');
  await expect(page.getByRole('figure').first()).toHaveText(
    inOrder(
      en.refusal.error(facts({ line: 2, type: 'unknownServer', text: 'S7', names: ['S1', 'S2', 'S3'] })),
      'crash S7',
      en.refusal.error(facts({ line: 3, type: 'unknownServer', text: 'S8', names: ['S1', 'S2', 'S3'] })),
      'crash S8',
    ),
  );
  await expect(button(figureOf(page, 'Election'), zh.figure.next)).toBeVisible();
  expect(await heightOf(figureOf(page, 'Election'))).toBe(400);
  await page.evaluate((html) => document.body.insertAdjacentHTML('beforeend', html), block('# Late\nservers 3'));
  await expect(figureOf(page, 'Late').getByRole('img')).toHaveCount(3);
});

test('in a sandbox the reader may do anything, and a link opens the same @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openHost(page, block('# Yours\nfigure sandbox\nservers 5\nelect S1'));
  const figure = figureOf(page, 'Yours');
  await button(figure, en.move.write()).click();
  await figure.getByRole('button', { name: /^S3, / }).press('Enter');
  await button(figure, en.move.expireTimer()).click();
  await expect(leaders(figure)).toHaveAttribute('aria-label', inOrder(describeServer(3, 'leader', 2), 'x←8'));
  await button(figure, en.move.isolate('S3')).click();
  await expect(leaders(figure)).toHaveCount(2);
  await expectMarksPainted(figure);
  await button(figure, en.move.heal).click();
  await button(figure, en.move.crash('S3')).click();
  await figure.getByRole('link', { name: en.figure.open }).click();
  await expect(page.locator('#root').getByRole('button', { name: serverLabel(3, 'crashed') })).toBeVisible();
});

test('a sandbox has no link when only figure.js was uploaded @slow', async ({ page }) => {
  await page.route('**/alone/figure.js', (route) => route.fulfill({ path: 'dist/figure.js' }));
  const probed = page.waitForResponse('**/alone/cluster.svg');
  await openHost(page, block('# Yours\nfigure sandbox\nservers 3'), '<script src="alone/figure.js"></script>');
  await probed;
  await button(figureOf(page, 'Yours'), en.move.crash('S1')).click();
  await expect(page.getByRole('link')).toHaveCount(0);
});

test('one download and one paste give a post a cluster to partition, write to, and heal at 360 px', async ({ page }, {
  outputDir,
}) => {
  await page.goto('#home');
  await page.getByRole('banner').getByRole('link', { name: en.pages.embed }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: en.share.page.download }).click();
  await (await download).saveAs(`${outputDir}/${(await download).suggestedFilename()}`);
  const snippet = await page.locator('.share__code').textContent();
  writeFileSync(`${outputDir}/post.html`, `<!doctype html><body style="background:#111;color:#eee">${snippet}`);
  await page.goto('about:blank');
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url().replace(/.*\//, '')));
  await page.setViewportSize({ width: 360, height: 700 });
  await page.goto(pathToFileURL(`${outputDir}/post.html`).href);

  const figure = page.getByRole('figure');
  const storing = (word: string) => figure.getByRole('button', { name: new RegExp(`^S\\d, .*${word}`) });
  const height = await heightOf(figure);
  await expect(leaders(figure)).toHaveCount(1);
  await button(figure, en.move.partition).click();
  await figure
    .getByRole('button', { name: matching(en.move.write(), en.move.write(ANY_TEXT)) })
    .first()
    .click();
  await expect(leaders(figure)).toHaveCount(2);
  await figure
    .getByRole('button', { name: matching(en.move.write(ANY_TEXT)) })
    .last()
    .click();
  await expect(storing(en.stage.moves.words[0])).toHaveCount(2);
  await expect(storing(en.stage.moves.words[1])).toHaveCount(3);
  await expect(figure.locator('[part=caption]')).toContainText(en.stage.moves.words[1]);
  for (const one of await figure.locator('button').all()) await expect(one).toBeInViewport({ ratio: 1 });
  expect(await heightOf(figure)).toBe(height);
  await button(figure, en.move.heal).click();
  await expect(storing(en.stage.moves.words[1])).toHaveCount(5);
  await expect(storing(en.stage.moves.words[0])).toHaveCount(0);
  await expect(leaders(figure)).toHaveCount(1);
  expect(requests).toEqual(['post.html', 'figure.js']);
});

test('the Embed page follows the editor, and the iframe builder keeps what was typed across a reload @slow', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('#embed');
  await page.getByRole('radio', { name: en.embedBuilder.figure.sources.own }).check();
  await page.getByRole('link', { name: en.embedBuilder.figure.edit }).click();
  await page.getByRole('textbox', { name: en.editor.editor }).fill(`${ELECTION}\n> More.`);
  await page.goBack();
  await expect(page.locator('.share__code')).toContainText('> More.');
  await page.getByRole('link', { name: en.share.page.toIframe }).click();
  await page.getByLabel(en.embedBuilder.caption).fill('My caption');
  await page.reload();
  await expect(page.locator('.share__code')).toContainText(/run=.*My caption/s);
});

test('the Embed page exports a chosen range of steps @slow', async ({ page }) => {
  await page.addInitScript(
    (text) => localStorage.setItem('raftarium.example', text),
    'servers 3\n> One.\n> Two.\n> Three.\n> Four.',
  );
  await page.goto('#embed');
  await page.getByRole('radio', { name: en.embedBuilder.figure.sources.own }).check();
  await expect(sentence(page.getByRole('figure'))).toHaveText('Four.');
  await page.getByRole('radio', { name: en.share.destinations.image }).check();
  const dialog = page.locator('.download');
  await dialog.getByRole('combobox', { name: en.download.steps }).selectOption(en.download.range);
  await dialog.getByLabel(en.download.firstStep).selectOption({ index: 1 });
  await dialog.getByLabel(en.download.lastStep).selectOption({ index: 2 });
  await button(dialog, en.download.formats.picture).click();
  await expect(dialog.getByRole('textbox')).toHaveValue('Step 1: Two.\nStep 2: Three.');
});

test('Share writes the code of a figure with its options, and that code works @slow', async ({ page }) => {
  await page.addInitScript((text) => localStorage.setItem('raftarium.example', text), ELECTION);
  await page.goto('#example');
  await page.getByRole('button', { name: en.editor.actions.share, exact: true }).click();
  await page.getByRole('radio', { name: en.share.destinations.page }).check();
  await page.getByText(en.share.page.options).click();
  await page.getByRole('checkbox', { name: en.share.page.mark.timers }).first().uncheck();
  await expect(page.locator('.share__code')).toContainText(/# Election\nfigure without timers\n/);
  await openHost(page, (await page.locator('.share__code').textContent()) ?? '', '<meta charset="utf-8">');
  await expect(button(figureOf(page, 'Election'), en.figure.fromStart)).toBeVisible();
  await expect(leaders(figureOf(page, 'Election'))).toHaveCount(1);
  await expect(figureOf(page, 'Election').locator('.rim')).toHaveCount(0);
});

test('an embed can go without narration, or show logs alone', { tag: '@slow' }, async ({ page: embed }) => {
  await embed.goto('embed.html?scenario=figure-8&t=320&narration=off');
  await expect(embed.locator('.embed--silent .stage-svg')).toBeVisible();
  await expect(embed.locator('.embed__text')).toBeHidden();
  await embed.goto('embed.html?scenario=figure-8&t=320&narration=off&views=log');
  await expect(embed.locator('.embed__logs [data-server]')).toHaveCount(5);
  await expect(embed.locator('.embed__stage')).toHaveCount(0);
});

test('a React app changes and removes figures, also in a frame, and a broken one leaves it standing @slow', async ({
  page,
}) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await openHost(page, '<main></main><iframe></iframe>');
  await page.addScriptTag({ content: await bundleScript('e2e/hosts/react-figures.tsx') });
  const press = (name: string) => page.getByRole('button', { name }).click();
  await expect(figureOf(page, 'Block').getByRole('img')).toHaveCount(3);
  await press('More');
  await expect(figureOf(page, 'Block').getByRole('img')).toHaveCount(4);
  const framed = page.frameLocator('iframe').getByRole('figure');
  await expect(framed).toHaveCSS('display', 'flex');
  await press('Remove');
  await expect(page.getByRole('figure')).toHaveCount(0);
  await page.evaluate(() => Reflect.deleteProperty(window, 'IntersectionObserver'));
  await press('More');
  await expect(page.frameLocator('iframe').locator('pre')).toHaveText('servers 5');
  await expect(page.getByRole('button', { name: 'More' })).toBeVisible();
  expect(errors).toEqual([]);
});

test('a figure stays at its step when it is moved, follows a jump of the page, and counts from the left @slow', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const prose = [1, 2].map((step) => `<p data-raft-scroll="${step}" style="margin-block:200vh">${step}</p>`).join('');
  await openHost(page, `<div dir="rtl">${block(`${ELECTION}\n> It crashes.\ncrash S1`)}</div>${prose}<hr>`);
  const count = page.locator('.figure__count');
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await expect(count).toHaveText('2 / 2');
  await page.evaluate(() => scrollTo(0, innerHeight * 3));
  await expect(count).toHaveText('1 / 2');
  await page.evaluate(() => scrollTo(0, 0));
  await expect(count).toHaveText('0 / 2');
  await expect(count).toHaveCSS('direction', 'ltr');
  await button(figureOf(page, 'Election'), en.figure.next).click();
  await page.locator('[dir=rtl]').evaluate((moved) => document.body.prepend(moved));
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  await expect(leaders(figureOf(page, 'Election'))).toHaveCount(1);
});

test('print shows all steps with their sentences, dark on light, from a dark page @slow', async ({ page }) => {
  const dark = '<style>body { background: #000; color: #fff }</style><script src="figure.js"></script>';
  await openHost(page, block(`${ELECTION}\n> It crashes.\ncrash S1`), dark);
  await page.emulateMedia({ media: 'print' });
  const sheet = page.locator('.figure__sheet');
  await expect(sheet.locator('p')).toHaveText(['', 'S1 wins.', 'It crashes.']);
  await expect(sheet).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  await expect(sheet).toHaveCSS('color', 'rgb(0, 0, 0)');
  expect(await fillOf(sheet.getByText('S2', { exact: true }))).toMatch(/^rgb\(\d\d, \d\d, \d\d\)$/);
  await expect(page.getByRole('button')).toHaveCount(0);
  await page.emulateMedia({ media: 'screen' });
  await expect(sheet.locator('svg')).toHaveCount(0);
});

test('in reveal.js a figure fills its slide, and the clicker steps it both ways @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1920, height: 1080 });
  const slides = ['First', block(ELECTION), 'Last'].map((slide) => `<section>${slide}</section>`).join('');
  await openHost(page, `<div class="reveal"><div class="slides">${slides}</div></div>`);
  await page.addStyleTag({ path: 'node_modules/reveal.js/dist/reveal.css' });
  await page.addScriptTag({ path: 'node_modules/reveal.js/dist/reveal.js' });
  await page.evaluate('Reveal.initialize({ transition: "none" }).then(() => {})');
  const shown = page.locator('section.present');
  await page.keyboard.press('PageDown');
  await expect.poll(() => heightOf(shown.getByText(en.stage.chip(0)).first())).toBeGreaterThan(28);
  expect(await heightOf(shown)).toBeLessThan(1080);
  await expect(shown.getByRole('button')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(leaders(shown)).toHaveCount(1);
  await page.keyboard.press('PageDown');
  await expect(shown).toHaveText('Last');
  await page.keyboard.press('PageUp');
  await expect(leaders(shown)).toHaveCount(1);
  await page.keyboard.press('PageUp');
  await expect(leaders(shown)).toHaveCount(0);
  await page.keyboard.press('PageUp');
  await expect(shown).toHaveText('First');
});

test('a translator does not rewrite the text of a figure @slow', async ({ page }) => {
  await openHost(page, `${block('servers 1')}<raftarium-figure id="own">${ELECTION}</raftarium-figure>`);
  await expect(page.locator('pre')).toHaveAttribute('translate', 'no');
  await page.evaluate(`own.innerHTML = '<font>drei Server</font>'`);
  await button(figureOf(page, 'Election'), en.figure.next).click();
  await expect(sentence(figureOf(page, 'Election'))).toHaveText('S1 wins.');
});

test('a figure takes the whole width of a flex parent @slow', async ({ page }) => {
  await openHost(page, `<div style="display: flex; width: 736px">${block(ELECTION)}</div>`);
  await expect(figureOf(page, 'Election')).toHaveCSS('width', '736px');
});

test('Marp prints a page for each step, and a picture of the slide keeps the answer back @slow', async ({ page }) => {
  const text = `${ELECTION}\n? Who is next?\n- [x] S2\n- [ ] S3\n> S2 is.\nS2 times out`;
  const slide = `<foreignObject width="1280" height="720"><section style="height: 720px">${block(text)}</section></foreignObject>`;
  await openHost(page, `<svg data-marpit-svg viewBox="0 0 1280 720">${slide}</svg>`);
  const [slides, sentences] = [page.locator('[data-marpit-svg]'), page.locator('.figure__sheet p')];
  await page.emulateMedia({ media: 'print' });
  await expect(sentences).toHaveText([/^Who is next/]);
  await page.evaluate(`dispatchEvent(new Event('beforeprint'))`);
  await expect(sentences).toHaveText(['', 'S1 wins.', /^Who is next/, 'S2 is.']);
  await expect(slides).toHaveCount(4);
  await page.evaluate(`dispatchEvent(new Event('afterprint'))`);
  await expect(slides).toHaveCount(1);
});
