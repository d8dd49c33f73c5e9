import { existsSync } from 'node:fs';
import type { Page } from '@playwright/test';
import {
  ANY,
  ANY_TEXT,
  captionOf,
  en,
  facts,
  inOrder,
  inState,
  matching,
  narration,
  startingWith,
} from '../src/testing/wording';
import { chunkNamed, delayRequests } from './chunks.ts';
import {
  clipboardText,
  displayedTime,
  emulateReducedMotion,
  entriesOf,
  expect,
  linkTo,
  openPage,
  presetSettings,
  quietRun,
  serverIdOf,
  serverLocator,
  serversInState,
  test,
  waitForPaint,
} from './helpers.ts';

interface LayoutShift {
  readonly value: number;
  readonly hadRecentInput: boolean;
}

/** Adds up the layout shifts while the page loads. */
async function watchShifts(page: Page): Promise<void> {
  await page.addInitScript(() => {
    let sum = 0;
    new PerformanceObserver((list) => {
      // Layout shifts caused by user input do not count.
      for (const { value, hadRecentInput } of list.getEntries() as (PerformanceEntry & LayoutShift)[])
        sum += hadRecentInput ? 0 : value;
    }).observe({ type: 'layout-shift', buffered: true });
    Object.assign(window, { layoutShift: () => sum });
  });
}

test('on a first visit the servers remember a word after their leader crashes, and a friend sees the same', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await watchShifts(page);
  await page.goto('./');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(en.home.title);
  const live = page.getByRole('region', { name: en.home.stage });
  const says = live.locator('.hero__say');
  await expect(says).toHaveText(en.home.say.kept(facts({ word: en.home.words[2], leader: 4, isFirst: true })));
  await live.focus();
  await expect.poll(() => entriesOf(page, 1)).toEqual(en.home.words.slice(0, 3));
  expect(await page.evaluate('layoutShift()')).toBeLessThan(0.005);

  await page.getByRole('textbox', { name: en.home.word }).fill('apples');
  await page.keyboard.press('Enter');
  await expect(says).toHaveText(en.home.say.kept(facts({ word: 'apples', leader: 4, isFirst: true })));
  await live.getByRole('button', { name: en.move.crash(4) }).click();
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
  await expect(says).toContainText(matching(en.home.say.asks(facts({ again: false, isFirst: true }))));
  const won = matching(en.home.say.elected(facts({ votes: 3, all: 5, word: 'apples', knows: true })));
  await expect(says).toHaveText(won);

  // The reader writes another word before crashing more servers.
  await page.getByRole('button', { name: en.home.tell, exact: true }).click();
  await expect(says).toContainText(matching(en.home.say.kept(facts({ word: ANY_TEXT, isFirst: false, newTerm: 2 }))));
  // A caption appears before its event, so wait for the commit before pressing anything else.
  await expect(
    live.locator('[data-cell]:has(.entry__body:not([stroke-dasharray]))', { hasText: en.home.suggestions[0] }).first(),
  ).toBeVisible();
  for (const _ of [1, 2]) {
    const name = await live.getByRole('button', { name: startingWith(en.move.crash(ANY)) }).innerText();
    await live.getByRole('button', { name, exact: true }).click();
    await expect(live.getByRole('button', { name, exact: true })).toHaveCount(0);
  }
  // The second crash may happen while the two remaining servers are still holding an election.
  await expect(says).toHaveText(matching(en.home.say.tooFew(facts({ word: ANY_TEXT }))));
  await serverLocator(page, 4).focus();
  await page.keyboard.press('Enter');
  await expect(says).toHaveText(
    matching(
      ...[{ leader: null }, { isBehind: true }, { isBehind: false }].map((how) =>
        en.home.say.back(facts({ server: 4, up: 3, all: 5, ...how })),
      ),
      en.home.say.elected(facts({ word: null })),
    ),
  );

  await live.getByRole('button', { name: en.home.send }).click();
  await expect(live.getByRole('button', { name: en.app.header.copied })).toBeVisible();
  const link = await clipboardText(page);
  await page.getByRole('button', { name: en.home.sandbox }).click();
  await expect(page.getByRole('region', { name: en.app.regions.why })).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
  await page.goto(String(link));
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'));
  await expect.poll(() => entriesOf(page, 1)).toContain('apples');
});

test('the home page replaces its leader by itself, and then the visitor partitions the network', async ({ page }) => {
  test.slow();
  await page.goto('./');
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('crashed'), { timeout: 30_000 });
  await expect(serverLocator(page, 4)).toHaveAccessibleName(inState('follower'), { timeout: 30_000 });
  await page.getByRole('button', { name: en.move.partition }).click();
  await expect(serversInState(page, 'leader')).toHaveCount(2, { timeout: 30_000 });
  await page.getByRole('button', { name: en.move.heal }).click();
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await expect(serversInState(page, 'crashed')).toHaveCount(0);
});

/** Blocks the page's scripts until the returned function is called. */
const holdScripts = (page: Page) => delayRequests(page, /(assets|embed)\/.*\.js/);

// The full suite always builds the static pages, so a missing one must fail there instead of skipping these tests.
const HAS_DEEP_LINKS =
  process.env.RAFTARIUM_NO_SKIP ||
  process.env.npm_lifecycle_event === 'test:full' ||
  existsSync('dist/first/story-leader-crashes.en.html');
const needsDeepLinks = () => test.skip(!HAS_DEEP_LINKS, 'Only `npm run build:pages` prerenders deep links.');

test('a link that is not prerendered shows the page’s frame until the page is there', async ({ page }) => {
  const release = await holdScripts(page);
  await page.goto('./#lab', { waitUntil: 'commit' });
  await expect(page.locator('[data-prerendered]')).toHaveText(inOrder(en.app.name, en.pages.reference));
  release();
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await expect(page.locator('[data-prerendered]')).toHaveCount(0);
});

test('on a phone, the main pages show their text before any script arrives', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const address of ['#learn', '#practice', '#teach', '#summary']) {
    const release = await holdScripts(page);
    await page.goto(`./${address}`, { waitUntil: 'commit' });
    const text = page.locator('main p').first();
    await expect(text).toBeInViewport();
    const before = [await text.textContent(), await text.boundingBox()];
    release();
    await expect(page.locator('[data-prerendered]')).toHaveCount(0);
    expect([await text.textContent(), await text.boundingBox()]).toEqual(before);
    await page.goto('about:blank');
    await page.unrouteAll();
  }
});

test('while the first page is read, the tour is fetched, and needs no compiler', async ({ page }) => {
  const files: string[] = [];
  page.on('request', (request) => files.push(request.url()));
  const tour = page.waitForResponse(/assets\/tour\.en/);
  await page.goto('./');
  await tour;
  await page.getByRole('link', { name: en.tourTitle.title }).click();
  await expect(page.locator('.tour__sentence')).toContainText(captionOf('tour/server'));
  expect(files.filter((file) => file.includes('compile'))).toEqual([]);
});

test('a first visit has the fonts before the scripts', async ({ page }) => {
  const release = await holdScripts(page);
  await page.goto('./', { waitUntil: 'commit' });
  await expect(page.locator('h1')).toHaveCSS('font-family', /^"Raftarium Arrows", "Source Serif 4",/);
  const loaded = () =>
    page.evaluate(() => [...document.fonts].flatMap(({ family, status }) => (status === 'loaded' ? family : [])));
  await expect.poll(loaded).toEqual(expect.arrayContaining(['Source Sans 3', 'Source Serif 4']));
  release();
});

for (const address of ['#story=tour', '#learn']) {
  test(`the largest paint of ${address} doesn’t wait for the scripts when the fonts are late`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.addInitScript(() => {
      const paints: string[] = [];
      new PerformanceObserver((list) => {
        for (const { element } of list.getEntries() as LargestContentfulPaint[])
          paints.push(element?.closest('#root') ? 'page' : 'prerendered');
      }).observe({ type: 'largest-contentful-paint' });
      Object.assign(window, { paints });
    });
    const releaseScripts = await holdScripts(page);
    const releaseFonts = await delayRequests(page, /\.woff2$/);
    await page.goto(`./${address}`, { waitUntil: 'commit' });
    await expect.poll(() => page.evaluate('paints')).toContain('prerendered');
    releaseFonts();
    await page.waitForFunction(() => [...document.fonts].every(({ status }) => status !== 'loading'));
    await waitForPaint(page);
    releaseScripts();
    await expect(page.locator('[data-prerendered]')).toHaveCount(0);
    await page.waitForLoadState('networkidle');
    await waitForPaint(page);
    expect(await page.evaluate('paints')).not.toContain('page');
  });
}

test.describe('on a phone', () => {
  // With `isMobile`, the layout is as wide as a desktop's until the viewport meta tag applies.
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true });

  for (const [what, address, sentence] of [
    ['the sandbox', '#play', '.head__name'],
    ['a part', '#story=tour-2&cue=completeness', '.tour__sentence'],
    ['a chapter', '#story=leader-crashes', '.tour__sentence'],
    ['a question', '#question=two-leaders', '.question__answer'],
    ['a scenario', '#scenario=figure-8', '.head__run'],
    ['another protocol', '#scenario=paxos/duel', '.head__run'],
    ['an embed', 'embed.html?scenario=split-vote', '.why__sentence'],
  ]) {
    test(`${what} is there before its scripts`, async ({ page }) => {
      if (/^#\w+=(?!tour)/.test(address)) needsDeepLinks();
      const release = await holdScripts(page);
      await page.goto(`./${address}`, { waitUntil: 'commit' });
      const drawn = page.locator('[data-prerendered]');
      await expect(drawn.locator('.stage-svg .server__disc')).toHaveCount(5);
      const said = await drawn.locator(sentence).textContent();
      release();
      await expect(drawn).toHaveCount(0);
      await expect(page.getByLabel(/^S1, /).first()).toBeVisible();
      await expect(page.locator(sentence)).toHaveText(said ?? '');
    });
  }
});

test('the first page is there before its scripts, and nothing moves when they take over', async ({ page }) => {
  const places = () =>
    page.locator('.server__disc, h1, .hero__about, .hero__say').evaluateAll((marks) =>
      marks.flatMap((mark) => {
        const { x, y, width } = mark.getBoundingClientRect();
        return [x, y, width];
      }),
    );
  for (const size of [
    { width: 390, height: 844 },
    { width: 1280, height: 800 },
  ]) {
    await page.setViewportSize(size);
    const release = await holdScripts(page);
    await page.goto('./', { waitUntil: 'commit' });
    await expect(page.locator('[inert] .hero__stage .server__disc')).toHaveCount(5);
    const before = await places();
    release();
    await expect(serverLocator(page, 1)).toBeVisible();
    await expect(page.locator('[data-prerendered]')).toHaveCount(0);
    const after = await places();
    expect(after).toHaveLength(before.length);
    expect(Math.max(...after.map((place, i) => Math.abs(place - before[i])))).toBeLessThan(1);
    await page.goto('about:blank');
    await page.unrouteAll();
  }
});

test('chapters with pictures of their own are drawn with the styles of these', async ({ page }) => {
  needsDeepLinks();
  await page.setViewportSize({ width: 390, height: 844 });
  for (const [chapter, marks] of [
    ['same-trouble', '.together__one, .tour__sentence'],
    ['snapshots', '[data-cell], .tour__sentence'],
  ]) {
    const places = (root: string) =>
      page
        .locator(root)
        .locator(marks)
        .evaluateAll((found) =>
          found.flatMap((mark) => {
            const { x, y, width, height } = mark.getBoundingClientRect();
            return [x, y, width, height];
          }),
        );
    const release = await holdScripts(page);
    await page.goto(`./#story=${chapter}`, { waitUntil: 'commit' });
    await expect(page.locator('[data-prerendered] .tour__sentence')).toBeVisible();
    const before = await places('[data-prerendered]');
    release();
    await expect(page.locator('[data-prerendered]')).toHaveCount(0);
    const after = await places('#root');
    expect(after.length).toBeGreaterThan(4);
    expect(after).toHaveLength(before.length);
    expect(Math.max(...after.map((place, i) => Math.abs(place - before[i])))).toBeLessThan(1);
    await page.goto('about:blank');
    await page.unrouteAll();
  }
});

test('what is pressed in the drawing shows it at once, and counts as soon as the page is there', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const release = await holdScripts(page);
  await page.goto('./#story=tour', { waitUntil: 'commit' });
  const next = await page.locator('[data-prerendered] .controls__next').boundingBox();
  await page.mouse.click((next?.x ?? 0) + 20, (next?.y ?? 0) + 10);
  await expect(page.locator('[data-prerendered] .controls__next')).toHaveCSS('opacity', '0.6');
  release();
  await expect(page).toHaveURL(/&cue=word$/);
  await expect(page.locator('[data-prerendered]')).toHaveCount(0);
  await expect(page.locator('.step-progress')).toHaveAttribute('aria-valuenow', '2');

  await page.goto('about:blank');
  await page.unrouteAll();
  const releaseHome = await holdScripts(page);
  await page.goto('./', { waitUntil: 'commit' });
  const field = await page.locator('[data-prerendered] input').boundingBox();
  await page.mouse.click((field?.x ?? 0) + 20, (field?.y ?? 0) + 10);
  await page.keyboard.type('kiwis');
  await page.keyboard.press('Backspace');
  releaseHome();
  await expect(page.getByRole('textbox', { name: en.home.word })).toHaveValue('kiwi');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: en.home.stage })).toContainText('kiwi');
});

test('a press in the drawing does not pass for a key', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const release = await holdScripts(page);
  await page.goto('./#play', { waitUntil: 'commit' });
  const cut = await page
    .locator('[data-prerendered] button', { hasText: en.stage.moves.labels.partition() })
    .boundingBox();
  await page.mouse.click((cut?.x ?? 0) + 20, (cut?.y ?? 0) + 10);
  release();
  await expect(page.getByRole('button', { name: en.move.heal })).toBeVisible();
  await expect(page.locator(':focus-visible')).toHaveCount(0);
});

test('a page that is slow to come says so', async ({ page }) => {
  await page.goto('./');
  await expect(serverLocator(page, 1)).toBeVisible();
  const release = await holdScripts(page);
  await page.getByRole('link', { name: en.tourTitle.title }).click();
  await expect(page.getByText(en.app.missing.loading)).toHaveCSS('opacity', '1');
  await expect(page.getByText(en.app.missing.loading)).toBeInViewport();
  release();
  await expect(page.locator('.tour__sentence')).toBeVisible();
});

test('a search or a panel that is slow to come says so, and keeps the keys', async ({ page }) => {
  for (const [source, key] of [
    ['SearchDialog', 'Control+k'],
    ['ActivePanel', '?'],
  ]) {
    const release = await delayRequests(page, chunkNamed(source));
    await openPage(page, linkTo(quietRun(), 400));
    await serverLocator(page, 2).press('Enter');
    await page.keyboard.press(key);
    await expect(page.locator('.awaited')).toHaveCSS('opacity', '1');
    await expect(page.getByText(en.app.missing.loading)).toBeInViewport();
    await page.keyboard.press('c');
    release();
    await page.getByRole('dialog').getByRole('button', { name: en.app.close }).click();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(page.getByText(en.app.missing.loading)).toHaveCount(0);
    await expect(serversInState(page, 'crashed')).toHaveCount(0);
  }
});

test('who hears that the search did not come can close that', async ({ page, faults }) => {
  await page.route(chunkNamed('SearchDialog'), (route) => route.abort());
  await openPage(page, '#question=two-leaders');
  await page.getByRole('button', { name: en.pages.search }).click();
  const said = page.getByText(en.app.missing.text);
  await expect(said).toBeInViewport();
  await page.getByRole('button', { name: en.app.close }).click();
  await expect(said).toHaveCount(0);
  expect(new Set(faults.splice(0))).toEqual(new Set(['console: Failed to load resource: net::ERR_FAILED']));
});

test('in the sandbox a leader is elected within seconds, with an explanation', async ({ page }) => {
  await watchShifts(page);
  await page.goto('./#play');
  await expect(page.getByRole('button', { name: en.app.transport.pause, exact: true }).first()).toBeVisible();
  const leader = serversInState(page, 'leader');
  await expect(leader).toHaveCount(1);
  expect(await displayedTime(page)).toBeLessThan(2000);

  const id = await serverIdOf(leader);
  const why = page.getByRole('region', { name: en.app.regions.why });
  await page.keyboard.press('k');
  // Clients write soon after the election, so a slow machine may have to step back to reach it.
  await expect(async () => {
    await page.keyboard.press('Shift+ArrowLeft');
    await expect(why).toContainText(matching(narration('elected', { leader: { id, term: ANY } })), {
      timeout: 500,
    });
  }).toPass();
  await expect(page.getByRole('button', { name: en.move.crash(id) })).toBeVisible();
  await expect(page.getByRole('region', { name: en.app.regions.inspector })).toBeHidden();
  await why.getByRole('button', { name: en.app.few.why }).click();
  await expect(page.getByRole('dialog')).toContainText(
    matching(...[3, 4, 5].map((votes) => en.common.capital(en.common.share(votes, 5)))),
  );
  await expect(page.getByRole('dialog')).toContainText(en.formatPaperCitation('Figure 2, Candidates; §5.2'));
  await expect(page.getByRole('dialog').getByRole('list').getByRole('button').first()).toContainText(
    matching(en.simulatorEventExplanations.electionTimer.step(facts({}))),
  );
  await expect.poll(() => page.url()).toContain('#run=');
  expect(await page.evaluate('layoutShift()')).toBeLessThan(0.005);
});

test('from page to page nothing is lost', async ({ page }) => {
  // With the timeline open, a paused run stays paused after an action.
  await presetSettings(page, { drawers: ['timeline'] });
  await page.goto('./#scenario=figure-8&t=440');
  await expect(serverLocator(page, 5)).toHaveAccessibleName(inState('crashed'));
  await page.keyboard.press('2');
  await page.keyboard.press('c');
  await expect(serverLocator(page, 2)).toHaveAccessibleName(inState('crashed'));
  await expect.poll(() => page.url()).toContain('#run=');
  const address = page.url();
  await page.getByRole('link', { name: en.pages.learn, exact: true }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(en.progress.course.title);

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: en.search.field }).fill(en.glossary['split-brain'].forms[0]);
  await page.keyboard.press('Enter');
  const question = page.getByRole('heading', { name: en.majoritiesFaq['two-leaders'].ask });
  await expect(question).toBeVisible();
  await expect(serversInState(page, 'leader')).toHaveCount(2);
  await page
    .getByRole('main')
    .getByRole('button', { name: en.glossary.majority.forms[0], exact: true })
    .first()
    .press('Enter');
  await expect(page.getByRole('dialog', { name: en.glossary.majority.name })).toContainText(en.glossary.majority.says);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: en.faq.takeOver }).click();
  await page.getByRole('link', { name: en.pages.backToQuestion }).click();
  await expect(question).toBeVisible();
  await page.getByRole('link', { name: en.pages.play, exact: true }).click();
  await expect(serverLocator(page, 2)).toHaveAccessibleName(inState('crashed'));
  await expect.poll(() => page.url()).toBe(address);
  await page.keyboard.press('Control+z');
  await expect(serverLocator(page, 2)).not.toHaveAccessibleName(inState('crashed'));

  await page.getByRole('link', { name: en.app.name }).click();
  await page.getByRole('link', { name: startingWith(en.pages.play) }).click();
  await expect(page.getByRole('group', { name: en.app.transport.label })).toBeVisible();
});

test('with reduced motion the first page’s cluster starts and stops on request', async ({ page }) => {
  await emulateReducedMotion(page);
  await page.goto('./');
  await expect(serverLocator(page, 1)).toBeVisible();
  await waitForPaint(page);
  await page.getByRole('button', { name: en.home.play, exact: true }).click();
  await expect(serversInState(page, 'leader')).toHaveCount(1);
  await page.getByRole('button', { name: en.home.pause, exact: true }).click();
  await expect(page.getByRole('button', { name: en.home.play, exact: true })).toBeVisible();
});

for (const [what, address, sign] of [
  ['a scenario', '#scenario=figure-8', en.scenarioNames['figure-8']],
  ['another protocol', '#protocol=zab&scenario=leader-dies', en.protocols.scenes['leader-dies'].title],
]) {
  test(`the link to ${what} is not lost when the network fails`, async ({ page, faults }) => {
    const scenarios = /assets\/linkable-scenarios-.*\.js/;
    const again = page.getByRole('button', { name: en.app.missing.again });
    for (const before of ['about:blank', './#seed=3']) {
      await page.goto('about:blank');
      await page.route(scenarios, (route) => route.abort());
      await page.goto(before);
      if (before !== 'about:blank') await expect.poll(() => page.url()).toContain('#run=');
      await page.goto(`./${address}`);
      await expect(page.getByText(en.app.missing.text)).toBeVisible();
      await expect(page.locator('[data-prerendered]')).toHaveCount(0);
      await page.unroute(scenarios);
      await again.click();
      await expect(page.locator('#root .head__run')).toContainText(sign);
    }
    // The only errors are for the requests that this test blocked.
    expect(new Set(faults.splice(0))).toEqual(new Set(['console: Failed to load resource: net::ERR_FAILED']));
  });
}

for (const [before, isOnline] of [
  ['#learn', true],
  ['#seed=3', false],
] as const) {
  test(`a link that’s followed just before ${before} first renders isn’t lost`, async ({ page, faults }) => {
    // React schedules its first render with a message, so holding that message lets the navigation come first.
    await page.addInitScript(() => {
      const { postMessage } = MessagePort.prototype;
      MessagePort.prototype.postMessage = function (message: unknown) {
        MessagePort.prototype.postMessage = postMessage;
        addEventListener('hashchange', () => this.postMessage(message), { once: true });
        location.hash = '#scenario=figure-8';
      };
    });
    if (!isOnline) await page.route(/assets\/linkable-scenarios-.*\.js/, (route) => route.abort());
    await page.goto(`./${before}`);
    if (isOnline) await expect(page.locator('#root .head__run')).toContainText(en.scenarioNames['figure-8']);
    else {
      await expect(page.getByText(en.app.missing.text)).toBeVisible();
      expect(new Set(faults.splice(0))).toEqual(new Set(['console: Failed to load resource: net::ERR_FAILED']));
    }
  });
}
