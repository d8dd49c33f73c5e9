/** What the README tells a newcomer to do: run `npm start`, and paste a snippet into a post. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test as base, expect, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { marked } from 'marked';
import { embedSnippet } from '../src/engine/share/embed-snippet';
import { en } from '../src/testing/wording';
import { expectMarksPainted } from './painted-marks.ts';

const { move: actions, embedBuilder: builder } = en;

const test = base.extend<{ startedUrl: string }>({
  startedUrl: async ({ page }, use) => {
    // This runs the script without npm, because Windows can't start npm directly or stop its children with it.
    const [program, ...options] = JSON.parse(readFileSync('package.json', 'utf8')).scripts.start.split(' ');
    const server = spawn(process.execPath, [`node_modules/${program}/bin/${program}.js`, ...options, '--port', '0'], {
      env: { ...process.env, NO_COLOR: '1' },
    });
    const url = await new Promise<string>((resolve, reject) => {
      let output = '';
      for (const stream of [server.stdout, server.stderr])
        stream.on('data', (text) => {
          output += text;
          const printed = /http:\/\/127\.0\.0\.1:\d+\//.exec(output);
          if (printed) resolve(printed[0]);
        });
      server.on('close', () => reject(new Error(output)));
    });
    const errors: Error[] = [];
    page.on('pageerror', (error) => errors.push(error));
    await use(url);
    server.kill();
    expect(errors).toEqual([]);
  },
});

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('npm start serves the home page, the article, and figure.js', async ({ page, startedUrl }) => {
  await page.goto(startedUrl);
  await page.getByRole('button', { name: en.move.partition }).click();
  await expect(page.getByRole('button', { name: en.move.heal })).toBeVisible();
  // Only React's slower development build adds `_debugOwner`. Finding `stateNode` shows that these are React's fields.
  const fiberFields = await page.locator('#root').evaluate((root) => Object.values(root).flatMap(Object.keys));
  expect(fiberFields).toContain('stateNode');
  expect(fiberFields).not.toContain('_debugOwner');

  const script = await (await page.request.get(`${startedUrl}figure.js`)).body();
  expect(script.equals(readFileSync('dist/figure.js')), 'figure.js is the same as in the build').toBe(true);

  await page.goto(`${startedUrl}book.html`);
  const figure = page.locator('#leader-election figure').first();
  await expect(figure.locator('.stage-svg:visible')).toHaveCount(1);
  await expectMarksPainted(page);
  await figure.locator('button').first().click();
  await expect(figure).toHaveAttribute('data-state', 'ready');
});

test('the embed files from npm start work on another host @slow', async ({ page, startedUrl }) => {
  await page.goto(`${startedUrl}#embed&servers=5`);
  const download = page.waitForEvent('download', { timeout: 0 });
  await page.getByRole('button', { name: builder.files.download }).click();
  const files = unzipSync(readFileSync(await (await download).path()));
  await page.route('**/unzipped/**', (route, request) => {
    const name = new URL(request.url()).pathname.split('/unzipped/')[1];
    const contentType = `text/${name.replace(/.*\./, '').replace('js', 'javascript')}`;
    return route.fulfill({ contentType, body: Buffer.from(files[name]) });
  });
  await page.goto('unzipped/raftarium/embed.html#scenario=split-vote');
  await expect(page.locator('[data-server]')).toHaveCount(5);
});

const snippetsIn = (file: string): string[] =>
  marked
    .lexer(readFileSync(file, 'utf8'))
    .flatMap((token) => (token.type === 'code' && token.lang === 'html' ? token.text : []));

const commonMark = (source: string) => marked.parse(source, { async: false, gfm: false });

/** Publishes the snippet in a Markdown post, after checking that an HTML post would have the same elements. */
async function openPost(page: Page, snippet: string): Promise<void> {
  const [asHtml, asMarkdown] = await page.evaluate(
    (sources) =>
      sources.map((source) => {
        const { all } = new DOMParser().parseFromString(source, 'text/html');
        return [...all]
          .filter((one) => one.matches('pre, script, iframe, raftarium-figure, raftarium-embed, a'))
          .map((one) => one.outerHTML);
      }),
    [snippet, commonMark(snippet)],
  );
  expect(asMarkdown).toEqual(asHtml);
  const post = commonMark(`Before.\n\n${snippet.replaceAll('https://your.host/raftarium/', './')}\n\n# After`);
  const body = `<!doctype html><meta charset="utf-8"><style>body { font: 18px serif } pre { padding: 1em }</style>${post}`;
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('post.html', { waitUntil: 'commit' });
}

/** The post must appear before `figure.js` arrives, and must not move afterward. */
async function expectFigure(page: Page, snippet: string): Promise<void> {
  const after = page.getByRole('heading', { name: 'After' });
  let before: unknown;
  await page.route(
    '**/figure.js',
    async (route) => {
      before = await after.boundingBox();
      await route.continue();
    },
    { times: 1 },
  );
  await openPost(page, snippet);
  await expect(page.getByRole('figure').locator('[data-server]').first()).toBeVisible();
  expect(await after.boundingBox()).toEqual(before);
}

async function expectEmbed(page: Page, snippet: string): Promise<void> {
  // In a deck, reveal.js sets `src` when the slide is near.
  await openPost(page, snippet.replace('data-src', 'src'));
  await expect(page.frameLocator('iframe').locator('[data-server]').first()).toBeVisible();
}

test('the snippets for figures work in Markdown, without delaying or moving the post @slow', async ({ page }) => {
  const [live] = snippetsIn('README.md');
  const [inGuide, ...prose] = snippetsIn('docs/guides/figures.md');
  expect(inGuide).toBe(live);
  await page.addInitScript(
    (text) => localStorage.setItem('raftarium.example', text),
    'servers 3\n\n> 1 < 2 & 3\nS1 times out\n\n> Two.\ncrash S1',
  );
  await page.goto('#embed');
  const code = page.locator('.share__code');
  await expect(code).toHaveText(live);
  await page.getByRole('combobox', { name: en.share.page.tool }).selectOption('MkDocs');
  await expect(page.getByRole('heading', { name: en.share.page.saveIn('docs/') })).toBeVisible();
  await expect(page.locator('.share__setting')).toHaveText('extra_javascript: [figure.js]');
  await expect(code).toHaveText(live.slice(live.indexOf('<pre')));
  await page.getByRole('combobox', { name: en.share.page.tool }).selectOption(en.share.page.plainHtml);
  await page.getByRole('radio', { name: builder.figure.sources.own }).check();
  await expect(page.getByRole('figure')).toContainText('Two.');

  await expectFigure(page, [await code.textContent(), ...prose].join('\n\n'));
  await page.locator('[data-raft-step]').click();
  await expect(page.locator('.figure__caption')).toHaveText('1 < 2 & 3');
  await expectFigure(page, live);
  await page.setViewportSize({ width: 360, height: 664 });
  await expectFigure(page, live);
});

test('a live figure can be crashed and partitioned before it has a leader @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  // A figure that's off screen stays at its start.
  const leaderless = snippetsIn('README.md')[0].replace('elect S1\n', '');
  await openPost(page, `<div style="height: 200vh"></div>\n\n${leaderless}`);
  for (const [name, opposite] of [
    [actions.partition, actions.heal],
    [actions.crash('S1'), actions.restart('S1')],
  ]) {
    await page.getByRole('button', { name, disabled: false }).dispatchEvent('click');
    await expect(page.getByRole('button', { name: opposite })).toBeEnabled();
  }
});

test('the snippets for embeds work in Markdown @slow', async ({ page }) => {
  const parts = {
    options: {},
    base: './',
    width: 640,
    height: 420,
    title: 'Raft',
    caption: 'A *cluster*',
    link: './',
  };
  const generated = (['iframe', 'element'] as const).map((kind) => embedSnippet(kind, parts));
  // Slidev's `<head>` goes in a file of its own, and embeds nothing.
  const documented = snippetsIn('docs/guides/embed.md').filter((snippet) => !snippet.startsWith('<head>'));
  for (const snippet of [...documented, ...generated]) await expectEmbed(page, snippet);
});
