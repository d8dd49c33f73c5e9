/** Tests embeds that stay in sync, in a real speaker view, an audience page, a preview, and a sandboxed frame. */
import { readFile } from 'node:fs/promises';
import { expect, type Frame, type Page, test } from '@playwright/test';
import type { EmbedOptions } from '../src/engine/share/embed-options';
import { embedSnippet } from '../src/engine/share/embed-snippet';
import { embedRelativeUrl } from '../src/engine/share/serialize-embed-options';
import { ANY, en, inState, serverLabel, startingWith } from '../src/testing/wording';
import { servedSites } from './hosts/sites';

const pages: Record<string, string> = {};
const sites = servedSites(pages);

interface EmbedState {
  readonly t: number;
  readonly playing: boolean;
  readonly speed: number | 'auto';
  readonly cue: string | null;
  readonly untouched: boolean;
  readonly digest: string;
}

const embedsOf = (page: Page): Frame[] => page.frames().filter((frame) => frame.url().includes('/embed.html'));

/** Sends a command from the host page and returns the embed's reply. */
function ask(frame: Frame, command: object, patience = 2000): Promise<unknown> {
  const around = frame.parentFrame();
  if (around === null) throw new Error('It stands alone.');
  const address = frame.url();
  return around.evaluate(
    ([address, command, patience]) =>
      new Promise((done) => {
        const frames = [...document.querySelectorAll('iframe')];
        const to = frames.find(({ src }) => src === address)?.contentWindow;
        const id = Math.random();
        const onMessage = ({ data }: MessageEvent) => {
          if (data?.type !== 'reply' || data.id !== id) return;
          window.removeEventListener('message', onMessage);
          done(data.ok ? data.value : data.error);
        };
        window.addEventListener('message', onMessage);
        to?.postMessage({ raftarium: 1, id, ...(command as object) }, '*');
        // A frame that's still loading ignores messages, so give up after a while. `stateOf` then asks again.
        setTimeout(() => done({}), patience);
      }),
    [address, command, patience] as const,
  );
}

async function stateOf(frame: Frame): Promise<EmbedState> {
  const state = (await ask(frame, { type: 'getState' }, 300)) as Partial<EmbedState>;
  return state.digest === undefined ? stateOf(frame) : (state as EmbedState);
}

const slideOf = (frame: Frame) => frame.getByRole('region', { name: en.lecture.picture });

const seen = ({ t, playing, digest }: EmbedState) => ({ t, playing, digest });

/** The state once nothing has played for a while. */
async function atRest(frame: Frame): Promise<EmbedState> {
  let before = await stateOf(frame);
  await expect(async () => {
    const last = before;
    before = await stateOf(frame);
    expect(before).toMatchObject({ ...seen(last), playing: false });
  }).toPass({ intervals: [1000] });
  return before;
}

/** Waits until both embeds have the same time and digest, and are both playing or both paused. */
async function expectSame(one: Frame, other: Frame): Promise<EmbedState> {
  await expect(async () => {
    expect(seen(await stateOf(other))).toEqual(seen(await stateOf(one)));
  }).toPass({ timeout: 15_000 });
  return stateOf(one);
}

async function openDeck(page: Page, options: Partial<EmbedOptions>): Promise<Frame> {
  const slide = embedSnippet('reveal', {
    options,
    base: sites.build.url,
    width: 640,
    height: 302,
    title: 'An election',
    caption: 'An election',
    link: `${sites.build.url}#play`,
  });
  pages['deck.html'] = (await readFile('e2e/hosts/deck.html', 'utf8')).replace('{{slide}}', slide);
  await page.goto(`${sites.hosts.url}deck.html`);
  await page.waitForFunction('window.deck !== undefined');
  await page.evaluate('deck.slide(1)');
  await expect.poll(() => embedsOf(page).length).toBe(1);
  const [frame] = embedsOf(page);
  await expect(frame.getByRole('button', { name: /^S1, / })).toBeVisible();
  return frame;
}

async function openSpeaker(page: Page): Promise<{ speaker: Page; current: Frame; upcoming: Frame }> {
  const opened = page.context().waitForEvent('page');
  await page.evaluate("document.dispatchEvent(new KeyboardEvent('keydown', { key: 's', keyCode: 83, bubbles: true }))");
  const speaker = await opened;
  // The speaker view shows the current slide and the next one, each with its own copy of the embed.
  await expect.poll(() => embedsOf(speaker).length).toBe(2);
  const [current, upcoming] = embedsOf(speaker).sort((a, b) => Number(isNext(a)) - Number(isNext(b)));
  return { speaker, current, upcoming };
}

const isNext = (frame: Frame) => frame.parentFrame()?.url().includes('controls=false') ?? false;

test('the copies of an embed in a speaker view follow each other, and the next slide stands still', async ({
  page,
}) => {
  const thrown: string[] = [];
  page.context().on('weberror', (error) => thrown.push(error.error().message));
  const main = await openDeck(page, {
    story: 'leader-election',
    views: ['cluster'],
    sync: 'talk',
    origin: new URL(sites.hosts.url).origin,
  });
  // The deck says that the slide is shown; the embed moves to its second step.
  await expect.poll(async () => (await stateOf(main)).cue).toBe('timeout');
  const before = await atRest(main);
  expect(before.t).toBeGreaterThan(0);

  // Opening the speaker view changes nothing; the copy moves to the current state.
  const { speaker, current, upcoming } = await openSpeaker(page);
  await expect(async () => expect(seen(await stateOf(current))).toEqual(seen(before))).toPass({ timeout: 30_000 });
  expect(await stateOf(main)).toMatchObject({ ...seen(before), cue: before.cue, untouched: true });
  expect(await stateOf(current)).toMatchObject({ cue: before.cue, untouched: true });
  const still = await stateOf(upcoming);
  expect(still).toMatchObject({ playing: false });
  expect(await ask(upcoming, { type: 'play' })).toBe('A preview stands still.');
  expect(await ask(upcoming, { type: 'seek', t: 400 })).toBe('A preview stands still.');

  // Stepping in the speaker view also steps the deck, and vice versa, even when the chapter switches to another run.
  await ask(current, { type: 'step', by: 'cue', n: 2 });
  const on = await atRest(current);
  expect(on.cue).not.toBe(before.cue);
  await expectSame(current, main);
  expect((await stateOf(main)).cue).toBe(on.cue);
  await ask(main, { type: 'seek', t: 'cue:counted' });
  await ask(main, { type: 'step', by: 'cue', n: -1 });
  await expectSame(main, current);
  // Playing and stopping affect both.
  await ask(main, { type: 'play' });
  await expect.poll(async () => (await stateOf(current)).playing).toBe(true);
  await ask(current, { type: 'pause' });
  await expectSame(current, main);
  // Actions on the run affect both too, and so does undoing them.
  await ask(main, { type: 'act', action: { type: 'crash', server: 2 } });
  const crashed = await expectSame(main, current);
  expect(crashed.untouched).toBe(false);
  await expect(current.getByRole('button', { name: serverLabel(2, 'crashed') })).toBeVisible();
  await ask(current, { type: 'reset' });
  const again = await expectSame(current, main);
  expect(again.untouched).toBe(true);
  expect((await stateOf(main)).untouched).toBe(true);

  // Automatic speed remains automatic.
  await ask(main, { type: 'setSpeed', speed: 'auto' });
  await ask(main, { type: 'act', action: { type: 'crash', server: 1 } });
  await ask(main, { type: 'play' });
  await expect.poll(async () => (await stateOf(current)).speed).toBe('auto');
  await ask(main, { type: 'pause' });
  await expectSame(main, current);
  // An offscreen copy requests no animation frames but stays in sync.
  await page.evaluate('deck.slide(0)');
  await ask(current, { type: 'seek', t: 900 });
  await expectSame(current, main);
  // Invalid messages do nothing.
  const { digest } = await stateOf(main);
  await main.evaluate(() => {
    const channel = new BroadcastChannel('raftarium.embed.talk');
    const stamp = { count: 1e6, writer: 'zzz' };
    const registers = { run: { stamp, value: 7 }, time: { stamp, value: {} }, place: { stamp, value: { index: -1 } } };
    for (const junk of [
      null,
      7,
      'x',
      {},
      { raftarium: 1, type: 'sync:set' },
      { raftarium: 1, type: 'sync:set', registers },
    ]) {
      channel.postMessage(junk);
    }
    channel.close();
  });
  expect((await stateOf(current)).digest).toBe(digest);
  // A lecture started in the speaker's window starts in the audience's too.
  await page.evaluate('deck.slide(1)');
  await current.locator('.embed__track').focus();
  await speaker.keyboard.press('s');
  await expect(slideOf(current)).toBeVisible();
  await expect(slideOf(main)).toBeVisible();
  await speaker.keyboard.press('.');
  await expect(main.getByText(en.lecture.black)).toBeAttached();
  await expect(slideOf(upcoming)).toHaveCount(0);
  expect(seen(await stateOf(upcoming))).toEqual(seen(still));
  await speaker.close();
  expect(thrown).toEqual([]);
});

test('in lecture view it is large and dark, reacts to a remote, advances the deck, and survives a reload', async ({
  page,
}) => {
  const thrown: string[] = [];
  page.on('pageerror', (error) => thrown.push(error.message));
  const options = { story: 'partition', views: ['cluster'], allow: ['timer'] } as const;
  const embed = await openDeck(page, options);
  await embed.getByRole('slider').focus();
  const slide = embed.getByRole('region', { name: en.lecture.picture });
  // The lecture view is only loaded on demand.
  const lectureFiles = () =>
    embed.evaluate("performance.getEntriesByType('resource').filter(({ name }) => name.includes('/lecture-view-'))");
  expect(await lectureFiles()).toEqual([]);
  await page.keyboard.press('s');
  await expect(slide).toBeVisible();
  expect(await lectureFiles()).not.toEqual([]);
  await expect(embed.locator('html')).toHaveAttribute('data-theme', 'projector');
  const step = slide.locator('.slide__step strong');
  const [at, count] = ((await step.textContent()) ?? '').match(/\d+/g)!.map(Number);
  expect(count).toBeGreaterThan(4);
  // While the screen is black, the key for the next step only brings the picture back.
  await page.keyboard.press('.');
  await expect(slide.getByText(en.lecture.black)).toBeAttached();
  await page.keyboard.press('PageDown');
  await expect(slide.getByText(en.lecture.black)).toHaveCount(0);
  await expect(step).toHaveText(en.lecture.step(at, count));
  // Actions that the author does not allow are not available here either.
  await page.keyboard.press('1');
  await page.keyboard.press('c');
  await expect(slide.getByRole('button', { name: inState('crashed') })).toHaveCount(0);
  await page.keyboard.press('o');
  await expect(slide.locator('.slide__zoom')).toHaveAttribute('style', /scale/);
  await page.keyboard.press('o');
  await page.keyboard.press('l');
  await slide.locator('.slide__pad').hover();
  await expect(slide.locator('.slide__dot')).toBeAttached();
  await page.keyboard.press('d');
  await slide.locator('.slide__pad').click({ position: { x: 60, y: 60 } });
  await expect(slide.locator('.slide__ink path')).toHaveCount(1);
  await page.keyboard.press('Escape');
  await page.keyboard.press('q');
  await expect(slide.getByRole('textbox', { name: en.lecture.qrAsk })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(slide.locator('.slide__qr')).toHaveCount(0);
  await page.keyboard.press('End');
  await page.keyboard.press('PageUp');
  await expect(step).toHaveText(en.lecture.step(count - 1, count));
  // The instructor's window is on a different site than the deck, and the two stay in sync.
  const opened = page.context().waitForEvent('page');
  await page.keyboard.press('s');
  const lecturer = await opened;
  await expect(lecturer.getByText(en.lecture.presenter.inStep)).toBeVisible();
  await lecturer.keyboard.press('PageUp');
  await expect(step).toHaveText(en.lecture.step(count - 2, count));
  await page.bringToFront();
  await page.keyboard.press('End');
  await page.keyboard.press('PageUp');
  await expect(lecturer.locator('.slide__step strong')).toHaveText(en.lecture.step(count - 1, count));
  await lecturer.close();
  const before = await atRest(embed);

  // After a reload, the embed is at the same time and still in the lecture view.
  await page.reload();
  await expect.poll(() => embedsOf(page).length).toBe(1);
  const [again] = embedsOf(page);
  const here = again.getByRole('region', { name: en.lecture.picture });
  await expect(here.locator('.slide__step strong')).toHaveText(en.lecture.step(count - 1, count));
  expect(await stateOf(again)).toMatchObject({ ...seen(before), cue: before.cue });

  // After the last step the deck advances, and the remote controls the deck.
  await again.locator('.slide__tick[aria-current]').focus();
  for (let i = 0; i < 6 && (await page.evaluate('deck.getIndices().h')) === 1; i++) {
    await page.keyboard.press('PageDown');
    await page.waitForTimeout(100);
  }
  await expect.poll(() => page.evaluate('deck.getIndices().h')).toBe(2);
  await page.keyboard.press('PageUp');
  await expect.poll(() => page.evaluate('deck.getIndices().h')).toBe(1);
  expect(await stateOf(again)).toMatchObject({ playing: false });
  // Leaving the lecture view keeps the current time.
  const last = await stateOf(again);
  await here.hover();
  // Use the keyboard, because Playwright's clicks miss in a scaled frame from another site.
  await again.getByRole('button', { name: en.lecture.leave }).press('Enter');
  await expect(here).toHaveCount(0);
  await expect(again.locator('html')).not.toHaveAttribute('data-theme', 'projector');
  expect(await stateOf(again)).toMatchObject({ ...seen(last), cue: last.cue });
  expect(thrown).toEqual([]);
});

test('what the host loads into one copy opens in the other, whatever its protocol', async ({ page }) => {
  const thrown: string[] = [];
  page.on('pageerror', ({ message }) => thrown.push(message));
  const copy = (options: Partial<EmbedOptions>) => {
    const address = embedRelativeUrl({ protocol: 'paxos', scenario: 'duel', sync: 'loads', ...options });
    return `<iframe width="600" height="300" src="${sites.build.url}${address.replaceAll('&', '&amp;')}"></iframe>`;
  };
  const { origin } = new URL(sites.hosts.url);
  pages['loads.html'] = `<!doctype html><title>Loads</title>${copy({ origin })}${copy({ role: 'audience' })}`;
  await page.goto(`${sites.hosts.url}loads.html`);
  await expect.poll(() => embedsOf(page).length).toBe(2);
  const [lead, audience] = embedsOf(page);
  await expectSame(lead, audience);
  const loads = [
    [
      { protocol: 'raft', scenario: 'split-vote', t: 200 },
      { scenario: 'split-vote', story: null, t: 200 },
    ],
    [
      { story: 'zab', t: 'cue:vote' },
      { story: 'zab', cue: 'vote', untouched: true },
    ],
    [
      { protocol: 'raft', scenario: 'replication', t: 300 },
      { scenario: 'replication', story: null, t: 300 },
    ],
  ];
  for (const [what, state] of loads) {
    await ask(lead, { type: 'load', ...what }, 10_000);
    for (const frame of [lead, audience]) await expect.poll(() => stateOf(frame)).toMatchObject(state);
    await expectSame(lead, audience);
  }
  expect(thrown).toEqual([]);
});

test('an audience follows without leading, a preview stands still, and a sandbox says that it cannot follow', async ({
  page,
}) => {
  const warnings: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'warning') warnings.push(message.text());
  });
  // Playwright's script for blocking service workers throws in sandboxed frames.
  page.on('pageerror', ({ message }) => {
    if (!message.includes("'serviceWorker' property")) warnings.push(`thrown: ${message}`);
  });
  const syncedEmbed = (options: Partial<EmbedOptions>, sandbox = '') => {
    const address = embedRelativeUrl({ views: ['cluster'], sync: 'hall', ...options }).replaceAll('&', '&amp;');
    return `<iframe ${sandbox} width="600" height="300" src="${sites.build.url}${address}"></iframe>`;
  };
  pages['hall.html'] = `<!doctype html><title>Hall</title>${[
    syncedEmbed({ origin: new URL(sites.hosts.url).origin }),
    syncedEmbed({ role: 'audience' }),
    syncedEmbed({ role: 'preview', autoplay: true }),
    syncedEmbed({ speed: 1 }, 'sandbox="allow-scripts"'),
  ].join('')}`;
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(`${sites.hosts.url}hall.html`);
  await expect.poll(() => embedsOf(page).length).toBe(4);
  const all = embedsOf(page);
  for (const frame of all) await expect(frame.getByRole('button', { name: /^S1, / })).toBeVisible();
  const [lead, audience, preview] = all;
  // Each embed starts its own cluster, but the instructor's embed and the audience's end up sharing one.
  await ask(lead, { type: 'seek', t: 500 });
  await expectSame(lead, audience);
  // The audience's changes stay local until the instructor continues.
  await ask(audience, { type: 'seek', t: 100 });
  await audience.getByRole('button', { name: /^S2, / }).click();
  await audience.locator('body').press('c');
  await expect(audience.getByRole('button', { name: serverLabel(2, 'crashed') })).toBeVisible();
  await page.waitForTimeout(300);
  expect((await stateOf(lead)).t).toBe(500);
  await ask(lead, { type: 'seek', t: 600 });
  await expectSame(lead, audience);
  await expect(audience.getByRole('button', { name: serverLabel(2, 'crashed') })).toBeHidden();

  // While it's off screen, the instructor's embed gets no animation frames, so it follows the audience's time.
  const place = (style: string) =>
    page
      .locator('iframe')
      .first()
      .evaluate((frame, style) => frame.setAttribute('style', style), style);
  await place('position: absolute; top: -4000px');
  const isSeen = () =>
    lead.evaluate(
      () =>
        new Promise((done) => {
          new IntersectionObserver(([entry]) => done(entry.isIntersecting)).observe(document.body);
        }),
    );
  await expect.poll(isSeen).toBe(false);
  await ask(lead, { type: 'play' });
  await expect.poll(async () => (await stateOf(lead)).t).toBeGreaterThan(640);
  await ask(lead, { type: 'pause' });
  await expectSame(lead, audience);
  await place('');

  const still = await stateOf(preview);
  expect(still).toMatchObject({ t: 0, playing: false });
  await preview.locator('#root .stage-svg').click({ position: { x: 5, y: 5 } });
  await preview.locator('body').press(' ');
  expect(await ask(preview, { type: 'play' })).toBe('A preview stands still.');
  expect(seen(await stateOf(preview))).toEqual(seen(still));
  await expect(preview.getByRole('button', { name: en.embed.play })).toBeHidden();
  expect(warnings.filter((text) => text.includes('nothing is followed'))).toHaveLength(1);

  // The lecture view opens in the audience's copy too, with the same overlay, but not in the preview.
  const stepOf = (frame: Frame) => slideOf(frame).locator('.slide__step strong');
  await lead.getByRole('button', { name: en.embed.lecture }).click();
  await expect(slideOf(lead)).toBeVisible();
  await expect(slideOf(audience)).toBeVisible();
  await expect(slideOf(preview)).toHaveCount(0);
  await lead.locator('.slide__tick').first().click();
  await page.keyboard.press('PageDown');
  for (const frame of [lead, audience]) await expect(stepOf(frame)).toHaveText(startingWith(en.lecture.step(2, ANY)));
  await page.keyboard.press('.');
  await expect(audience.getByText(en.lecture.black)).toBeAttached();
  await page.keyboard.press('.');
  await page.keyboard.press('d');
  await lead.locator('.slide__pad').click({ position: { x: 60, y: 60 } });
  await expect(audience.locator('.slide__ink path')).toHaveCount(1);
  await page.keyboard.press('PageUp');
  await expect(audience.locator('.slide__ink path')).toHaveCount(0);
  await page.keyboard.press('End');
  await expect(stepOf(lead)).toHaveText(startingWith(en.lecture.step(2, ANY)));
  const there = await expectSame(lead, audience);

  // A copy that joins late or reloads jumps to the current time without moving the others.
  const { length } = embedsOf(page);
  await page.evaluate(
    (html) => document.body.insertAdjacentHTML('beforeend', html),
    syncedEmbed({ t: { type: 'time', at: 50_000 }, role: 'presenter' }),
  );
  await expect.poll(() => embedsOf(page).length).toBe(length + 1);
  const late = embedsOf(page)[length];
  await expect(slideOf(late)).toBeVisible();
  expect(seen(await expectSame(lead, late))).toEqual(seen(there));
  await late.evaluate(() => window.location.reload());
  await page.keyboard.press('Home');
  await expect(slideOf(late)).toBeVisible();
  await expectSame(lead, late);
  await expect(stepOf(late)).toHaveText((await stepOf(lead).textContent()) ?? '');
  await expect(stepOf(lead)).toHaveText(startingWith(en.lecture.step(1, ANY)));
  expect((await stateOf(lead)).t).not.toBe(there.t);

  // Synced embeds refuse to load a challenge. Loading another run ends the lecture in all of them.
  expect(await ask(lead, { type: 'load', challenge: 'first-candidate' })).toContain('cannot show a challenge');
  await expect(slideOf(lead)).toBeVisible();
  await ask(lead, { type: 'load', scenario: 'split-vote', t: 300 });
  for (const frame of [lead, audience, late]) await expect(slideOf(frame)).toHaveCount(0);
  // A sandboxed embed couldn't stay in sync with an instructor's window, so it shows a message instead of opening one.
  const sandbox = all[3];
  await sandbox.locator('.embed__track').focus();
  await page.keyboard.press('s');
  await expect(slideOf(sandbox)).toBeVisible();
  await page.keyboard.press('s');
  await expect(sandbox.getByText(en.embed.noWindow)).toBeVisible();
  await expectSame(lead, audience);
  await expectSame(lead, late);
  expect(warnings.filter((text) => text.includes('thrown'))).toEqual([]);
});
