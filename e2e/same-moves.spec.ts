/** The same moves give the same events in the sandbox, on a slide, in an iframe, and in a figure. */
import type { FrameLocator, Page } from '@playwright/test';
import { decodeRun } from '../src/engine/share/run-link';
import { MILLISECOND, movesOf, type Run, SECOND, simulateRaftRun } from '../src/engine/sim';
import { threeSites } from '../src/figure/live-cluster.ts';
import { en } from '../src/testing/wording';
import { drag } from './drag.ts';
import { expect, openPage, test } from './helpers.ts';

const { byHand } = en.app;
const [virginia] = en.stage.sites.examples;

/** A page that shows a cluster. */
interface Place {
  readonly scope: Page | FrameLocator;
  /** The link that the page offers to its run. */
  link(): Promise<string | null>;
  crashLeader(): Promise<void>;
}

const press = (scope: Place['scope'], name: string) => scope.getByRole('button', { name, exact: true }).click();

async function openHost(page: Page, body: string): Promise<void> {
  const html = `<!doctype html><html lang="en"><title>Host</title><link rel="icon" href="data:,">${body}`;
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await page.goto('host.html');
}

const PLACES = {
  async sandbox(page, hash) {
    await openPage(page, hash);
    return { scope: page, link: async () => page.url(), crashLeader: () => press(page, en.move.crash(1)) };
  },
  async slide(page, hash) {
    await openPage(page, `#lecture=own&${hash.slice(1)}`);
    const link = async () => page.url().replace('&run=', '&slide=').replace('&now=', '&run=');
    return { scope: page, link, crashLeader: () => page.keyboard.press('c') };
  },
  async iframe(page, hash) {
    await openHost(page, `<iframe src="embed.html${hash}" width="1000" height="700"></iframe>`);
    const scope = page.frameLocator('iframe');
    const link = async () => {
      await scope.locator('.embed__open').dispatchEvent('pointerdown');
      return scope.locator('.embed__open').getAttribute('href');
    };
    await scope.getByRole('button', { name: en.move.crash(1) }).waitFor();
    return { scope, link, crashLeader: () => press(scope, en.move.crash(1)) };
  },
} satisfies Record<string, (page: Page, hash: string) => Promise<Place>>;

async function openFigure(page: Page, text: string): Promise<Place> {
  const block = `<pre><code class="language-raft">figure still\nfigure sandbox\n${text}</code></pre>`;
  await openHost(page, `<script src="figure.js" data-base="./"></script><body>${block}`);
  const link = () => page.getByRole('link', { name: en.figure.open }).getAttribute('href');
  return { scope: page, link, crashLeader: () => press(page, en.move.crash(1)) };
}

/** Waits until the place's run has this many moves by the reader, and lists its events for a second after `since`. */
async function eventsIn(place: Place, moves: number, since: number): Promise<string[]> {
  let run: Run | undefined;
  const countMoves = async () => {
    const decoded = decodeRun(/[#&]run=([\w-]+)/.exec((await place.link()) ?? '')?.[1] ?? '');
    run = decoded.ok ? (decoded.value as Run) : undefined;
    return run && movesOf(run).filter(({ isReaders }) => isReaders).length;
  };
  await expect.poll(countMoves).toBe(moves);
  const events: string[] = [];
  simulateRaftRun(run!, since + SECOND, ({ at, server, events: all }) => {
    if (at > since) events.push(...all.map(({ type }) => `S${server} ${type}`));
  });
  return events;
}

for (const hasSites of [false, true])
  for (const reducedMotion of ['no-preference', 'reduce'] as const) {
    test(`sites: ${hasSites}, motion: ${reducedMotion}`, async ({ page }) => {
      await page.emulateMedia({ reducedMotion });
      const text = `${hasSites ? threeSites(en.stage.sites.examples) : 'servers 5'}\n> Go.\nelect S1`;
      const figure = await openFigure(page, text);
      const hash = (await figure.link())?.replace('./', '') ?? '';
      const end = Number(hash.split('&t=')[1]) * MILLISECOND;
      expect(end).toBeGreaterThan(0);
      await (hasSites ? press(page, en.move.crash(virginia)) : figure.crashLeader());
      const afterCrash = await eventsIn(figure, 1, end);
      // S5 saves a new term, so there was an election.
      expect(afterCrash).toContain('S5 persist');

      let afterDrags: string[] | undefined;
      for (const [name, open] of Object.entries(PLACES)) {
        let place: Place = await open(page, hash);
        if (hasSites) {
          await press(place.scope, virginia);
          await place.scope.getByRole('menuitem', { name: en.move.crash(virginia) }).click();
        } else await place.crashLeader();
        expect(await eventsIn(place, 1, end), `a crash in the ${name}`).toEqual(afterCrash);

        place = await open(page, hash);
        await drag(page, 1, 2, byHand.send(2), place.scope);
        await press(place.scope, byHand.write(1));
        await drag(page, 1, 5, byHand.send(5), place.scope);
        await place.crashLeader();
        await drag(page, 3, 5, byHand.stand(5, 2), place.scope);
        const events = await eventsIn(place, 5, end);
        afterDrags ??= events;
        expect(events, `drags in the ${name}`).toEqual(afterDrags);
      }
      expect(afterDrags).not.toEqual(afterCrash);
    });
  }
