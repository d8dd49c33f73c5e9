/** Embeds in other pages: a post, ten on a page, sandboxes, slides, and the embed builder. */
import { type Browser, expect, type Frame, type FrameLocator, type Page, test } from '@playwright/test';
import { compileScenario } from '../src/engine/scenario-text';
import { defaultEmbedSize } from '../src/engine/share/embed-size';
import { embedSnippet } from '../src/engine/share/embed-snippet';
import { encodeRun } from '../src/engine/share/run-link';
import { embedRelativeUrl } from '../src/engine/share/serialize-embed-options';
import { createRaftRun } from '../src/engine/sim';
import {
  ANY,
  ANY_TEXT,
  en,
  exactly,
  frozenTextsOf,
  inOrder,
  inState,
  matching,
  narration,
  serverLabel,
  startingWith,
  zh,
} from '../src/testing/wording';
import { servedSites } from './hosts/sites';

/** Pages created by the tests, by path. */
const pages: Record<string, string> = {};
const sites = servedSites(pages);

// An emulated color scheme would override the host page's scheme inside iframes.
test.use({ colorScheme: null });

/** Collects the errors and warnings from the page and its frames. */
function watch(page: Page): string[] {
  const faults: string[] = [];
  page.on('console', (message) => {
    // The tests block service workers.
    if (message.text().includes('Service Worker')) return;
    if (['error', 'warning'].includes(message.type())) faults.push(message.text());
  });
  page.on('pageerror', ({ message }) => {
    // Playwright's script for blocking service workers also runs in sandboxed frames, where it throws.
    if (!message.includes("'serviceWorker' property")) faults.push(`thrown: ${message}`);
  });
  return faults;
}

const embedIn = (page: Page, frame = 'raftarium-embed iframe'): FrameLocator => page.frameLocator(frame);

/** The frames that show embeds. */
const embedsOf = (page: Page): Frame[] => page.frames().filter((frame) => frame.url().includes('/embed.html'));

const playing = (frame: Frame): Promise<boolean> => frame.getByRole('button', { name: en.embed.pause }).isVisible();

/** Evaluates `script` with the embed element as `e`. Returns its result or its error message. */
function ask(page: Page, script: string): Promise<unknown> {
  return page.evaluate(
    `(async (e) => { try { return await ${script}; } catch (error) { return String(error); } })(document.querySelector('raftarium-embed'))`,
  );
}

type EmbedState = { t: number; playing: boolean; theme: string; digest: string };
const stateOf = async (page: Page): Promise<EmbedState> => (await ask(page, 'e.getState()')) as EmbedState;

test('in a post its size never changes, lets an unknown host only read, and lets the page scroll', async ({
  page,
  context,
}) => {
  const faults = watch(page);
  await page.addInitScript(() => {
    const shifts = { total: 0 };
    Object.assign(window, { shifts });
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) shifts.total += (entry as unknown as { value: number }).value;
    }).observe({ type: 'layout-shift', buffered: true });
  });
  await page.goto(`${sites.hosts.url}post.html`);
  // A command sent before the frame exists loads the frame and still gets a reply.
  await page.waitForFunction(() => customElements.get('raftarium-embed') !== undefined);
  expect(await ask(page, 'e.seek(300).then(() => e.getState())')).toMatchObject({ t: 300, playing: false });
  const embed = embedIn(page);
  await expect(embed.getByRole('button', { name: /^S1, / })).toBeVisible();
  // After a long seek, the reply reflects the new time.
  expect(await ask(page, 'e.seek(20000).then(() => e.getLink())')).toMatch(/&t=20000$/);
  await ask(page, 'e.seek(300)');
  // The page is dark, and so is the embed.
  expect((await stateOf(page)).theme).toBe('dark');
  await expect(embed.locator('html')).toHaveAttribute('data-theme', 'dark');
  const box = await page.locator('raftarium-embed').boundingBox();
  expect(box).toMatchObject({ width: 640, height: 302 });
  expect(await page.evaluate('shifts.total')).toBe(0);

  // Exercise the commands for stepping, events, screenshots, descriptions, and embed code.
  await ask(page, "e.on(['time', 'raft:*', 'link'])");
  await page.evaluate(() => {
    const heard: string[] = [];
    Object.assign(window, { heard });
    for (const type of ['play', 'pause', 'seeked', 'time', 'raft:leader', 'raft:commit', 'ended']) {
      document.querySelector('raftarium-embed')?.addEventListener(type, () => heard.push(type));
    }
  });
  expect(await ask(page, "e.step({ by: 'event', n: 3 })")).toBe(3);
  await ask(page, 'e.setSpeed(1)');
  await ask(page, 'e.play()');
  await expect.poll(() => page.evaluate('heard.join()')).toContain('raft:leader');
  await expect.poll(() => page.evaluate('heard.join()')).toContain('ended');
  expect(await ask(page, 'e.describe()')).toEqual(
    expect.arrayContaining([expect.stringContaining(en.decisionCard.spoken.leader(3, 4, null))]),
  );
  expect(await ask(page, 'e.screenshot()')).toMatch(/^<svg /);
  expect(await ask(page, "e.screenshot('png')")).toMatch(/^data:image\/png/);
  expect(await ask(page, 'e.getEmbedCode()')).toContain('<iframe src="');
  expect(
    await ask(page, "e.setViews(['cluster', 'why', 'safety', 'clients', 'inspector', 'spacetime', 'sequence', 'log'])"),
  ).toBe(null);
  // The frame is too short for all views, so it shows one at a time.
  const view = embed.getByRole('combobox', { name: en.embed.view });
  await view.selectOption(en.embed.sequence);
  await expect(embed.getByRole('listbox').getByRole('option', { selected: true })).toBeInViewport();
  await view.selectOption(en.embed.safety);
  await expect(
    embed.getByRole('region', { name: en.embed.safety }).getByText(en.propertyNames.electionSafety).first(),
  ).toBeVisible();
  // The logs are normally part of the stage. Without the cluster view, they appear alone, with the leader's indexes.
  await ask(page, "e.setViews(['log'])");
  const logs = embed.getByRole('region', { name: en.embed.logs, exact: true });
  await expect(logs.locator('[data-server="1"]')).toBeVisible();
  await expect(logs.getByRole('rowheader')).toHaveCount(5);
  await expect(logs.locator('p', { hasText: 'nextIndex' })).toHaveCount(4);
  await ask(page, "e.setViews(['cluster'])");
  await ask(page, "e.setLang('zh-CN')");
  await expect(embed.getByRole('button', { name: matching(zh.embed.play) })).toBeVisible();
  await ask(page, "e.setLang('en')");
  await expect(embed.getByRole('button', { name: en.embed.play })).toBeVisible();

  // An unknown host may read the state but not change it.
  const before = await stateOf(page);
  expect(await ask(page, "e.act({ type: 'crash', server: 1 })")).toMatch(/another origin may not change the run/);
  expect(await ask(page, "e.load({ scenario: 'figure-8' })")).toMatch(/another origin/);
  expect(await ask(page, "e.command('fly')")).toMatch(/There is no command "fly"/);
  expect((await stateOf(page)).digest).toBe(before.digest);
  await page.evaluate(() => {
    const frame = document.querySelector('raftarium-embed')?.shadowRoot?.querySelector('iframe')?.contentWindow;
    for (const junk of [null, 7, 'x', [], { raftarium: 1 }, { raftarium: 1, type: {}, id: {} }, { method: 'fly' }]) {
      frame?.postMessage(junk, '*');
    }
  });
  expect((await stateOf(page)).digest).toBe(before.digest);

  // The wheel scrolls the page, not the embed.
  await page.mouse.move((box?.x ?? 0) + 200, (box?.y ?? 0) + 120);
  await page.mouse.wheel(0, 400);
  await expect.poll(() => page.evaluate(() => window.scrollY)).toBeGreaterThan(200);
  await page.evaluate(() => window.scrollTo(0, 0));

  // The user acts, and opens the same state on the full page.
  await embed.getByRole('button', { name: serverLabel(3, 'leader') }).click();
  await embed.locator('body').press('c');
  await expect(embed.getByRole('button', { name: serverLabel(3, 'crashed') })).toBeVisible();
  const state = await stateOf(page);
  const opened = context.waitForEvent('page');
  await embed.getByRole('link', { name: en.embed.open }).click();
  const full = await opened;
  await expect(full.getByRole('button', { name: serverLabel(3, 'crashed') })).toBeVisible();
  expect(full.url()).toMatch(new RegExp(`&t=${String(state.t).replace('.', '\\.')}$`));
  await full.close();

  // When printed, the figure appears with its caption and link.
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('raftarium-embed iframe')).toBeHidden();
  await expect(page.getByRole('link', { name: /Two candidates hold two votes each/ })).toBeVisible();
  // The only warning is the one about the unknown attribute.
  expect(faults.filter((text) => !text.includes('colour'))).toEqual([]);
});

test('without scripts the figure, the caption and the link remain', async ({ browser }) => {
  const page = await withoutScripts(browser);
  await page.goto(`${sites.hosts.url}post.html`);
  await expect(page.getByRole('link', { name: /Two candidates hold two votes each/ })).toBeVisible();
  expect(
    await page.getByRole('img', { name: 'A Raft cluster' }).evaluate((image: HTMLImageElement) => image.naturalWidth),
  ).toBeGreaterThan(100);
  await page.goto(`${sites.build.url}embed.html`);
  await expect(page.getByRole('img', { name: /S4 .*leader in term 1/ })).toBeVisible();
  await expect(page.getByRole('link', { name: 'Open Raftarium' })).toBeVisible();
  await page.close();
});

async function withoutScripts(browser: Browser): Promise<Page> {
  return (await browser.newContext({ javaScriptEnabled: false })).newPage();
}

test('of ten on a page one plays; none runs out of sight or in a hidden tab; sandboxed ones need no storage', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const ask = window.requestAnimationFrame.bind(window);
    const count = { frames: 0, hidden: false };
    Object.assign(window, { count });
    window.requestAnimationFrame = (work) => {
      count.frames++;
      return ask(work);
    };
    Object.defineProperty(document, 'hidden', { get: () => count.hidden });
  });
  const faults = watch(page);
  await page.goto(`${sites.hosts.url}many.html`);
  await expect.poll(() => embedsOf(page).length).toBe(10);
  const frames = embedsOf(page);
  for (const frame of frames) await expect(frame.getByRole('button', { name: /^S1, / })).toBeVisible();
  const whoPlays = async () => {
    const all = await Promise.all(frames.map(playing));
    return all.flatMap((is, i) => (is ? [i] : []));
  };
  await expect.poll(async () => (await whoPlays()).length).toBe(1);
  await page.waitForTimeout(600);
  const [first] = await whoPlays();
  expect(await whoPlays()).toEqual([first]);
  expect(await frames[4].evaluate(() => window.origin)).toBe('null');
  const policyOf = (frame: Frame) => frame.locator('meta[http-equiv]').getAttribute('content');
  expect(await policyOf(frames[3])).toContain("script-src 'self';");
  expect(await policyOf(frames[4])).toContain(`script-src ${new URL(sites.build.url).origin};`);

  const framesAsked = async (during: number): Promise<number> => {
    const total = async () => {
      const counts = await Promise.all(frames.map((frame) => frame.evaluate('count.frames')));
      return (counts as number[]).reduce((sum, one) => sum + one, 0);
    };
    const before = await total();
    await page.waitForTimeout(during);
    return (await total()) - before;
  };
  expect(await framesAsked(500)).toBeGreaterThan(5);
  // Offscreen embeds request no animation frames. An embed resumes when it scrolls back into view.
  await page.evaluate(() => window.scrollTo(0, 2600));
  await expect.poll(() => framesAsked(300)).toBe(0);
  await page.evaluate(() => window.scrollTo(0, 0));
  await expect.poll(async () => (await whoPlays()).length).toBe(1);
  // Simulate hiding the tab.
  const hide = (hidden: boolean) =>
    Promise.all(
      frames.map((frame) =>
        frame.evaluate((is) => {
          (window as unknown as { count: { hidden: boolean } }).count.hidden = is;
          document.dispatchEvent(new Event('visibilitychange'));
        }, hidden),
      ),
    );
  await hide(true);
  await expect.poll(() => framesAsked(300)).toBe(0);
  await hide(false);
  // An embed that the user starts plays, and one that the user stops remains stopped.
  await frames[1]
    .getByRole('button', { name: en.embed.play })
    .or(frames[1].getByRole('button', { name: en.embed.pause }))
    .click();
  if (!(await playing(frames[1]))) await frames[1].getByRole('button', { name: en.embed.play }).click();
  await expect.poll(() => playing(frames[1])).toBe(true);
  await frames[1].getByRole('button', { name: en.embed.pause }).click();
  await page.evaluate(() => window.scrollTo(0, 2600));
  await expect.poll(() => framesAsked(300)).toBe(0);
  await page.evaluate(() => window.scrollTo(0, 0));
  await page.waitForTimeout(600);
  expect(await playing(frames[1])).toBe(false);
  // Blocking service workers causes storage errors in sandboxed iframes; these are ignored.
  expect(faults.filter((text) => !/'serviceWorker' property/.test(text))).toEqual([]);
});

test('without controls it stops after five seconds until it is asked to go on; reduced motion plays nothing', async ({
  page,
}) => {
  const address = embedRelativeUrl({ autoplay: true, controls: 'none', views: ['cluster'], seed: 1 });
  await page.clock.install();
  await page.goto(`${sites.build.url}${address}`);
  const more = page.getByRole('button', { name: en.embed.stopped });
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
  await page.clock.runFor(3000);
  await expect(more).toBeHidden();
  await page.clock.runFor(3000);
  await expect(more).toBeVisible();
  await more.click();
  await expect(more).toBeHidden();
  await page.clock.runFor(6000);
  await expect(more).toBeHidden();
  // Actions that the author does not allow are not available in any view; the explanation shows all steps.
  await page.goto(
    `${sites.build.url}${embedRelativeUrl({ scenario: 'split-vote', t: { type: 'time', at: 650_000 }, allow: ['timer'], views: ['cluster', 'inspector', 'why'] })}`,
  );
  await expect(page.getByRole('button', { name: en.commands.crash.states![0], exact: true })).toBeDisabled();
  await expect(
    page.getByRole('list', { name: en.explanation.pane.causes }).or(page.locator('.embed__text .steps')).first(),
  ).toBeVisible();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`${sites.build.url}${embedRelativeUrl({ autoplay: true, views: ['cluster'], seed: 1 })}`);
  await page.clock.runFor(2000);
  await expect(page.getByRole('button', { name: en.embed.play })).toBeVisible();
});

test('in a deck it plays when its slide is shown, also after a reload, pages through its story, and goes on with the deck', async ({
  page,
  context,
}) => {
  const story = { story: 'leader-election', views: ['cluster'] } as const;
  pages['deck.html'] = await deckWith(embedSnippet('reveal', { ...parts(), options: story }));
  // The deck opens on the slide, whose frame does not exist yet when it receives the start message.
  await page.goto(`${sites.hosts.url}deck.html#/1`);
  const embed = embedIn(page, '.present iframe');
  const caption = embed.locator('.why__sentence');
  await expect(caption).toContainText(frozenTextsOf('leader-election/timeout').say);
  // The embed matches the dark deck, even though the deck doesn't declare a color scheme.
  await expect(embed.locator('html')).toHaveAttribute('data-theme', 'dark');
  // All text is large enough to read from the back of a classroom.
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect.poll(() => smallestText(page, '.present iframe')).toBeGreaterThanOrEqual(24);
  await page.setViewportSize({ width: 1280, height: 720 });
  // Without a click inside, the buttons of a remote still step through the story.
  const texts = new Set<string | null>();
  for (let i = 0; i < 50 && (await page.evaluate('deck.getIndices().h')) === 1; i++) {
    texts.add(await caption.textContent({ timeout: 1000 }).catch(() => null));
    await page.keyboard.press('PageDown');
    await page.waitForTimeout(50);
  }
  expect(texts.size).toBeGreaterThan(8);
  await expect.poll(() => page.evaluate('deck.getIndices().h')).toBe(2);
  // Paging back shows the story at its last step, even after reveal.js has unloaded it, as it does with distant slides.
  await page.evaluate('deck.unloadSlide(deck.getSlide(1))');
  await expect(page.locator('iframe[src*="embed.html"]')).toHaveCount(0);
  await page.keyboard.press('PageUp');
  const progress = embed.getByRole('slider', { name: en.pages.story.progress });
  await expect(progress).toHaveAttribute('aria-valuenow', (await progress.getAttribute('aria-valuemax')) ?? '');
  await page.keyboard.press('PageDown');
  await expect.poll(() => page.evaluate('deck.getIndices().h')).toBe(2);

  // The speaker view contains the deck twice, each with its embed.
  await page.evaluate('deck.slide(1)');
  await page
    .locator('h2')
    .first()
    .click({ force: true, timeout: 2000 })
    .catch(() => undefined);
  const opened = context.waitForEvent('page');
  await page.evaluate("document.dispatchEvent(new KeyboardEvent('keydown', { key: 's', keyCode: 83, bubbles: true }))");
  const speaker = await opened;
  await expect
    .poll(() => speaker.frames().filter((frame) => frame.url().includes('/embed.html')).length)
    .toBeGreaterThanOrEqual(1);
  const inside = speaker.frames().find((frame) => frame.url().includes('/embed.html'));
  await expect(inside?.getByRole('button', { name: /^S1, / }) ?? speaker.locator('none')).toBeVisible();
  await speaker.close();
});

/** The size of the smallest text in a frame, in pixels of the window. */
async function smallestText(page: Page, frame: string): Promise<number> {
  const box = await page.locator(frame).boundingBox();
  return embedIn(page, frame)
    .locator('.embed')
    .evaluate((embed, width) => {
      const sizes = [...embed.querySelectorAll('*')]
        .filter((element) => element.closest('.unseen') === null && element.checkVisibility())
        .filter(({ childNodes }) => [...childNodes].some((node) => node.nodeType === 3 && node.textContent !== ''))
        .map((element) => Number.parseFloat(getComputedStyle(element).fontSize));
      const { zoom } = getComputedStyle(embed);
      return (Math.min(...sizes) * Number(zoom) * width) / window.innerWidth;
    }, box?.width ?? 0);
}

async function deckWith(slide: string): Promise<string> {
  const { readFile } = await import('node:fs/promises');
  return (await readFile('e2e/hosts/deck.html', 'utf8')).replace('{{slide}}', slide);
}

const parts = () => ({
  base: sites.build.url,
  width: 640,
  height: 302,
  title: 'An election',
  caption: 'An election',
  link: `${sites.build.url}#scenario=split-vote`,
});

test('as an iframe and as an element, the text that authors paste works', async ({ page }) => {
  const options = { scenario: 'split-vote', t: { type: 'time', at: 500_000 }, views: ['cluster'] } as const;
  for (const name of ['iframe', 'element'] as const) {
    pages[`${name}.html`] = `<!doctype html><title>Post</title>${embedSnippet(name, { ...parts(), options })}`;
    await page.goto(`${sites.hosts.url}${name}.html`);
    const embed = embedIn(page, 'iframe');
    await expect(embed.getByRole('button', { name: serverLabel(2, 'candidate', 3) })).toBeVisible();
    const box = await page.locator(name === 'element' ? 'raftarium-embed' : 'iframe').boundingBox();
    expect(box).toMatchObject({ width: 640, height: 302 });
  }
});

test('on phones all servers are in sight, also where an embed was pasted years ago; it is as dark as the page says', async ({
  page,
}) => {
  const options = { scenario: 'split-vote', t: { type: 'time', at: 500_000 }, views: ['cluster'] } as const;
  const [frame, element] = (['iframe', 'element'] as const).map((kind) => embedSnippet(kind, { ...parts(), options }));
  const old = (text: string) => text.replaceAll(/min-height:[^;"]*;?/g, '');
  pages['phone.html'] =
    `<!doctype html><html style="color-scheme:dark"><meta name="viewport" content="width=device-width"><title>Phone</title>${[frame, old(frame), element, old(element)].join('')}`;
  await page.goto(`${sites.hosts.url}phone.html`);
  for (const width of [320, 390]) {
    await page.setViewportSize({ width, height: 640 });
    for (let i = 0; i < 4; i++) {
      const place = page.locator('iframe, raftarium-embed').nth(i);
      await place.scrollIntoViewIfNeeded();
      await expect.poll(() => embedsOf(page).length).toBeGreaterThan(i);
    }
    for (const embed of embedsOf(page)) {
      // Browsers don't render frames that are off screen.
      await (await embed.frameElement()).scrollIntoViewIfNeeded();
      await expect(embed.locator('html')).toHaveAttribute('data-theme', 'dark');
      await expect(embed.locator('[data-server]')).toHaveCount(5);
      await expect.poll(() => embed.evaluate(hidden)).toEqual([]);
    }
  }
  // The cluster doesn't move when the caption's length changes.
  await page.setViewportSize({ width: 390, height: 844 });
  const heights: (string | null)[] = [];
  for (const [time, said] of Object.entries({
    110: narration('leaderless', { fallen: 1 }),
    368: matching(en.situationSentences.election({ candidates: [ANY], term: ANY, isAfterTie: true }, false)),
  })) {
    await page.goto(`${sites.build.url}embed.html?scenario=split-vote&t=${time}`);
    await expect(page.locator('.why__sentence')).toContainText(said);
    heights.push(await page.locator('#root .stage-svg').getAttribute('height'));
  }
  expect(heights[0]).toBe(heights[1]);
  // In a short frame with logs, every server and the whole caption stay visible, and the slider doesn't jump.
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      const head = document.querySelector('.embed__head');
      if (head === null) return;
      observer.disconnect();
      document.documentElement.dataset.first = head.getAttribute('cx') ?? '';
    }).observe(document, { childList: true, subtree: true });
  });
  for (const height of [400, 460]) {
    await page.setViewportSize({ width: 360, height });
    await page.goto(`${sites.build.url}embed.html?scenario=split-vote&t=368&views=cluster,log`);
    await expect(page.locator('[data-cell$=" 1"]')).toHaveCount(5);
    await expect.poll(() => page.evaluate(hidden)).toEqual([]);
    const bar = await page.locator('.embed__controls').boundingBox();
    const last = await page.locator('[data-cell$=" 1"]').last().boundingBox();
    expect((last?.y ?? 0) + (last?.height ?? 0)).toBeLessThanOrEqual((bar?.y ?? 0) + 1);
    const cut = (one: Element) => one.scrollHeight - one.clientHeight;
    expect(await page.locator('.embed__text').evaluate(cut)).toBe(0);
    const head = await page.locator('.embed__head').getAttribute('cx');
    await expect(page.locator('html')).toHaveAttribute('data-first', head ?? '');
  }
  // The button for leaving the lecture stays visible while the pointer is idle.
  await page.getByRole('button', { name: en.embed.lecture }).press('Enter');
  await expect(page.locator('.lecture.is-idle')).toBeVisible();
  for (const button of await page.locator('.slide__steps .button').all()) {
    expect(await button.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  }
  const leave = page.getByRole('button', { name: en.lecture.leave });
  await expect(leave).toHaveCSS('opacity', '1');
  await leave.click();
  await expect(page.locator('.lecture')).toHaveCount(0);
});

test('the first swipe over a chapter or challenge scrolls the page around it, and its answers are in sight', async ({
  browser,
}) => {
  const what = ['story="leader-election"', 'challenge="first-candidate" seed="1"', 'challenge="healing" seed="1"'];
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  const page = await context.newPage();
  const touch = await context.newCDPSession(page);
  for (const [i, attributes] of what.entries()) {
    pages[`swipe${i}.html`] =
      `<!doctype html><meta name="viewport" content="width=device-width"><title>Swipe</title><raftarium-embed ${attributes}></raftarium-embed><p style="height:2000px"></p><script src="${sites.build.url}embed.js"></script>`;
    await page.goto(`${sites.hosts.url}swipe${i}.html`);
    await expect(embedIn(page).locator('.embed__text, .tour__sentence').first()).toBeVisible();
    const swipe = (type: 'touchStart' | 'touchMove' | 'touchEnd', y?: number) =>
      touch.send('Input.dispatchTouchEvent', { type, touchPoints: y === undefined ? [] : [{ x: 200, y }] });
    let y = 200;
    const moved = async () => {
      y = Math.max(10, y - 15);
      await swipe('touchMove', y);
      return page.evaluate(() => scrollY);
    };
    await swipe('touchStart', y);
    // Keep the finger down. If a swipe ends at once, a busy browser passes only part of it to the host page.
    await expect.poll(moved, { message: attributes, intervals: [50] }).toBeGreaterThan(50);
    await swipe('touchEnd');
  }
  // The answers are fully visible in a wide frame too.
  await page.setViewportSize({ width: 1280, height: 800 });
  await expect(embedIn(page).locator('.is-open .button').last()).toBeInViewport({ ratio: 1 });
  await context.close();
});

/** The servers that are partly behind the control bar or outside the frame. */
function hidden(): (string | null)[] {
  const bar = document.querySelector('.embed__controls')?.getBoundingClientRect().top ?? 0;
  return [...document.querySelectorAll('[data-server]')]
    .filter((server) => {
      const { top, bottom, left, right } = server.getBoundingClientRect();
      // In the smallest frames half a line width may be cut off.
      return top < -2 || bottom > bar + 2 || left < -2 || right > innerWidth + 2;
    })
    .map((server) => server.getAttribute('data-server'));
}

test('Undo takes back the reader’s actions and never the author’s', async ({ page, baseURL }) => {
  const run = encodeRun({ ...createRaftRun(7), actions: [{ at: 50_000, action: { type: 'crash', server: 1 } }] });
  await page.goto(`${baseURL}#teach`);
  await page.addScriptTag({ url: 'embed.js' });
  await page.evaluate(
    (html) => document.body.insertAdjacentHTML('afterbegin', html),
    `<raftarium-embed load="eager" t="150" run="${run}"></raftarium-embed>`,
  );
  await ask(page, "e.act({ type: 'crash', server: 2 })");
  const undo = async () => {
    await embedIn(page).locator('.embed__controls button').first().press('ControlOrMeta+z');
    return stateOf(page);
  };
  await expect.poll(undo).toMatchObject({ untouched: true });
  expect(await undo()).toMatchObject({ untouched: true, t: 150 });
});

test('bookmarks are steps with captions, and the button for presenting stays off the picture', async ({
  page,
  baseURL,
}) => {
  const bookmarks = [200, 260].map((at) => ({ at: at * 1000, name: '', caption: `Look at ${at}.`, notes: '' }));
  const run = encodeRun({ ...createRaftRun(7), bookmarks });
  await page.goto(`${baseURL}#teach`);
  await page.addScriptTag({ url: 'embed.js' });
  await page.evaluate(
    (html) => document.body.insertAdjacentHTML('afterbegin', html),
    `<raftarium-embed load="eager" width="680" height="320" views="cluster" t="150" run="${run}"></raftarium-embed>`,
  );
  const embed = embedIn(page);
  expect(await stateOf(page)).toMatchObject({ t: 150, cue: null });
  for (const [i, t] of [200, 260].entries()) {
    expect(await ask(page, "e.step({ by: 'cue', n: 1 })")).toBe(1);
    await expect(embed.getByText(`Look at ${t}.`)).toBeVisible();
    await expect.poll(() => stateOf(page)).toMatchObject({ t, cue: String(i + 1), playing: false });
  }
  await ask(page, "e.step({ by: 'cue', n: -1 })");
  expect(await stateOf(page)).toMatchObject({ t: 200, cue: '1' });

  const [button, stage] = await Promise.all(
    ['lecture', 'stage'].map((part) => embed.locator(`.embed__${part}`).boundingBox()),
  );
  expect(button?.y).toBeGreaterThanOrEqual((stage?.y ?? Number.NaN) + (stage?.height ?? 0));

  // The embed also follows a change to only the URL hash.
  await embedsOf(page)[0].evaluate(() => window.location.replace('#seed=1&t=7048&from=7030'));
  await expect.poll(() => embed.getByRole('slider').getAttribute('aria-valuenow')).toMatch(/^7048/);
});

test('on a phone, a story with sites has large servers, and autoplay shows every caption', async ({ page }) => {
  const sites3 = 'site East: S1 S2\nsite Middle: S3 S4\nsite West: S5';
  const trips = 'round trip East Middle 12 ms\nround trip Middle West 50 ms\nround trip East West 70 ms';
  const compiled = compileScenario(`servers 5\n${sites3}\n${trips}\nelect S1\nwrite x=1\ncrash S1`);
  if (!compiled.ok) throw new Error(compiled.error.type);
  const { text: _, ...plain } = compiled.value.run;
  const crash = plain.actions.find(({ action }) => action.type === 'crash')?.at ?? 0;
  const captions = ['Look before.', 'Look after.'];
  const bookmarks = captions.map((caption, i) => ({ at: crash - 1 + i, name: '', caption, notes: '' }));
  const run = encodeRun({ ...plain, bookmarks });
  const options = { run, autoplay: true, t: { type: 'time', at: crash - 5000 }, to: 'cue:2' } as const;
  const frame = embedSnippet('iframe', { ...parts(), height: defaultEmbedSize({}).height, options });
  pages['story.html'] =
    `<!doctype html><meta name="viewport" content="width=device-width"><title>Story</title><body style="margin:16px">${frame}`;
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(`${sites.hosts.url}story.html`);
  const embed = embedIn(page, 'iframe');
  for (const caption of captions) {
    await expect(embed.getByText(caption)).toBeVisible({ timeout: 15_000 });
    await expect(embed.getByRole('button', { name: en.embed.pause })).toBeVisible();
  }
  await expect(embed.getByRole('button', { name: en.embed.play, exact: true })).toBeVisible({ timeout: 15_000 });
  expect((await embed.locator('[data-server="2"] .server__disc').boundingBox())?.width).toBeGreaterThanOrEqual(40);
  expect(await embedsOf(page)[0].evaluate(hidden)).toEqual([]);
});

test('a narrow embed offers the actions that its author allows', async ({ page, baseURL }) => {
  await page.setViewportSize({ width: 328, height: 386 });
  await page.goto(`${baseURL}embed.html?seed=1&t=1000&speed=0.2`);
  const actions = page.locator('.embed__actions button');
  const press = (hasText: string | RegExp) => actions.filter({ hasText }).click();
  const { crash, restart, partition, heal, write } = en.stage.moves.labels;
  const atRest = [crash(4), restart(), partition(), write()];
  await expect(actions).toHaveText(atRest);
  await press(partition());
  await expect(actions).toHaveText([
    matching(...[1, 2, 5].map(crash)),
    restart(),
    heal(),
    write(4),
    matching(...[1, 2, 5].map(write)),
  ]);
  for (const one of await actions.all()) await expect(one).toBeInViewport({ ratio: 1 });
  await press(heal());
  await press(matching(crash(ANY_TEXT)));
  await press(matching(restart(ANY_TEXT)));
  await expect(actions).toHaveText([matching(crash(ANY_TEXT)), ...atRest.slice(1)]);
  await page.goto(`${baseURL}embed.html?seed=1&t=1000&allow=partition`);
  await expect(actions).toHaveText([partition()]);
});

test('an embed says what its author got wrong', async ({ page, baseURL }) => {
  await page.goto(`${baseURL}#teach`);
  await page.addScriptTag({ url: 'embed.js' });
  await page.evaluate(() => {
    const elements = ['senario="split-vote"', 'base="/nowhere/"'];
    const html = elements.map((attribute) => `<raftarium-embed load="eager" ${attribute}></raftarium-embed>`);
    document.body.insertAdjacentHTML('afterbegin', html.join(''));
  });
  await expect(embedIn(page, '[senario] iframe').getByText(en.embed.misspelt('senario', 'scenario'))).toBeVisible();
  await expect(page.getByText(matching(en.customElement.noAnswer(`${ANY_TEXT}/nowhere/embed.html`)))).toBeVisible({
    timeout: 30_000,
  });
  await expect(page.getByText(matching(en.customElement.noAnswer(ANY_TEXT))).filter({ visible: true })).toHaveCount(1);
});

test('the page that makes embeds shows the embed, its size and its text, and takes over what the preview shows', async ({
  page,
  baseURL,
}) => {
  const faults = watch(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`${baseURL}#embed&scenario=split-vote`);
  const preview = embedIn(page, '.builder__frame');
  const code = page.locator('.share__code');
  await expect(preview.getByRole('button', { name: inState('leader') })).toBeVisible();
  await expect(page.getByText(en.embedBuilder.previewSize(640, 470))).toBeVisible();
  await expect(code).toContainText('<iframe src="');
  // The warning comes before the copy button, so that it's read first.
  await expect(page.locator('.builder__code')).toContainText(
    inOrder(en.embedBuilder.files.local, en.share.copy, '<iframe'),
  );
  await expect(page.getByText(en.embedBuilder.frameTheme)).toBeVisible();
  // A different scenario starts at its own time. The code updates without waiting for the preview.
  await page.getByLabel(en.embedBuilder.scenario).selectOption('two-leaders');
  await expect(code).toContainText('#scenario=two-leaders&amp;t=115');
  await page.getByLabel(en.embedBuilder.instant).fill('970');
  await expect(preview.getByRole('button', { name: inState('leader') })).toHaveCount(2);
  await expect(code).toContainText('height="470"');
  await page.getByLabel(en.embedBuilder.height).fill('520');
  await expect(code).toContainText('height="520"');
  await page.getByRole('combobox', { name: en.embedBuilder.theme }).selectOption('dark');
  await expect(preview.locator('html')).toHaveAttribute('data-theme', 'dark');
  for (const [kind, text] of [
    [en.embedBuilder.kinds.react, /<Raftarium\s+scenario="two-leaders"/],
    [en.embedBuilder.kinds.element, /<raftarium-embed scenario="two-leaders".*theme="dark"/],
    [en.embedBuilder.kinds.reveal, /data-src=/],
  ] as const) {
    // Click the label, because a forced click on the hidden input wouldn't wait for the layout to settle.
    const choice = page.locator('.builder__code label').filter({ has: page.getByRole('radio', { name: kind }) });
    await choice.click();
    await expect(choice.getByRole('radio')).toBeChecked();
    await expect(code).toContainText(text);
  }
  // A slide has larger text, so the preview reloads.
  await expect(page.locator('.builder__frame')).toHaveAttribute('src', /scale=1\.5/);
  // After a step in the preview, a button copies the preview's state into the code.
  await preview.getByRole('button', { name: en.embed.forward }).click();
  await page.getByRole('button', { name: en.embedBuilder.take }).click();
  await expect(page.getByLabel(en.embedBuilder.content, { exact: true })).toHaveValue('link');
  await expect(code).toContainText('#run=');
  await page.getByLabel(startingWith(en.embedBuilder.link)).fill('nonsense');
  await expect(page.getByText(en.embedBuilder.linkFault)).toBeVisible();
  // Stories and challenges each have their own list to choose from.
  const what = page.getByLabel(en.embedBuilder.content, { exact: true });
  await what.selectOption(en.embedBuilder.contents.story);
  await page.getByLabel(en.embedBuilder.story, { exact: true }).selectOption('paxos');
  await expect(code).toContainText('story=paxos');
  await what.selectOption(en.embedBuilder.contents.challenge);
  await page.getByLabel(en.embedBuilder.challenge, { exact: true }).selectOption({ index: 1 });
  await expect(code).toContainText('challenge=');
  // Choose a scenario from a protocol that hasn't been loaded yet.
  await what.selectOption(en.embedBuilder.contents.scenario);
  await page.getByLabel(en.embedBuilder.scenario).selectOption('paxos/duel');
  await expect(code).toContainText('protocol=paxos&amp;scenario=duel');
  // If the URL changes while the page is open, the page follows.
  await page.evaluate(() => {
    location.hash = '#embed&scenario=figure-8&t=320';
  });
  await expect(code).toContainText('scenario=figure-8');
  await expect(page.getByLabel(en.embedBuilder.instant)).toHaveValue('320');

  // The builder starts with the run that the user saw last.
  await page.goto(`${baseURL}#servers=7&seed=77&t=900`);
  await expect(page.locator('[data-server]')).toHaveCount(7);
  await page.goto(`${baseURL}#embed`);
  await page.getByRole('link', { name: en.share.page.toIframe }).click();
  await expect(preview.locator('[data-server]')).toHaveCount(7);

  await page.emulateMedia({ reducedMotion: 'no-preference' });
  // In an 800 × 640 window, the views fit without scrolling, and the reader can act on a new cluster.
  await page.setViewportSize({ width: 800, height: 640 });
  await page.goto(`${baseURL}embed.html?seed=1&t=1000&views=cluster,log,inspector`);
  const views = page.locator('.fold');
  await expect(views.getByRole('heading', { name: /^S\d/ })).toBeVisible();
  expect(await views.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
  await page.getByRole('button', { name: en.embed.act }).click();
  await page.getByRole('menuitem', { name: en.move.crash(4) }).click();
  await expect(page.getByRole('button', { name: inState('crashed') }).first()).toBeVisible();
  await page.getByRole('button', { name: en.embed.act }).click();
  await page.getByRole('menuitem', { name: en.commands.restartAll.label }).click();
  await expect(page.getByRole('button', { name: inState('crashed') })).toHaveCount(0);
  await page.keyboard.press('Shift+V');
  await page.getByRole('button', { name: en.embed.forward }).click();
  await expect(page.getByRole('button', { name: inState('candidate') }).first()).toBeVisible();
  // The election started right away, without waiting for a timeout.
  await expect(page.getByRole('link', { name: en.embed.open })).toHaveAttribute('href', /&t=1000(\.\d+)?$/);
  await page.getByRole('button', { name: startingWith(en.app.transport.speed) }).click();
  await page.getByRole('menuitemradio', { name: '1/2', exact: true }).click();
  await expect(page.getByRole('button', { name: exactly(`${en.app.transport.speed}${ANY_TEXT}1/2`) })).toBeVisible();
  // Slow down enough to see the scenario on any machine.
  await page.getByRole('button', { name: startingWith(en.app.transport.speed) }).click();
  await page.getByRole('menuitemradio', { name: '1/20', exact: true }).click();
  await page.getByRole('button', { name: en.embed.act }).click();
  await page.getByRole('menuitem', { name: en.scenarioNames['split-vote'] }).click();
  await expect(page.getByRole('button', { name: inState('candidate') })).toHaveCount(2);
  expect(faults).toEqual([]);
});

test('the slider of an excerpt ends at the excerpt’s last step', async ({ page }) => {
  await page.goto('./embed.html#story=earlier-terms&controls=min&from=cue:a&to=cue:b&t=cue:b');
  const slider = page.getByRole('slider', { name: en.embed.track });
  const timeLeft = () =>
    slider.evaluate(({ ariaValueMax, ariaValueNow }) => Number(ariaValueMax) - Number(ariaValueNow));
  await expect(slider).toHaveAttribute('aria-valuenow', /^[1-9]/);
  await expect.poll(timeLeft).toBe(0);
});
