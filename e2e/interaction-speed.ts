/** Times the main click or keystroke of each feature, at a usual size and at ten times that. Part of `npm run bench`. */
import { readFileSync } from 'node:fs';
import type { Browser, Locator, Page } from '@playwright/test';
import { max, median, range, sum } from 'd3';
import { createLecture, encodeLecture, type Lecture, lectureToJson } from '../src/engine/share/lecture-file';
import { exactly, MILLISECOND, pairsOf, type Run, SECOND, withRecordedAction } from '../src/engine/sim';
import { simulate } from '../src/index';
import { editorAddress } from '../src/store/route';
import { lessonOrThrow } from '../src/testing/runs/scenario-helpers';
import { ANY, en, matching, startingWith } from '../src/testing/wording';
import { outermost, type TraceEvent, traceDuring } from './browser-trace.ts';
import { beginDrag } from './drag.ts';
import { linkTo, quietRun, serverIdOf, serverLocator, serversInState } from './helpers.ts';

const SIZES = { usual: 1, tenTimes: 10 };
const ROUNDS = 3;
/** How long to keep tracing after an input, in milliseconds, to catch the work that it leaves for later. */
const AFTERMATH = 1200;

/** Gets everything ready for an input, and returns the input itself, which is all that's timed. */
type Input = (page: Page, size: number) => Promise<() => Promise<unknown>>;

const click =
  (find: (page: Page) => Locator): Input =>
  async (page) => {
    if (await find(page).first().isDisabled()) throw new Error(`${find(page)} is disabled.`);
    await find(page).first().hover({ force: true });
    return () => Promise.all([page.mouse.down(), page.mouse.up()]);
  };

const press =
  (key: string, focused?: string): Input =>
  async (page) => {
    if (focused) await page.locator(focused).first().focus();
    return () => page.keyboard.press(key);
  };

const after =
  (prepare: (page: Page, size: number) => Promise<unknown>, input: Input): Input =>
  async (page, size) => {
    await prepare(page, size);
    await untilIdle(page);
    return input(page, size);
  };

const button = (name: string | RegExp) => (page: Page) => page.getByRole('button', { name, exact: true });

const showView = (name: string): Input =>
  after(
    (page) => button(en.app.tools.label)(page).click(),
    click((page) => page.getByRole('menuitemcheckbox', { name: startingWith(name) })),
  );

/** A minute of a client that writes ten times a second. The leader then crashes, and the link opens a second later. */
function busyLink(size: number, change = (run: Run) => run): string {
  const end = 60 * size * SECOND;
  const run = change(quietRun(3, 5, 100));
  const server = simulate(run).seek(end).leader?.id ?? 1;
  return linkTo(withRecordedAction(run, end, { type: 'crash', server }), (end + SECOND) / MILLISECOND);
}

const dragToFollower: Input = async (page) => {
  const idOf = (state: 'leader' | 'follower') => serverIdOf(serversInState(page, state).first());
  await beginDrag(page, await idOf('leader'), await idOf('follower'));
  return () => page.mouse.up();
};

const SITES = en.stage.sites.examples.slice(0, 3).map((name, i) => ({ name, servers: [[1, 2], [3, 4], [5]][i] }));
const acrossSites = (run: Run) => ({
  ...run,
  config: {
    ...run.config,
    sites: SITES,
    roundTrips: pairsOf(SITES).map((pair) => ({ ...pair, time: exactly(20 * MILLISECOND) })),
  },
});

const scenarioOf = (steps: number): string =>
  ['servers 5', 'elect S1', ...range(steps).flatMap((i) => [`> Write ${i}.`, `write x=${i} at S1`])].join('\n');

const readerLink = (text: string) => linkTo(lessonOrThrow(text).scenes[0].run, 0).replace('#', '#story=own&');

/** No move can follow an invitation, so this leaves out the one in the first step. */
const secondTour = (): string =>
  readFileSync('src/content/tours/tour-2.en.raft', 'utf8').replace(/^invite write\nnext .*\n/m, '');

const lectureOf = (size: number): Lecture =>
  createLecture(
    '',
    range(20 * size).map((i) => ({
      type: 'chapter',
      chapter: 'tour',
      cue: ['followers', 'leader', 'log', 'term'][i % 4],
      caption: `Slide ${i}`,
    })),
  );

async function editLecture(page: Page, size: number): Promise<void> {
  const buffer = Buffer.from(lectureToJson(lectureOf(size)));
  await page
    .locator('.lectures input[accept*=raft]')
    .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
  await page.locator('.editor__what').first().click();
}

async function typeLabel(page: Page): Promise<void> {
  await page.locator('.cm-line', { hasText: /^>/ }).first().click();
  await page.locator('[data-server="1"] .hit').click();
  await button(en.editor.labels.add)(page).click();
  await page.locator('.story-editor__label input').fill('Waits');
}

async function chooseScenarios(page: Page, size: number): Promise<void> {
  const texts = range(6 * size).map((i) => `# Story ${i}\n${scenarioOf(5)}`);
  await page.evaluate((all) => {
    for (const [i, text] of all.entries()) localStorage.setItem(`raftarium.example.${i + 1}`, text);
  }, texts);
  await button(en.lectureEditor.new)(page).click();
  await page.getByLabel(en.lectureEditor.scenarios.all).check();
}

/** Each visit opens a URL and performs its inputs in order. */
const VISITS: readonly (readonly [(size: number) => string, Record<string, Input>])[] = [
  [
    busyLink,
    {
      stepBack: press('ArrowLeft', '#stage'),
      write: click(button(en.move.write())),
      undo: click(button(en.commands.undo.label)),
      showVariables: showView(en.app.tools.names.variables),
      followServer: after((page) => serverLocator(page, 3).click(), press('ArrowLeft')),
      showTimeline: showView(en.app.tools.names.timeline),
    },
  ],
  [
    busyLink,
    {
      openOutage: click((page) => page.locator('.availability .is-gap').last()),
      changeTimeout: after(
        (page) => page.getByRole('slider', { name: en.panels.timing.electionMax }).focus(),
        press('ArrowLeft'),
      ),
    },
  ],
  [
    busyLink,
    {
      seek: click((page) => page.getByRole('slider')),
      showDiagram: showView(en.app.tools.names.diagram),
      search: after((page) => page.keyboard.press('Control+k'), press('e', '[role=combobox]')),
    },
  ],
  [
    (size) => busyLink(size, acrossSites),
    {
      crashSite: after(
        (page) => button(SITES[1].name)(page).click(),
        click((page) => page.getByRole('menuitem', { name: en.move.crash(SITES[1].name) })),
      ),
    },
  ],
  [
    // Six minutes, and an hour.
    (size) => busyLink(6 * size),
    {
      firstMoveByHand: dragToFollower,
      appendByHand: click(button(matching(en.app.byHand.write(ANY)))),
      moveByHand: dragToFollower,
    },
  ],
  [(size) => `${busyLink(size)}&compare=noElectionRestriction`, { writeInComparison: click(button(en.move.write())) }],
  [
    // Fifty steps, and the second tour.
    (size) => editorAddress(size === 1 ? scenarioOf(50) : secondTour()),
    {
      typeInScenario: after((page) => page.locator('.cm-line', { hasText: /^>/ }).first().click(), press('x')),
      moveInScenario: click(button(en.move.partition)),
    },
  ],
  [
    (size) => editorAddress(scenarioOf(5 * size)),
    {
      addLabel: after(typeLabel, press('Enter')),
      openShare: click(button(en.editor.actions.share)),
    },
  ],
  [(size) => readerLink(scenarioOf(5 * size)), { nextInSharedScenario: press('ArrowRight') }],
  [
    () => '#teach',
    {
      addScenariosToLecture: after(chooseScenarios, (page, size) =>
        click(button(en.lectureEditor.scenarios.add(6 * size)))(page, size),
      ),
    },
  ],
  [(size) => `#lecture=named&steps=${encodeLecture(lectureOf(size))}`, { nextSlide: press('PageDown') }],
  [
    (size) => `#handout=named&steps=${encodeLecture(lectureOf(size))}`,
    { handoutNotes: click((page) => page.getByLabel(en.teach.withNotes)) },
  ],
  [() => '#teach', { typeInLecture: after(editLecture, press('x', '.editor__words textarea')) }],
];

const cpuOf = ({ tdur = 0 }: TraceEvent): number => tdur / 1000;

const onThreadOf = (spans: readonly TraceEvent[], { pid, tid }: TraceEvent): TraceEvent[] =>
  spans.filter((span) => span.pid === pid && span.tid === tid);

/** The CPU time from an input to the frame after its handlers, and that of the longest task from then on. */
async function timeInput(page: Page, input: Input, size: number) {
  const perform = await input(page, size);
  await page.waitForTimeout(500);
  const session = await page.context().newCDPSession(page);
  const spans = await traceDuring(session, () => perform().then(() => page.waitForTimeout(AFTERMATH)));
  const events = (types: RegExp) => spans.filter(({ args }) => types.test(args?.data?.type ?? ''));
  const [first] = events(/^(pointerdown|pointerup|keydown)$/);
  const [handled = first] = events(/^(click|input)$/);
  const own = onThreadOf(spans, first);
  const tasks = outermost(own).filter(({ ts, dur = 0 }) => ts + dur >= first.ts);
  const frame = own.find(({ name, ts }) => name === 'PrePaint' && ts > handled.ts) ?? handled;
  return {
    paint: sum(
      tasks.filter(({ ts }) => ts <= frame.ts),
      cpuOf,
    ),
    longest: max(tasks, cpuOf) ?? 0,
  };
}

/**
 * For each input and size, the median milliseconds of CPU until the next paint, and of the longest task.
 *
 * @param only the names of the inputs whose visits are made; all if empty
 */
export async function measureInteractions(browser: Browser, url: string, only: readonly string[]) {
  const visits = VISITS.filter(([, inputs]) => only.length === 0 || only.some((name) => name in inputs));
  if (visits.length === 0) throw new Error(`There is no input "${only[0]}".`);
  const results: Record<string, Record<string, { paintMs: number; longestMs: number }>> = {};
  for (const [hashOf, inputs] of visits)
    for (const [sizeName, size] of Object.entries(SIZES)) {
      const rounds: Awaited<ReturnType<typeof timeInput>>[][] = [];
      for (const round of range(ROUNDS)) {
        const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers: 'block' });
        await page.goto(url + hashOf(size));
        await untilIdle(page);
        rounds[round] = [];
        for (const input of Object.values(inputs)) rounds[round].push(await timeInput(page, input, size));
        await page.close();
      }
      for (const [i, name] of Object.keys(inputs).entries()) {
        const typical = (field: 'paint' | 'longest') => Math.round(median(rounds, (one) => one[i][field]) ?? 0);
        results[name] = { ...results[name], [sizeName]: { paintMs: typical('paint'), longestMs: typical('longest') } };
      }
    }
  return results;
}

/** Waits until the page has loaded what it needs and its main thread has gone quiet. */
async function untilIdle(page: Page): Promise<void> {
  await page.waitForLoadState('networkidle');
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const busySeconds = async () =>
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0;
  for (let before = -1, now = 0; now - before > 0.01;) {
    await page.waitForTimeout(500);
    [before, now] = [now, await busySeconds()];
  }
}

/** The median milliseconds of CPU in the longest task while a post with 3 or 30 figures loads. */
export async function measureFigures(browser: Browser, url: string) {
  const figure = `<p>Some text.</p><pre class="raft" style="height: 580px">${scenarioOf(5).replaceAll('>', '&gt;')}</pre>`;
  const results: Record<string, { longestMs: number }> = {};
  for (const [sizeName, size] of Object.entries(SIZES)) {
    const body = `<!doctype html><title>A post</title><script src="figure.js" defer></script>${figure.repeat(3 * size)}`;
    const times = [];
    for (const _ of range(ROUNDS)) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
      await page.route(`${url}post.html`, (route) => route.fulfill({ contentType: 'text/html', body }));
      const load = () => page.goto(`${url}post.html`).then(() => untilIdle(page));
      const spans = await traceDuring(await page.context().newCDPSession(page), load);
      const script = spans.findLast(({ name }) => name === 'EvaluateScript') as TraceEvent;
      times.push(max(outermost(onThreadOf(spans, script)), cpuOf));
      await page.close();
    }
    results[sizeName] = { longestMs: Math.round(median(times) ?? 0) };
  }
  return results;
}

/**
 * The median milliseconds to open My scenarios with 20 or 200 of them: until the cards appear, until the first eight
 * pictures do, and the main thread's CPU time until it's idle.
 */
export async function measureScenarioList(browser: Browser, url: string) {
  const rounds = { usual: [], tenTimes: [] } as Record<string, Record<'cardsMs' | 'picturesMs' | 'cpuMs', number>[]>;
  // The sizes take turns, so that a busy moment on the machine affects both.
  for (const _ of range(2 * ROUNDS + 1))
    for (const [sizeName, size] of Object.entries(SIZES)) {
      const localStorage = range(20 * size).map((i) => ({
        name: `raftarium.example.${1_700_000_000_000 + i * 60_000}`,
        value: `# Story ${i}\n${scenarioOf(5)}`,
      }));
      const page = await browser.newPage({
        viewport: { width: 1280, height: 800 },
        serviceWorkers: 'block',
        storageState: { cookies: [], origins: [{ origin: new URL(url).origin, localStorage }] },
      });
      const session = await page.context().newCDPSession(page);
      await session.send('Performance.enable', { timeDomain: 'threadTicks' });
      const timeOf = async (selector: string) =>
        Number(
          await (
            await page.waitForFunction((one) => document.querySelector(one) && performance.now(), selector)
          ).jsonValue(),
        );
      await page.goto(`${url}#scenarios`, { waitUntil: 'commit' });
      const cardsMs = await timeOf('.scenario-card');
      const picturesMs = await timeOf('.scenario-card:nth-child(8) .stage-svg');
      await untilIdle(page);
      const { metrics } = await session.send('Performance.getMetrics');
      const cpuMs = 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0);
      rounds[sizeName].push({ cardsMs, picturesMs, cpuMs });
      await page.close();
    }
  return Object.fromEntries(
    Object.entries(rounds).map(([sizeName, all]) => {
      const typical = (field: keyof (typeof all)[number]) => Math.round(median(all, (one) => one[field]) ?? 0);
      return [sizeName, { cardsMs: typical('cardsMs'), picturesMs: typical('picturesMs'), cpuMs: typical('cpuMs') }];
    }),
  );
}
