/** An animated SVG shows the same pictures as a video's frames, in every engine and without scripts. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { createCanvas, loadImage } from '@napi-rs/canvas';
import { expect, test } from '@playwright/test';
import { scenarioExamples } from '../src/i18n/en/scenario-text/examples.ts';
import type { AnimationSamples } from './animation-samples.ts';
import { type BrowserTab, openFirefox, openWebKit } from './browser-engines.ts';

const AWKWARD = 'If a < b && c ]]> d, <script>alert(1)</script>';

const STORIES = {
  'Figure 8': scenarioExamples.figure8,
  'a ring with a partition': `figure ring\n${scenarioExamples.partition}`,
  'sites in Chinese': [
    'servers 3\nsite 北京: S1 S2\nsite 上海: S3\nround trip 北京 上海 30 ms',
    '> S1 超时并赢得选举。\nS1 times out\n> 写入只需要**本地**的多数派。\nwrite x←1 at S1',
  ].join('\n'),
  'several scenes': [
    `# ${AWKWARD}\nservers 3\n> ${AWKWARD}\nS1 times out\n? Who leads?\n- [x] S1\n- [ ] S2`,
    'scene\nfigure ring\nservers 5\n> Another cluster.\nS2 times out\n> It crashes.\ncrash S2',
  ].join('\n'),
};

const MOST_DIFFERENT = 0.002;

function samplesOf(input: string, count = 0): AnimationSamples {
  const command = ['src/cli/run.mjs', 'e2e/animation-samples.ts', `${count}`];
  return JSON.parse(execFileSync(process.execPath, command, { input, encoding: 'utf8', maxBuffer: 1e8 }));
}

function urlOf(name: string, content: string): string {
  const path = test.info().outputPath(name);
  writeFileSync(path, content);
  return pathToFileURL(path).href;
}

const inImage = (svg: string) => urlOf('page.html', `<body style="margin:0"><img src="${urlOf('image.svg', svg)}">`);

type Tab = Pick<BrowserTab, 'goto' | 'evaluate' | 'screenshot'>;

async function pixelsOf(tab: Tab, { width, height }: AnimationSamples) {
  const context = createCanvas(width, height).getContext('2d');
  context.drawImage(await loadImage(await tab.screenshot()), 0, 0);
  return context.getImageData(0, 0, width, height).data;
}

/** The share of pixels that differ by more than antialiasing explains. */
function difference(a: Uint8ClampedArray, b: Uint8ClampedArray): number {
  let count = 0;
  for (let i = 0; i < a.length; i += 4) if ([i, i + 1, i + 2].some((k) => Math.abs(a[k] - b[k]) > 32)) count++;
  return count / (a.length / 4);
}

async function pixelsOfEach(tab: Tab, files: readonly string[], samples: AnimationSamples) {
  const pixels = [];
  for (const [i, svg] of files.entries()) {
    await tab.goto(urlOf(`still-${i}.svg`, svg));
    pixels.push(await pixelsOf(tab, samples));
  }
  return pixels;
}

/** Polls, because a screenshot may be taken before the browser has painted. */
const expectToShow = (tab: Tab, samples: AnimationSamples, still: Uint8ClampedArray, message: string) =>
  expect
    .poll(async () => difference(await pixelsOf(tab, samples), still), { message, intervals: [50] })
    .toBeLessThan(MOST_DIFFERENT);

async function expectToMatchStills(tab: Tab, text: string): Promise<void> {
  const samples = samplesOf(text, 12);
  const stills = await pixelsOfEach(
    tab,
    samples.stills.map(({ svg }) => svg),
    samples,
  );
  await tab.goto(urlOf('animation.svg', samples.svg));
  await expect.poll(() => tab.evaluate('document.documentElement.getCurrentTime()')).toBeGreaterThan(0);
  await tab.evaluate('document.documentElement.pauseAnimations()');
  for (const [i, { at }] of samples.stills.entries()) {
    // On the very boundary, rounding decides which frame is shown.
    await tab.evaluate(`document.documentElement.setCurrentTime(${at + 0.001})`);
    await expectToShow(tab, samples, stills[i], `at ${at} s`);
  }
}

async function expectToLoopInImage(tab: Tab): Promise<void> {
  // The last caption is long, so that it's noticed if it stays on into the next loop.
  const last = 'The leader crashes, and its followers wait until one of them times out.';
  const samples = samplesOf(`figure speed 2\nservers 3\n> S1 wins.\nS1 times out\n> ${last}\ncrash S1`);
  const pauses = await pixelsOfEach(tab, samples.pauses, samples);
  expect(pauses).toHaveLength(2);
  await tab.goto(inImage(samples.svg));
  for (const [i, still] of [...pauses, pauses[0]].entries()) await expectToShow(tab, samples, still, `pause ${i + 1}`);
}

for (const [name, text] of Object.entries(STORIES))
  test(`${name} matches its stills`, ({ page }) => expectToMatchStills(page, text));

test('it plays and repeats in an image', ({ page }) => expectToLoopInImage(page));

for (const [name, open] of Object.entries({ Firefox: openFirefox, WebKit: openWebKit }))
  test(`${name} matches the stills, and repeats it in an image`, async () => {
    const tab = await open();
    if (tab === null) return test.skip();
    try {
      await expectToLoopInImage(tab);
      await expectToMatchStills(tab, STORIES['Figure 8']);
    } finally {
      await tab.close();
    }
  });

test('a caption stays text', async ({ page }) => {
  await page.goto(urlOf('animation.svg', samplesOf(STORIES['several scenes']).svg));
  await expect(page.locator('parsererror, script')).toHaveCount(0);
  expect(await page.title()).toBe(AWKWARD);
  expect((await page.locator('#film tspan').allTextContents()).join(' ')).toContain(AWKWARD);
});

test('with reduced motion, an image shows the last still', async ({ playwright, launchOptions }) => {
  // Playwright's emulation doesn't reach into an image.
  const args = [...(launchOptions.args ?? []), '--force-prefers-reduced-motion'];
  await using browser = await playwright.chromium.launch({ ...launchOptions, args });
  const page = await browser.newPage();
  const samples = samplesOf(STORIES['Figure 8']);
  const [last] = await pixelsOfEach(page, samples.pauses.slice(-1), samples);
  await page.goto(inImage(samples.svg));
  expect(difference(await pixelsOf(page, samples), last)).toBeLessThan(MOST_DIFFERENT);
});

test('in dark mode, every color is the dark theme’s', async ({ page }) => {
  const text = STORIES['Figure 8'];
  const command = ['src/cli/run.mjs', 'draw', '-', '--as', 'animation', '--theme', 'dark'];
  const dark = execFileSync(process.execPath, command, { input: text, encoding: 'utf8' });
  const colorsIn = async (svg: string) => {
    await page.goto(urlOf('animation.svg', svg));
    return page
      .locator('#film *, #still *')
      .evaluateAll((all) => all.map((one) => getComputedStyle(one)).map(({ fill, stroke }) => fill + stroke));
  };
  await page.emulateMedia({ colorScheme: 'dark' });
  const samples = samplesOf(text);
  expect(await colorsIn(samples.svg)).toEqual(await colorsIn(dark));
  await page.goto(inImage(samples.svg));
  const [red] = (await pixelsOf(page, samples)).subarray(4 * 10 * (samples.width + 1));
  expect(red).toBeLessThan(50);
});
