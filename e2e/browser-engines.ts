/** Firefox and WebKit: Playwright's builds, or else those of the system, behind one small interface. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { delimiter, join } from 'node:path';
import { type Browser, expect, firefox, webkit } from '@playwright/test';
import { reportMissingTool } from '../src/testing/missing-tool.ts';

export interface BrowserTab {
  goto(url: string): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
  screenshot(): Promise<Buffer>;
  close(): Promise<void>;
}

const findOnPath = (command: string): string | undefined =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, command))
    .find((path) => existsSync(path));

async function tabOf(browser: Browser): Promise<BrowserTab> {
  const page = await browser.newPage({ storageState: undefined });
  return {
    goto: (url) => page.goto(url),
    evaluate: (code) => page.evaluate(code),
    screenshot: () => page.screenshot(),
    close: () => browser.close(),
  };
}

/** Launches without the Chromium options in playwright.config.ts. */
const PLAIN = { executablePath: undefined, args: [] };

/** Returns null if the browser isn't installed. */
export async function openFirefox(): Promise<BrowserTab | null> {
  if (existsSync(firefox.executablePath())) return tabOf(await firefox.launch(PLAIN));
  const driver = findOnPath('geckodriver');
  if (driver !== undefined) return openByWebDriver([driver], { 'moz:firefoxOptions': { args: ['-headless'] } });
  reportMissingTool('Firefox', 'run `npx playwright install firefox`');
  return null;
}

/** Returns null if the browser isn't installed. */
export async function openWebKit(): Promise<BrowserTab | null> {
  if (existsSync(webkit.executablePath())) return tabOf(await webkit.launch(PLAIN));
  const [driver, xvfb] = [findOnPath('WebKitWebDriver'), findOnPath('xvfb-run')];
  // WebKitGTK has no headless mode, so it needs Xvfb.
  if (driver !== undefined && xvfb !== undefined)
    return openByWebDriver([xvfb, '--auto-servernum', '--server-args=-screen 0 1280x1024x24', driver]);
  reportMissingTool('WebKit', 'run `npx playwright install webkit`');
  return null;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Playwright can't drive the system's Firefox or WebKitGTK. */
async function openByWebDriver([command, ...args]: readonly string[], alwaysMatch = {}): Promise<BrowserTab> {
  const port = await freePort();
  // In a process group of its own, so that the display and the browser end with it.
  const child = spawn(command, [...args, `--port=${port}`], { detached: true, stdio: 'ignore' });
  const stop = () => void process.kill(-(child.pid as number));
  const call = async (method: string, path: string, body?: object) => {
    const headers = { 'Content-Type': 'application/json' };
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      headers,
      body: body && JSON.stringify(body),
    });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebDriver: ${value.error}: ${value.message}`);
    return value;
  };
  try {
    await expect(() => call('GET', '/status')).toPass({ timeout: 30_000 });
    const session = `/session/${(await call('POST', '/session', { capabilities: { alwaysMatch } })).sessionId}`;
    await call('POST', `${session}/window/rect`, { width: 1280, height: 840 });
    return {
      goto: (url) => call('POST', `${session}/url`, { url }),
      evaluate: (code) => call('POST', `${session}/execute/sync`, { script: `return ${code}`, args: [] }),
      screenshot: async () => Buffer.from(await call('GET', `${session}/screenshot`), 'base64'),
      close: () => call('DELETE', session).finally(stop),
    };
  } catch (error) {
    stop();
    throw error;
  }
}
