/** `raftarium`: serves the built page on this computer and opens it. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import open from 'open';
import { askLockHolder, isFileLocked, lockFile } from '../class-server/file-lock';
import type { HttpRequestHandler } from '../class-server/request-handler';
import { defineCommand, parseCliFlags, readIntegerFlag } from './arguments';
import { DEFAULT_PORT, PACKAGE_ROOT } from './package-info';
import { createStaticFileHandler } from './static-files';

const HELP = `
Serves the page and opens it in your browser. Press Ctrl+C to stop.

  raftarium [--port ${DEFAULT_PORT}] [--host 127.0.0.1] [--no-open]

  --port N      the port to listen on (your browser saves work separately for each port)
  --host H      127.0.0.1 for this computer only, or 0.0.0.0 to allow other devices
  --no-open     do not open a browser
`;

export const main = defineCommand('raftarium', HELP, async (argv) => {
  const flags = parseCliFlags(argv, {
    port: { type: 'string' },
    host: { type: 'string' },
    'no-open': { type: 'boolean' },
  });
  const port = readIntegerFlag(flags, 'port', 0, 65_535, DEFAULT_PORT);
  const host = typeof flags.host === 'string' ? flags.host : '127.0.0.1';
  const opensBrowser = flags['no-open'] !== true;
  const site = siteUrl(host, port);
  if (flags.host !== undefined || !(await isFileLocked(lockOf(site))))
    return serveSite({ command: 'raftarium', port, host, opensBrowser }, () => ({ hash: '' }));
  process.stdout.write(`Raftarium is at ${site}\nAnother command is already serving it.\n`);
  if (opensBrowser) openBrowser(site);
  return 0;
});

export const siteUrl = (host: string, port: number): string => `http://${browserHostName(host)}:${port}/`;

/** The lock that a command holds while it serves a site, which tells our other commands who has the port. */
const lockOf = (site: string): string => join(homedir(), '.raftarium', encodeURIComponent(site));

interface ServeOptions {
  /** What another command calls this one when it finds the port in use. */
  readonly command: string;
  readonly port: number;
  readonly host: string;
  readonly opensBrowser: boolean;
}

/** What a subcommand adds to the static server. */
export interface ServeSiteHooks {
  /** The URL hash to open first. */
  readonly hash: string;
  readonly handler?: HttpRequestHandler;
  /** Printed instead of the URL. */
  readonly announcement?: string;
  /** A warning about what would be lost on exit, or null. It is printed once; the next Ctrl+C exits. */
  readonly exitWarning?: () => string | null;
}

/**
 * Serves the page until the user ends it. Returns the exit code. It never moves to another port, where the browser
 * wouldn't have the user's work and the phones wouldn't find their class.
 *
 * @param siteAt is called once the port is known
 */
export async function serveSite(
  { command, port, host, opensBrowser }: ServeOptions,
  siteAt: (port: number) => ServeSiteHooks,
): Promise<number> {
  const fail = (reason: string) => {
    process.stderr.write(`raftarium: ${reason}\n`);
    return 1;
  };
  // Ask before listening, because macOS and Windows let one server have 0.0.0.0 while another has 127.0.0.1.
  const holder = await askLockHolder(lockOf(siteUrl(host, port)));
  if (holder !== null) return fail(portInUse(port, holder || 'another raftarium command'));
  const server = createServer();
  try {
    await once(server.listen(port, host), 'listening');
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return fail(code === 'EADDRINUSE' ? portInUse(port, 'another program') : message);
  }
  const { port: found } = server.address() as AddressInfo;
  const { hash, handler, announcement, exitWarning } = siteAt(found);
  const sendFile = createStaticFileHandler(join(PACKAGE_ROOT, 'dist'));
  server.on('request', (request, response) => {
    const path = pathOf(request.url ?? '/');
    if (path === null || !handler?.(path, request, response)) sendFile(request, response);
  });
  const site = siteUrl(host, found);
  const ended = interruption(exitWarning);
  const lock = await lockFile(lockOf(site));
  if ('describe' in lock) lock.describe(`"${command}" (process ${process.pid})`);
  process.stdout.write(`${announcement ?? `Raftarium is at ${site}${hash}`}\nPress Ctrl+C to stop.\n`);
  if (opensBrowser) openBrowser(`${site}${hash}`);
  await ended;
  server.close().closeAllConnections();
  if ('release' in lock) lock.release();
  return 0;
}

const portInUse = (port: number, holder: string): string =>
  `port ${port} is in use by ${holder}. Stop it and try again.\n` +
  'You can also choose another port with --port, but your browser saves your work separately for each port.';

const interruption = (atStake: ServeSiteHooks['exitWarning']): Promise<unknown> =>
  new Promise((end) => {
    process.once('SIGTERM', end).once('SIGINT', () => {
      const warning = atStake?.() ?? null;
      if (warning === null) end(null);
      else {
        process.once('SIGINT', end);
        process.stdout.write(`\n${warning}\n`);
      }
    });
  });

/** Formats a host for a URL. Every command has to open the same name, because a browser saves work under it. */
function browserHostName(host: string): string {
  if (host === '0.0.0.0' || host === '::') return '127.0.0.1';
  return host.includes(':') ? `[${host}]` : host;
}

/** The decoded path of a request's URL, or null if it's malformed or could escape the folder. */
function pathOf(url: string): string | null {
  try {
    const path = decodeURIComponent(url.replace(/[?#].*$/s, '')).replace(/\/$/, '/index.html');
    return path.startsWith('/') && !/\\|\/\.\.(\/|$)/.test(path) ? path : null;
  } catch {
    return null;
  }
}

/** Opens the user's browser, unless the output isn't a terminal, there's no display, or this is an SSH session. */
function openBrowser(address: string): void {
  const { platform, env, stdout } = process;
  const hasScreen = platform === 'darwin' || platform === 'win32' || !!(env.DISPLAY ?? env.WAYLAND_DISPLAY);
  if (!stdout.isTTY || !hasScreen || env.SSH_CONNECTION !== undefined) return;
  // A failure is harmless, because the URL has already been printed.
  open(address).catch(() => undefined);
}
