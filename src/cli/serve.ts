/** `raftarium`: serves the built page on this computer and opens it. */

import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import open from 'open';
import { askLockHolder, isFileLocked, lockFile } from '../class-server/file-lock';
import type { HttpRequestHandler } from '../class-server/request-handler';
import { parseCliFlags, printHelpIfAsked, printUsageError, readIntegerFlag } from './arguments';
import { createMoveHandler } from './move-work';
import { DEFAULT_PORT, PACKAGE_ROOT } from './package-info';
import { createStaticFileHandler } from './static-files';

const HELP = `
Serves the page and opens it in your browser. Press Ctrl+C to stop.

  raftarium [--port ${DEFAULT_PORT}] [--host 127.0.0.1] [--no-open]

  --port N      the port to listen on (uses the next free port if another program has it)
  --host H      127.0.0.1 for this computer only, or 0.0.0.0 to allow other devices
  --no-open     do not open a browser
`;

export async function main(argv: string[]): Promise<number> {
  if (printHelpIfAsked(argv, HELP)) return 0;
  const read = parseCliFlags(argv, {
    port: { type: 'string' },
    host: { type: 'string' },
    'no-open': { type: 'boolean' },
  });
  if (!read.ok) return printUsageError('raftarium', read.error);
  const port = readIntegerFlag(read.value, 'port', 0, 65_535, DEFAULT_PORT);
  if (!port.ok) return printUsageError('raftarium', port.error);
  const host = typeof read.value.host === 'string' ? read.value.host : '127.0.0.1';
  const opensBrowser = read.value['no-open'] !== true;
  const site = siteUrl(host, port.value);
  if (read.value.port !== undefined || read.value.host !== undefined || !(await isFileLocked(lockOf(site))))
    return serveSite({ port: port.value, host, opensBrowser }, () => ({ hash: '' }));
  process.stdout.write(`Raftarium is at ${site}\nAnother command is already serving it.\n`);
  if (opensBrowser) openBrowser(site);
  return 0;
}

export const siteUrl = (host: string, port: number): string => `http://${browserHostName(host)}:${port}/`;

/**
 * The lock that a command holds while it serves a site. A browser saves work separately for each port, so our commands
 * find each other through this lock and share the port, instead of moving on to the next one.
 */
const lockOf = (site: string): string => join(homedir(), '.raftarium', encodeURIComponent(site));

interface ServeOptions {
  readonly port: number;
  readonly host: string;
  readonly opensBrowser: boolean;
  /** The error to report if the port is in use. If it's omitted, the next free port is used instead. */
  readonly ifPortInUse?: string;
  /** A class takes over the port from any other command, since it serves the same site, and never gives it up. */
  readonly isClass?: boolean;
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
 * Serves the page until the user ends it. Returns the exit code.
 *
 * @param siteAt is called once the port is known
 */
export async function serveSite(
  { port, host, opensBrowser, ifPortInUse, isClass }: ServeOptions,
  siteAt: (port: number) => ServeSiteHooks,
): Promise<number> {
  const server = createServer();
  if (isClass) await askLockHolder(lockOf(siteUrl(host, port)), true);
  try {
    await listen(server, port, host, ifPortInUse);
  } catch (error) {
    process.stderr.write(`raftarium: ${error instanceof Error ? error.message : String(error)}\n`);
    return 1;
  }
  const { port: found } = server.address() as AddressInfo;
  if (port !== 0 && found !== port)
    process.stderr.write(
      `Port ${port} is in use, so Raftarium is using port ${found}. Your browser saves your work separately for each port.\n`,
    );
  const { hash, handler, announcement, exitWarning } = siteAt(found);
  const sendFile = createStaticFileHandler(join(PACKAGE_ROOT, 'dist'));
  const isHome = browserHostName(host) === '127.0.0.1';
  const move = isHome ? createMoveHandler(found) : undefined;
  server.on('request', (request, response) => {
    const path = pathOf(request.url ?? '/');
    const isHandled = path !== null && (handler?.(path, request, response) || move?.(path, request, response));
    if (!isHandled) sendFile(request, response);
  });
  const site = siteUrl(host, found);
  const stop = () => server.close().closeAllConnections();
  const handOver = () => {
    process.stdout.write('"raftarium class" is now serving this site, so your open pages keep working.\n');
    stop();
  };
  interruption(exitWarning).then(stop);
  const ended = once(server, 'close');
  const lock = await lockFile(lockOf(site), isClass ? undefined : handOver);
  process.stdout.write(`${announcement ?? `Raftarium is at ${site}${hash}`}\nPress Ctrl+C to stop.\n`);
  if (opensBrowser) openBrowser(`${site}${isHome ? 'move' : ''}${hash}`);
  await ended;
  if ('release' in lock) lock.release();
  return 0;
}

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
export function browserHostName(host: string): string {
  if (host === '0.0.0.0' || host === '::') return '127.0.0.1';
  return host.includes(':') ? `[${host}]` : host;
}

/** Tries the next port while one is in use, unless `ifInUse` gives an error message to throw instead. */
async function listen(server: Server, port: number, host: string, ifInUse?: string): Promise<void> {
  try {
    server.listen(port, host);
    await once(server, 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE' || port >= 65_535) throw error;
    if (ifInUse !== undefined) throw new Error(ifInUse);
    await listen(server, port + 1, host);
  }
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
