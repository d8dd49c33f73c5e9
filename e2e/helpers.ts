/** Helpers for browser tests: a page monitored for errors, links to exact times, and ways to read the state. */
import { readFileSync } from 'node:fs';
import { type Download, expect, type Locator, type Page } from '@playwright/test';
import { encodeRun } from '../src/engine/share/run-link';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Run } from '../src/engine/sim';
import type { Drawer } from '../src/store/app-state';
import { ANY, describeServer, en, exactly, matching, type ServerState, startingWith, zh } from '../src/testing/wording';
import { test as base } from './shared-tab-fixture.ts';

/**
 * A test fails if the page logs an error or a warning, throws, or contacts another host. Tests that break the page on
 * purpose clear `faults`.
 */
export const test = base.extend<{ faults: string[]; drawers: readonly Drawer[] }>({
  // Drawers start closed, as they do for a new reader. A test can open them with `test.use`.
  drawers: [[], { option: true }],
  page: async ({ page, drawers }, use) => {
    if (drawers.length > 0) await page.addInitScript(rememberDrawers, drawers);
    await use(page);
  },
  faults: [
    async ({ page, baseURL }, use) => {
      const faults: string[] = [];
      const host = new URL(baseURL ?? '').host;
      page.on('console', (message) => {
        // Most tests block the service worker, and Playwright logs a message when it does.
        if (/^Service Worker registration blocked/.test(message.text())) return;
        // On a busy machine a preloaded file may be used late.
        if (/was preloaded using link preload but not used/.test(message.text())) return;
        if (['error', 'warning'].includes(message.type())) faults.push(`console: ${message.text()}`);
      });
      page.on('pageerror', ({ message }) => {
        // Playwright's script for blocking service workers also runs in sandboxed frames, where it throws.
        if (!message.includes("'serviceWorker' property")) faults.push(`thrown: ${message}`);
      });
      page.on('request', (request) => {
        const url = new URL(request.url());
        if (url.protocol.startsWith('http') && url.host !== host) faults.push(`asked ${url.host}`);
      });
      await use(faults);
      expect(faults).toEqual([]);
    },
    { auto: true },
  ],
});

export { expect };

/** Runs in the page: as if the reader had left these drawers open on an earlier visit. */
function rememberDrawers(drawers: readonly Drawer[]): void {
  if (location.protocol !== 'about:' && window === top)
    localStorage['raftarium.settings'] ??= JSON.stringify({ version: 1, drawers });
}

/** Opens or closes a tool beside the stage. */
export async function toggleTool(page: Page, name: string): Promise<void> {
  const hasViews = await page.getByRole('button', { name: en.app.tools.label }).isVisible();
  await (hasViews
    ? chooseFromMenu(page, en.app.tools.label, name)
    : chooseFromMenu(page, en.app.header.menu, en.app.tools.label, name));
}

/** Opens a menu and chooses an item from it or from its submenus. */
export async function chooseFromMenu(page: Page, menu: string | RegExp, ...path: (string | RegExp)[]): Promise<void> {
  await page.getByRole('button', { name: menu, exact: true }).click();
  const items = page.getByRole('menu').locator('[role^="menuitem"]:not(.menu__back)');
  for (const name of path) await items.filter({ has: page.getByText(name, { exact: true }) }).click();
}

/** Clicks a server, and presses a button of its card or an item of its menu. */
export async function actOnServer(page: Page, id: number, action: string): Promise<void> {
  await serverLocator(page, id).click();
  const name = { name: action, exact: true };
  await page.locator('.selection-card').getByRole('button', name).or(page.getByRole('menuitem', name)).click();
}

/** Opens the sandbox's form for a write or a read, unless it's open. */
export async function openSendForm(page: Page): Promise<Locator> {
  const toggle = page.locator('.few').getByRole('button', { name: en.commands.compose.label });
  if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
  return page.locator('.composer');
}

/** A run whose client writes about every `interval` milliseconds, or never if that's 0. */
export function quietRun(seed = 3, servers = 5, interval = 0): Run {
  const config = defaultRunConfig(servers);
  return createRaftRun(seed, { ...config, clients: { ...config.clients, interval: interval * MILLISECOND } });
}

/** The run with writes x←1, x←2, … at these milliseconds. */
export function withWrites(run: Run, ...milliseconds: number[]): Run {
  const actions = milliseconds.map((at, i) => {
    const operation = { type: 'put', key: 'x', value: String(i + 1) } as const;
    return { at: at * MILLISECOND, action: { type: 'clientRequest', client: 1, operation, to: null } as const };
  });
  return { ...run, actions };
}

/** The URL hash that opens a run, paused at the given time. */
export function linkTo(run: Run, milliseconds: number): string {
  return `#run=${encodeRun(run)}&t=${milliseconds}`;
}

/** Loads the page afresh at a URL hash, and waits for the cluster. The default is the sandbox. */
export async function openPage(page: Page, hash = '#play'): Promise<void> {
  if (page.url() !== 'about:blank') await page.goto('about:blank');
  await page.goto(`./${hash}`);
  await expect(page.locator('[data-server="1"]')).toBeVisible();
  await page.evaluate('document.fonts.ready');
}

/** Navigates within the open page, or opens it. */
export async function goTo(page: Page, hash: string): Promise<void> {
  if (page.url() === 'about:blank') await page.goto(`./${hash}`);
  else
    await page.evaluate((to) => {
      location.hash = to;
    }, hash);
}

/** Opens a run paused at the given time, and waits for the simulation to reach it. */
export async function openAt(page: Page, run: Run, milliseconds: number): Promise<void> {
  await openPage(page, linkTo(run, milliseconds));
  await expect.poll(() => displayedTime(page)).toBe(milliseconds);
}

/** Stores these settings before the page starts. */
export async function presetSettings(page: Page, settings: Record<string, unknown>): Promise<void> {
  await page.addInitScript((kept) => {
    if (location.protocol === 'about:') return;
    const { drawers } = JSON.parse(localStorage.getItem('raftarium.settings') ?? '{}');
    localStorage.setItem('raftarium.settings', JSON.stringify({ version: 1, drawers, ...kept }));
  }, settings);
}

/** A server in the picture. */
export function serverLocator(page: Page, id: number): Locator {
  return page.getByRole('button', { name: new RegExp(`^S${id}, `) });
}

/** Servers in a state, such as `leader`. */
export function serversInState(page: Page, state: ServerState): Locator {
  return page.getByRole('button', { name: startingWith(`${describeServer(ANY, state)},`) });
}

export async function serverIdOf(found: Locator): Promise<number> {
  return Number(/^S(\d)/.exec((await found.getAttribute('aria-label')) ?? '')?.[1]);
}

/** The term shown for a server. */
export async function termOf(found: Locator): Promise<number> {
  return Number(
    matching(en.stage.describe(1, '', ANY, []).replace('S1', '')).exec(
      (await found.getAttribute('aria-label')) ?? '',
    )?.[1],
  );
}

/** The virtual time shown, in whole milliseconds. On phones only the slider shows it. */
export async function displayedTime(page: Page): Promise<number> {
  return page.evaluate(() => {
    const text = document.querySelector('.time__now')?.textContent;
    const value = document.querySelector('[role="slider"]')?.getAttribute('aria-valuenow');
    return Number((text ?? value ?? '').replaceAll(/[^\d]/g, ''));
  });
}

/** The virtual time in the URL, in milliseconds. */
export function timeInAddress(page: Page): number {
  return Number(/&t=([\d.]+)/.exec(page.url())?.[1] ?? Number.NaN);
}

/** The cluster's description updates after the picture does. */
const waitForDescription = (page: Page) => expect(page.locator('[data-stale=true]')).toHaveCount(0);

/** The latest entries of a server's log, as a screen reader reads them: "x←1, term 2, committed". */
export async function logOf(page: Page, id: number): Promise<string[]> {
  const row = page
    .getByRole('table', { name: en.decisionCard.spoken.logs.name })
    .getByRole('row')
    .filter({ has: page.getByRole('rowheader', { name: `S${id}` }) });
  await expect(row).toHaveCount(1);
  await waitForDescription(page);
  return (await row.getByRole('cell').allTextContents()).filter(Boolean);
}

/** The commands in the latest entries of a server's log. */
export async function entriesOf(page: Page, id: number): Promise<string[]> {
  return (await logOf(page, id)).map((entry) => entry.split(', ')[0]);
}

/** The cluster's description for screen readers, once it has caught up with the picture. */
export async function descriptionOf(page: Page): Promise<string | null> {
  const region = page.getByRole('region', { name: exactly(en.app.regions.describe, zh.app.regions.describe) });
  // The description loads after the first render.
  await expect(region).toHaveText(/\S/);
  await waitForDescription(page);
  return region.textContent();
}

/** Everything that identifies the state at the play head: the URL, and the description of the cluster and its logs. */
export async function pageState(page: Page): Promise<string> {
  const description = await descriptionOf(page);
  return `${page.url()}\n${description}`;
}

/** Steps through the key moments until the condition holds. */
export async function stepUntil(page: Page, condition: () => Promise<boolean>, moments = 40): Promise<void> {
  for (let i = 0; i < moments; i++) {
    if (await condition()) return;
    const before = page.url();
    await page.locator('#stage').press('Shift+ArrowRight');
    await expect.poll(() => page.url()).not.toBe(before);
    await waitForPaint(page);
  }
  throw new Error('The expected state never came.');
}

/** Waits two animation frames, until changes are drawn. */
export async function waitForPaint(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

/** Advances virtual time, one second per key press. */
export async function letSecondsPass(page: Page, seconds: number): Promise<void> {
  for (let i = 0; i < seconds; i++) {
    const before = page.url();
    await page.keyboard.press('l');
    await expect.poll(() => page.url()).not.toBe(before);
    // An action that's waiting for a leader is performed in the next frame, which has to come before the next second.
    await waitForPaint(page);
  }
}

/** Plays in real time, without slowing down for interesting events. */
export async function playAtRealSpeed(page: Page): Promise<void> {
  await chooseFromMenu(page, startingWith(en.app.transport.speed), '1×');
  await page.locator('#stage').focus();
}

/** Slows the page's main thread by this factor, so that the test can watch what happens. Pass 1 to stop. */
export async function throttleCpu(page: Page, rate: number): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate });
  if (rate === 1) await session.detach();
}

/** Runs a command by name from the command palette. */
export async function runPaletteCommand(page: Page, name: string): Promise<void> {
  await page.keyboard.press('Control+k');
  const search = page.getByRole('combobox', { name: en.search.field });
  await search.fill(name);
  await page.keyboard.press('Enter');
  // The palette stays open until its commands have loaded.
  await expect(search).toBeHidden();
}

/** Sets the system preference for reduced motion. */
export async function emulateReducedMotion(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
}

/** The clipboard's text, without the carriage returns that Windows adds. */
export const clipboardText = async (page: Page): Promise<string> =>
  (await page.evaluate(() => navigator.clipboard.readText())).replaceAll('\r\n', '\n');

/** Opens the inspector, which shows the selection or else the leader. */
export async function openInspector(page: Page): Promise<Locator> {
  await runPaletteCommand(page, en.commands.inspector.label);
  return page.getByRole('region', { name: en.app.regions.inspector });
}

/** The file that a click downloads, as text. */
export async function downloaded(page: Page, press: () => Promise<void>): Promise<{ name: string; text: string }> {
  const [download] = await Promise.all([page.waitForEvent('download'), press()]);
  return { name: download.suggestedFilename(), text: await textOf(download) };
}

export async function textOf(download: Download): Promise<string> {
  return readFileSync(await download.path(), 'utf8');
}

/** Opens the editor's Share dialog and says where the story is going. */
export async function shareTo(page: Page, where: keyof typeof en.share.destinations): Promise<void> {
  await page.getByRole('button', { name: en.editor.actions.share, exact: true }).click();
  await page.getByRole('radio', { name: en.share.destinations[where] }).check();
}
