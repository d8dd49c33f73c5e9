/** What a reader downloads. The limits catch accidents; see docs/contributing/performance.md. */
import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { COMPILE_HINT } from '../src/build/compile-hint.ts';
import { editorAddress } from '../src/store/route.ts';
import { lessonOrThrow } from '../src/testing/runs/scenario-helpers.ts';
import { chunkNamed, delayRequests } from './chunks.ts';
import { expect, linkTo, test } from './helpers.ts';

const gzipped = (file: string) => gzipSync(readFileSync(`dist/${file}`)).length;
const kilobytes = (sizes: readonly number[]) => Math.round(sizes.reduce((sum, size) => sum + size, 0) / 1000);

const STORY = 'servers 3\n> One.\nS1 times out';
const EDITOR = editorAddress(STORY);
const READER = linkTo(lessonOrThrow(STORY).scenes[0].run, 0).replace('#', '#story=own&');

/**
 * For each page, limits on the HTML, script, and style files that it loads before it goes idle: their total gzipped
 * size in kB, and their number. Workers don't count.
 */
const LIMITS = {
  '#home': [356, 14],
  '#story=tour': [420, 22],
  '#story=leader-election': [408, 24],
  '#question=two-leaders': [434, 29],
  '#learn': [310, 23],
  '#practice': [310, 23],
  '#teach': [337, 27],
  '#scenarios': [494, 36],
  [EDITOR]: [755, 72],
  [READER]: [498, 32],
  '#play': [507, 30],
  'embed.html?scenario=split-vote': [341, 19],
};

for (const [address, [limit, maxFiles]] of Object.entries(LIMITS)) {
  const isList = ['#learn', '#practice', '#teach', '#scenarios'].includes(address);
  // The scenarios' pictures load the compiler, which counts too.
  const list = address === '#scenarios' ? 'main li:first-child .stage-svg' : 'main h1';
  const content = isList ? list : '[data-server="1"]';
  test(`${address} weighs at most ${limit} kB in ${maxFiles} files`, async ({ page }) => {
    // Data saver mode keeps the home page from prefetching the tour.
    await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
    const files = new Set<string>();
    page.on('request', (request) => {
      const file = new URL(request.url()).pathname.replace('/raftarium/', '') || 'index.html';
      if (/\.(html|js|css)$/.test(file) && !file.includes('/worker-')) files.add(file);
    });
    await page.goto(`./${address}`, { waitUntil: 'networkidle' });
    await expect(page.locator(content)).toBeVisible();
    const weight = kilobytes([...files].map(gzipped));
    console.log(`${address}: ${weight} kB in ${files.size} files`);
    expect(weight).toBeLessThanOrEqual(limit);
    expect(files.size).toBeLessThanOrEqual(maxFiles);
    // Chromium reads the hint only on a script's first line.
    const scripts = [...files, 'figure.js'].filter((file) => /^((assets|embed)\/.*|figure)\.js$/.test(file));
    expect(scripts.filter((file) => !readFileSync(`dist/${file}`, 'utf8').startsWith(COMPILE_HINT))).toEqual([]);
  });

  // A scenario's picture needs its link decoded and its text compiled first.
  if (isList || address === EDITOR || address === READER) continue;
  // If this fails, a group in `src/build/chunk-groups.ts` that loads after the first render has taken a module that the
  // first render needs. List that module in an earlier group.
  test(`${address} shows its cluster before the late chunks`, async ({ page }) => {
    await delayRequests(page, chunkNamed('(links|branches|background|logs|explain|controls|safety)'));
    await page.goto(`./${address}`, { waitUntil: 'commit' });
    await expect(page.locator(content)).toBeVisible();
  });
}

test('the editor shows its table before the search about it ends', async ({ page }) => {
  await delayRequests(page, chunkNamed('workers'));
  await page.goto('./#example', { waitUntil: 'commit' });
  await expect(page.locator('.log-questions[aria-busy=true]')).toBeVisible();
  await expect(page.locator('[data-prerendered]')).toHaveCount(0);
});

test('the custom element and the fonts stay small', () => {
  expect(kilobytes([gzipped('embed.js')])).toBeLessThanOrEqual(5);
  const fonts = readdirSync('dist/assets').filter((name) => name.endsWith('.woff2'));
  expect(kilobytes(fonts.map((name) => gzipped(`assets/${name}`)))).toBeLessThanOrEqual(120);
});
