/**
 * Draws the link preview images into `public/preview`. Each shows a scenario, chapter, or question at a representative
 * moment, with its name in each language. Run `npm run previews` only for a release. The images are committed, so that
 * a build doesn't need a browser.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { type Browser, chromium, type Page } from '@playwright/test';
import { build } from 'vite';
import { CHAPTERS } from '../src/content/chapters';
import { FAQ_QUESTIONS, FAQ_TOPICS } from '../src/content/faq';
import { SCENARIOS } from '../src/content/scenarios';
import { THUMBNAIL_STEPS } from '../src/content/thumbnail-steps';
import { TOURS } from '../src/content/tours/catalog';
import {
  advanceCluster,
  createRaftCluster,
  type Microseconds,
  type Run,
  type SimulatedCluster,
} from '../src/engine/sim';
import { CHAPTER_LIST_TEXTS } from '../src/i18n';
import { loadAllTextsSync } from '../src/i18n/all-texts-eager';
import { loadFaqTexts } from '../src/i18n/faq-text-loaders';
import { findBrowser, thisMachine } from './find-browser.ts';
import { serveBuiltSite } from './server.ts';

const SIZE = { width: 800, height: 420 };
const FOLDER = 'public/preview';

interface Subject {
  /** The file name without its extension. */
  readonly name: string;
  /** The URL hash that shows the subject. */
  readonly hash: string;
  readonly titles: readonly string[];
}

/** @param argv the names of the pictures to draw (all if there are none), and `--built` to skip the build */
export async function main(argv: string[]): Promise<number> {
  const finding = await findBrowser(thisMachine());
  if (!finding.ok) {
    process.stderr.write(`${finding.reason}\n`);
    return 3;
  }
  if (!argv.includes('--built')) await build({ logLevel: 'error' });
  const only = argv.filter((argument) => !argument.startsWith('--'));
  const server = await serveBuiltSite();
  const browser = await chromium.launch({ executablePath: finding.browser.path, args: [...finding.browser.args] });
  mkdirSync(FOLDER, { recursive: true });
  try {
    const subjects = [...(await chapters()), ...scenarios(), ...(await questions())];
    const wanted = subjects.filter(({ name }) => only.length === 0 || only.includes(name)).values();
    const drawSome = async () => {
      for (const subject of wanted) {
        writeFileSync(`${FOLDER}/${subject.name}.jpg`, await draw(browser, server.url, subject));
      }
    };
    await Promise.all([drawSome(), drawSome(), drawSome()]);
  } finally {
    await browser.close();
    await server.close();
  }
  return 0;
}

/** The time with the most to see: messages, crashes, partitions, and above all two leaders. */
function richest(run: Run, until: Microseconds): Microseconds {
  const cluster = createRaftCluster(run);
  let best = { time: until, worth: -1 };
  for (let i = 1; i <= LOOKS; i++) {
    const time = Math.round((until * i) / LOOKS / 1000) * 1000;
    advanceCluster(cluster, run, time);
    const worth = worthOf(cluster);
    if (worth >= best.worth) best = { time, worth };
  }
  return best.time;
}

function worthOf({ hosts, flights, network }: SimulatedCluster): number {
  const leaders = hosts.filter(({ status, server }) => status === 'up' && server.role === 'leader').length;
  const ill = hosts.filter(({ status }) => status !== 'up').length;
  const cut = new Set(network.groups).size > 1 ? 3 : 0;
  return Math.min(5, flights.length) + 12 * Math.max(0, leaders - 1) + 2 * ill + cut;
}

const LOOKS = 80;

function scenarios(): Subject[] {
  const [en, zh] = (['en', 'zh-CN'] as const).map(
    (language): Record<string, string> => loadAllTextsSync(language).scenes,
  );
  return SCENARIOS.filter(({ breaking }) => breaking === undefined).map(({ id, run, until }) => ({
    name: `s-${id}`,
    hash: `#scenario=${id}&t=${richest(run, until) / 1000}`,
    titles: [en[id] ?? id, zh[id] ?? ''],
  }));
}

async function chapters(): Promise<Subject[]> {
  const [en, zh] = await Promise.all([CHAPTER_LIST_TEXTS.load('en'), CHAPTER_LIST_TEXTS.load('zh-CN')]);
  const at = (id: string, stepId: string): Subject => ({
    name: `c-${id}`,
    hash: `#story=${id}&cue=${stepId}`,
    titles: [en, zh].map((all) => all[id as keyof typeof en].title),
  });
  return [...TOURS, ...CHAPTERS].map(({ id }) => at(id, THUMBNAIL_STEPS[id]));
}

async function questions(): Promise<Subject[]> {
  const topics = FAQ_TOPICS.map(({ id }) => id);
  const [en, zh] = await Promise.all([loadFaqTexts('en', topics), loadFaqTexts('zh-CN', topics)]);
  return FAQ_QUESTIONS.map(({ id }) => ({
    name: `q-${id}`,
    hash: `#question=${id}`,
    titles: [en[id].ask, zh[id].ask],
  }));
}

async function draw(browser: Browser, url: string, { hash, titles }: Subject): Promise<Buffer> {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 800 },
    reducedMotion: 'reduce',
    deviceScaleFactor: 2,
    serviceWorkers: 'block',
  });
  await page.addInitScript(() =>
    localStorage.setItem('raftarium.settings', JSON.stringify({ version: 1, theme: 'light' })),
  );
  await page.goto(`${url}${hash}`);
  const stage = page.locator('.stage-svg').first();
  await stage.waitFor();
  await page.evaluate('document.fonts.ready');
  await settle(page);
  const picture = (await stage.screenshot()).toString('base64');
  await page.setViewportSize(SIZE);
  await page.evaluate(
    ([source, first, second]) => {
      document.body.innerHTML = `<main style="position:fixed;inset:0;display:grid;grid-template-columns:1fr 250px;background:var(--surface);z-index:99">
        <div style="background:center/contain no-repeat url(data:image/png;base64,${source});margin:6px"></div>
        <div style="display:flex;flex-direction:column;justify-content:center;gap:14px;padding:0 26px 0 14px">
          <b style="font:650 22px var(--font-ui);color:var(--term-1-deep)">Raftarium</b>
          <span style="font:400 31px/1.15 var(--font-voice);text-wrap:balance"></span>
          <span lang="zh-CN" style="font:400 23px/1.35 var(--font-voice);color:var(--ink-2)"></span>
        </div></main>`;
      const [one, other] = document.querySelectorAll('span');
      if (first.length > 50) one.style.fontSize = other.style.fontSize = '23px';
      one.textContent = first;
      other.textContent = second;
    },
    [picture, ...titles],
  );
  await settle(page);
  const taken = await page.screenshot({ type: 'jpeg', quality: 70, scale: 'css' });
  await page.close();
  return taken;
}

/** Waits until two screenshots in a row are equal. */
async function settle(page: Page): Promise<void> {
  for (let last = ''; ;) {
    const now = (await page.screenshot()).toString('base64');
    if (now === last) return;
    last = now;
  }
}
