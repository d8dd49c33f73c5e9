/**
 * Measures the page in Chromium, and reports main-thread time, frames, long tasks, and heap size as JSON. Run by `npm
 * run bench`. With `RAFTARIUM_URL`, it measures that site, such as another version's build.
 *
 * `cpu` is the time that the main thread was actually running, and `wall` is the time from the start to the end of its
 * tasks. On a busy machine, only `cpu` reflects the page. A frame's work is everything that the main thread does
 * between two animation frames (script, style, layout, paint, and commit), according to the browser's trace.
 */
import { type Browser, type CDPSession, chromium, type Page } from '@playwright/test';
import { build } from 'vite';
import { encodeRun } from '../src/engine/share/run-link';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Run, SECOND } from '../src/engine/sim';
import { en, startingWith } from '../src/testing/wording';
import { outermost, type TraceEvent, traceDuring } from './browser-trace.ts';
import { measureEmbed } from './embed-speed.ts';
import { findBrowser, thisMachine } from './find-browser.ts';
import { measureFigures, measureInteractions, measureScenarioList } from './interaction-speed.ts';
import { serveBuiltSite } from './server.ts';

const SIZE = { width: 1280, height: 800 };

export async function main(argv: string[]): Promise<number> {
  const finding = await findBrowser(thisMachine());
  if (!finding.ok) {
    process.stderr.write(`${finding.reason}\n`);
    return 3;
  }
  const only = argv.filter((argument) => !argument.startsWith('--'));
  if (!argv.includes('--built') && !process.env.RAFTARIUM_URL) await build({ logLevel: 'error' });
  const { RAFTARIUM_URL: url } = process.env;
  const server = url ? { url, close: undefined } : await serveBuiltSite();
  const browser = await chromium.launch({ executablePath: finding.browser.path, args: [...finding.browser.args] });
  try {
    process.stdout.write(`${JSON.stringify(await measureAll(browser, server.url, only), null, 2)}\n`);
  } finally {
    await browser.close();
    await server.close?.();
  }
  return 0;
}

/** @param names of the measurements, such as `atRest` or `interactions.write`; all if empty */
async function measureAll(browser: Browser, url: string, names: readonly string[]) {
  const only = names.map((name) => name.split('.')[0]);
  const inputs = names.flatMap((name) => name.split('.').slice(1));
  const load = linkTo(url, loadRun(), 400);
  const crowd = linkTo(url, crowdedRun(), 3000);
  const measures = {
    blankPage: () => measure(browser, 'about:blank', { seconds: 5, blank: true }),
    blankPageThrottled: () => measure(browser, 'about:blank', { seconds: 10, blank: true, throttle: 4 }),
    freshPage: () => measure(browser, url, { seconds: 10 }),
    underClientLoad: () => measure(browser, load, { seconds: 10, speed: '1/20' }),
    underClientLoadFast: () => measure(browser, load, { seconds: 10, speed: '1×' }),
    underClientLoadThrottled: () => measure(browser, load, { seconds: 10, speed: '1/20', throttle: 4 }),
    autoSpeedThrottled: () => measure(browser, load, { seconds: 10, speed: en.app.transport.auto, throttle: 4 }),
    nineServersThrottled: () =>
      measure(browser, linkTo(url, loadRun(9), 400), { seconds: 10, speed: en.app.transport.auto, throttle: 4 }),
    withDrawers: () => measure(browser, load, { seconds: 10, speed: '1/20', hasDrawers: true }),
    messages200: () => measure(browser, crowd, { seconds: 10, speed: '1/20' }),
    messages200Throttled: () => measure(browser, crowd, { seconds: 10, speed: '1/20', throttle: 4 }),
    diagram: () => measure(browser, `${linkTo(url, loadRun(), 60_000)}&view=diagram`, { seconds: 10, speed: '1×' }),
    embedThrottled: () => measureEmbed(browser, url),
    interactions: () => measureInteractions(browser, url, inputs),
    figures: () => measureFigures(browser, url),
    scenarioList: () => measureScenarioList(browser, url),
    atRest: () => measure(browser, load, { seconds: 5 }),
    twoMinutes: () => heapGrowth(browser, load, 120),
    hour: () => hourOfHistory(browser, (milliseconds) => linkTo(url, loadRun(), milliseconds)),
    blankPageAgain: () => measure(browser, 'about:blank', { seconds: 5, blank: true }),
  };
  const unknown = only.find((name) => !(name in measures));
  if (unknown !== undefined) throw new Error(`There is no measure "${unknown}".`);
  const results: Record<string, unknown> = {};
  for (const [name, take] of Object.entries(measures)) {
    if (only.length === 0 || only.includes(name)) results[name] = await take();
  }
  return results;
}

/** Two clients that each write ten times a second. */
function loadRun(servers = 5): Run {
  const base = defaultRunConfig(servers);
  return createRaftRun(3, { ...base, clients: { ...base.clients, count: 2, interval: 100 * MILLISECOND } });
}

/** About 200 messages in flight: many heartbeats on slow links. */
function crowdedRun(): Run {
  const base = defaultRunConfig();
  return createRaftRun(3, {
    ...base,
    timing: { electionMin: SECOND, electionMax: 2 * SECOND, heartbeat: 5 * MILLISECOND },
    network: { ...base.network, latency: { min: 120 * MILLISECOND, max: 130 * MILLISECOND } },
  });
}

const linkTo = (url: string, run: Run, milliseconds: number): string =>
  `${url}#run=${encodeRun(run)}&t=${milliseconds}`;

interface Wish {
  readonly seconds: number;
  /** The speed to play at, as it's labeled in the menu. */
  readonly speed?: string;
  readonly throttle?: number;
  /** Whether to measure an empty page that only requests frames, as a baseline. */
  readonly blank?: boolean;
  readonly hasDrawers?: boolean;
}

/** The length of the browser trace in seconds. It's recorded last, because tracing slows the page down. */
const TRACED = 5;

async function open(browser: Browser, url: string, wish: Wish): Promise<{ page: Page; session: CDPSession }> {
  const page = await browser.newPage({ viewport: SIZE });
  await page.addInitScript(countWork);
  await page.goto(url);
  if (wish.blank) await page.evaluate('{ const ask = () => requestAnimationFrame(ask); ask(); }');
  await page.waitForTimeout(1500);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  if (wish.throttle !== undefined) await session.send('Emulation.setCPUThrottlingRate', { rate: wish.throttle });
  if (wish.speed !== undefined) {
    await page.getByRole('button', { name: startingWith(en.app.transport.speed) }).click();
    await page.getByRole('menuitemradio', { name: wish.speed, exact: true }).click();
    if (wish.hasDrawers) {
      await page.getByRole('button', { name: en.app.tools.label }).click();
      await page.getByRole('menuitemcheckbox', { name: en.app.tools.names.timeline }).click();
      await page.keyboard.press('Control+k');
      await page.getByRole('option', { name: startingWith(en.commands.inspector.label) }).click();
    }
    await page.getByRole('button', { name: en.app.transport.play, exact: true }).click();
    await page.mouse.move(0, 0);
  }
  await page.waitForTimeout(1000);
  return { page, session };
}

async function measure(browser: Browser, url: string, wish: Wish) {
  const { page, session } = await open(browser, url, wish);
  const before = await readMetrics(session);
  await page.evaluate('work.start()');
  await page.waitForTimeout(wish.seconds * 1000);
  const work = (await page.evaluate('work.stop()')) as Work;
  const after = await readMetrics(session);
  const seconds = after.Timestamp - before.Timestamp;
  const perSecond = (name: string) => round(((after[name] - before[name]) * 1000) / seconds);
  if (wish.speed !== undefined && work.frames === 0) throw new Error(`The page did not play: ${url}`);
  const frames =
    work.frames < seconds ? null : workOfFrames(await traceDuring(session, () => page.waitForTimeout(TRACED * 1000)));
  await page.close();
  return {
    cpuMsPerSecond: perSecond('ThreadTime'),
    wallMsPerSecond: perSecond('TaskDuration'),
    scriptMsPerSecond: perSecond('ScriptDuration'),
    layoutMsPerSecond: perSecond('LayoutDuration'),
    styleMsPerSecond: perSecond('RecalcStyleDuration'),
    framesPerSecond: round(work.frames / seconds),
    frameScriptMs: quantiles(work.times),
    frameCpuMs: frames?.cpu ?? null,
    frameWallMs: frames?.wall ?? null,
    longTasks: work.longTasks,
    longestTaskMs: round(work.longest),
    timersSet: work.timers,
  };
}

/** All main-thread work for each frame. */
function workOfFrames(spans: readonly TraceEvent[]) {
  const asked = spans.filter(({ name }) => name === 'FireAnimationFrame');
  const { pid, tid } = mostCommon(asked);
  const own = spans.filter((event) => event.pid === pid && event.tid === tid);
  const tasks = outermost(own);
  // A frame starts with the task that runs its callback.
  const callbacks = own.filter(({ name }) => name === 'FireAnimationFrame');
  const starts = callbacks.map(({ ts }) => tasks.findLast((task) => task.ts <= ts)?.ts ?? ts);
  const cpu = starts.map(() => 0);
  const wall = starts.map(() => 0);
  let frame = -1;
  for (const { ts, dur = 0, tdur = 0 } of tasks) {
    while (frame + 1 < starts.length && starts[frame + 1] <= ts) frame++;
    if (frame < 0) continue;
    cpu[frame] += tdur / 1000;
    wall[frame] += dur / 1000;
  }
  const interval = callbacks.slice(1).map(({ ts }, i) => (ts - callbacks[i].ts) / 1000);
  // Leave out the last frame, which may be incomplete.
  return { cpu: quantiles(cpu.slice(0, -1)), wall: quantiles(wall.slice(0, -1)), interval: quantiles(interval) };
}

/** The thread of the measured page: the one with the most animation frames. */
function mostCommon(events: readonly TraceEvent[]): { pid: number; tid: number } {
  const counts = new Map<string, number>();
  for (const { pid, tid } of events) counts.set(`${pid} ${tid}`, (counts.get(`${pid} ${tid}`) ?? 0) + 1);
  const [most] = [...counts].sort((a, b) => b[1] - a[1]);
  const [pid, tid] = (most?.[0] ?? '0 0').split(' ').map(Number);
  return { pid, tid };
}

async function heapGrowth(browser: Browser, url: string, seconds: number) {
  const { page, session } = await open(browser, url, { seconds, speed: '1/20' });
  const heap = async (): Promise<number> => {
    for (let i = 0; i < 3; i++) await session.send('HeapProfiler.collectGarbage');
    return (await readMetrics(session)).JSHeapUsedSize / 1e6;
  };
  await page.waitForTimeout(10_000);
  const before = await heap();
  await page.waitForTimeout(seconds * 1000);
  const after = await heap();
  await page.close();
  return { heapBeforeMB: round(before), heapAfterMB: round(after), growthMB: round(after - before) };
}

/**
 * Measures the memory for a virtual hour of history, by comparing the heap at its end with that at its first second.
 */
async function hourOfHistory(browser: Browser, linkAt: (milliseconds: number) => string) {
  const heapAt = async (milliseconds: number): Promise<number> => {
    const { page, session } = await open(browser, linkAt(milliseconds), { seconds: 0 });
    // A distant time is simulated in slices, and the play head shows the progress.
    await page
      .getByText(`${milliseconds.toLocaleString('en')} ms`)
      .first()
      .waitFor({ timeout: 120_000 });
    await page.waitForTimeout(5000);
    for (let i = 0; i < 3; i++) await session.send('HeapProfiler.collectGarbage');
    const { JSHeapUsedSize } = await readMetrics(session);
    await page.close();
    return JSHeapUsedSize / 1e6;
  };
  const before = await heapAt(1000);
  const after = await heapAt(3_600_000);
  return { heapBeforeMB: round(before), heapAfterMB: round(after), megabytesPerVirtualHour: round(after - before) };
}

async function readMetrics(session: CDPSession): Promise<Record<string, number>> {
  const { metrics } = await session.send('Performance.getMetrics');
  return Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
}

interface Work {
  readonly frames: number;
  readonly times: number[];
  readonly longTasks: number;
  /** The longest task in milliseconds, or 0 if there were no long tasks. */
  readonly longest: number;
  readonly timers: number;
}

/** Runs in the page before anything else: counts frames, timers, and long tasks. */
function countWork(): void {
  let frames = 0;
  let lastFrame = 0;
  let times: number[] = [];
  let timers = 0;
  let longTasks = 0;
  let longest = 0;
  const { requestAnimationFrame: request, setTimeout: wait, setInterval: repeat } = window;
  window.requestAnimationFrame = (callback) =>
    request.call(window, (time) => {
      // One frame may have several callbacks.
      if (time !== lastFrame) frames++;
      lastFrame = time;
      const started = performance.now();
      callback(time);
      times.push(performance.now() - started);
    });
  const counting = (original: typeof wait) =>
    ((...args: Parameters<typeof wait>) => {
      timers++;
      return original.apply(window, args);
    }) as typeof wait;
  window.setTimeout = counting(wait);
  window.setInterval = counting(repeat as typeof wait) as typeof repeat;
  new PerformanceObserver((list) => {
    longTasks += list.getEntries().length;
    longest = Math.max(longest, ...list.getEntries().map(({ duration }) => duration));
  }).observe({ type: 'longtask' });
  Object.assign(window, {
    work: {
      start: () => {
        frames = 0;
        times = [];
        timers = 0;
        longTasks = 0;
        longest = 0;
      },
      stop: () => ({ frames, times, timers, longTasks, longest }),
    },
  });
}

function quantiles(times: readonly number[]) {
  const sorted = times.slice().sort((a, b) => a - b);
  const at = (p: number) => round(sorted[Math.min(sorted.length - 1, Math.floor(p * sorted.length))] ?? 0);
  return { p50: at(0.5), p95: at(0.95), max: at(1) };
}

const round = (value: number): number => Number(value.toFixed(2));
