import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from '@playwright/test';

/** A browser that has started successfully, and the flags it needed. */
type Browser = { path: string; args: string[] };

type BrowserSearch = { ok: true; browser: Browser } | { ok: false; reason: string };

/** What the search needs from the machine; tests pass a fake one. */
export type HostMachine = {
  variable: string | undefined; // The value of RAFTARIUM_CHROMIUM.
  bundled: string; // The path of Playwright's own Chromium.
  installed: () => string[]; // The installed copies of Chromium and Chrome, best first.
  isRoot: boolean;
  isDebian: boolean; // False for Ubuntu, whose package is only a stub for a snap.
  starts: (path: string, args: string[]) => Promise<boolean>; // Tries an actual launch.
  downloadBundled: () => boolean;
  installPackage: () => boolean;
  say: (line: string) => void;
};

/**
 * Chromium features that no test needs. The first two draw the address bar's suggestions and add a second to every new
 * window. The third keeps a spare process that each new context discards. Chromium only honors the last
 * `--disable-features` flag, so the rest repeats Playwright's list. Storage partitioning stays on because embeds must
 * work with it.
 */
const UNUSED_FEATURES = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'SpareRendererForSitePerProcess',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'BlockOriginHeaderModificationOnRedirect',
  'DestroyProfileOnBrowserClose',
  'DialMediaRouteProvider',
  'GlobalMediaControls',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'OptimizationHints',
  'PaintHolding',
  'Translate',
];

/** On a closed network, Chromium would otherwise log many refused connections at each start, and run slower. */
export const OFFLINE_CHROMIUM_FLAGS = [
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // Without a GPU, emulating one is slower than software rendering.
  '--disable-gpu',
  `--disable-features=${UNUSED_FEATURES.join()}`,
];

const INSTRUCTIONS = [
  'No Chromium could be started. Do one of these and run again:',
  '  set RAFTARIUM_CHROMIUM to the path of a Chromium or Chrome',
  '  npx playwright install --with-deps chromium',
  '  install the package "chromium" of your system',
].join('\n');

/** Root can't use Chromium's sandbox. Other users only disable it after a sandboxed launch has failed. */
async function tryStart(machine: HostMachine, path: string): Promise<Browser | undefined> {
  const unsandboxed = [...OFFLINE_CHROMIUM_FLAGS, '--no-sandbox'];
  if (machine.isRoot) return (await machine.starts(path, unsandboxed)) ? { path, args: unsandboxed } : undefined;
  if (await machine.starts(path, OFFLINE_CHROMIUM_FLAGS)) return { path, args: OFFLINE_CHROMIUM_FLAGS };
  if (!(await machine.starts(path, unsandboxed))) return undefined;
  machine.say(`browser: ${path} does not start with its sandbox, so it runs without`);
  return { path, args: unsandboxed };
}

async function firstThatStarts(machine: HostMachine, paths: string[]): Promise<Browser | undefined> {
  for (const path of paths) {
    const browser = await tryStart(machine, path);
    if (browser) return browser;
  }
  return undefined;
}

/**
 * Uses only RAFTARIUM_CHROMIUM if it's set. Otherwise, tries Playwright's own Chromium, an installed browser,
 * Playwright's download, and Debian's package (as root on Debian), in that order. If no browser starts, the result
 * explains why.
 */
export async function findBrowser(machine: HostMachine): Promise<BrowserSearch> {
  const found = (browser: Browser): BrowserSearch => ({ ok: true, browser });
  if (machine.variable) {
    const named = await tryStart(machine, machine.variable);
    return named
      ? found(named)
      : { ok: false, reason: `RAFTARIUM_CHROMIUM is ${machine.variable}, which does not start as a browser.` };
  }

  const bundled = await tryStart(machine, machine.bundled);
  if (bundled) return found(bundled);

  const installed = await firstThatStarts(machine, machine.installed());
  if (installed) return found(installed);

  if (machine.downloadBundled()) {
    const downloaded = await tryStart(machine, machine.bundled);
    if (downloaded) return found(downloaded);
  }

  if (machine.isDebian && machine.isRoot) {
    machine.say("browser: couldn't download a working Chromium, so installing Debian's chromium-headless-shell");
    if (machine.installPackage()) {
      const packaged = await firstThatStarts(machine, machine.installed());
      if (packaged) return found(packaged);
    }
  }
  return { ok: false, reason: INSTRUCTIONS };
}

/** The headless shell comes first because it draws no window, which makes the tests about 20% faster. */
const COMMANDS = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome-stable',
  'google-chrome',
  'chrome',
];
const APPLICATIONS = [
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
];

function installedBrowsers(): string[] {
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean);
  const onPath = COMMANDS.flatMap((command) => folders.map((folder) => join(folder, command)));
  return [...new Set([...onPath, ...APPLICATIONS])].filter((path) => existsSync(path));
}

async function startsHere(path: string, args: string[]): Promise<boolean> {
  if (!existsSync(path)) return false;
  try {
    const browser = await chromium.launch({ executablePath: path, args, timeout: 30_000 });
    const page = await browser.newPage();
    const answer = await page.evaluate('1 + 1');
    await browser.close();
    return answer === 2;
  } catch {
    return false;
  }
}

/** Runs an installer and discards its standard output. Returns whether it succeeded. */
function runQuietly(command: string, args: string[], errors: 'inherit' | 'ignore' = 'inherit'): boolean {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const result = spawnSync(command, args, { stdio: ['ignore', 'ignore', errors], env, timeout: 300_000 });
  return result.status === 0;
}

function isDebianHere(): boolean {
  try {
    return /^ID="?debian"?$/m.test(readFileSync('/etc/os-release', 'utf8'));
  } catch {
    return false;
  }
}

export function thisMachine(): HostMachine {
  return {
    variable: process.env.RAFTARIUM_CHROMIUM || undefined,
    bundled: chromium.executablePath(),
    installed: installedBrowsers,
    isRoot: process.getuid?.() === 0,
    isDebian: isDebianHere(),
    starts: startsHere,
    // Without a network, Playwright prints the same stack trace for each of its five attempts.
    downloadBundled: () =>
      runQuietly(process.execPath, ['node_modules/@playwright/test/cli.js', 'install', 'chromium'], 'ignore'),
    installPackage: () =>
      runQuietly('apt-get', ['update', '-qq']) &&
      runQuietly('apt-get', ['install', '-y', '-qq', 'chromium-headless-shell']),
    say: (line) => process.stderr.write(`${line}\n`),
  };
}
