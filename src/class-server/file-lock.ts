/**
 * Lets one process at a time use a file. The lock is a local socket named after the file, so the operating system frees
 * it however the process ends, and the holder can tell others where it's serving.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, realpathSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';

export interface FileLock {
  /**
   * Sets the description that other processes get when they try to take the lock. Any user of this computer can read
   * it.
   */
  describe(text: string): void;
  release(): void;
}

/** How long to wait for the lock's holder, which won't answer if it's suspended. */
const ANSWER_TIMEOUT_MS = 2000;

/** A path that's the same for all names of a file, even before it exists. */
const canonicalPath = (path: string): string =>
  existsSync(path) || dirname(path) === path
    ? realpathSync.native(path)
    : join(canonicalPath(dirname(path)), basename(path));

function socketOf(path: string): { readonly name: string; readonly isFile: boolean } {
  const digest = createHash('sha256').update(canonicalPath(resolve(path)));
  const name = `raftarium-${digest.digest('hex').slice(0, 24)}`;
  if (process.platform === 'win32') return { name: `\\\\.\\pipe\\${name}`, isFile: false };
  if (process.platform === 'linux') return { name: `\0${name}`, isFile: false };
  return { name: join(tmpdir(), name), isFile: true };
}

/** Takes the lock. If another process has it, returns that process's description instead, which may be empty. */
export async function lockFile(path: string): Promise<FileLock | { readonly holder: string }> {
  const { name, isFile } = socketOf(path);
  const holder = await askLockHolder(path);
  if (holder !== null) return { holder };
  if (isFile) rmSync(name, { force: true });
  let description = '';
  const server = createServer((socket) => socket.on('error', () => undefined).end(description));
  try {
    await once(server.listen(name).unref(), 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return { holder: '' };
    throw error;
  }
  return {
    describe: (text) => {
      description = text;
    },
    release: () => void server.close(),
  };
}

export const isFileLocked = async (path: string): Promise<boolean> => (await askLockHolder(path)) !== null;

/** Reads the holder's description. Resolves to null if no process has the lock. */
export const askLockHolder = (path: string): Promise<string | null> =>
  new Promise((done) => {
    let text = '';
    const socket = connect(socketOf(path).name)
      .setTimeout(ANSWER_TIMEOUT_MS, () => socket.destroy())
      .on('data', (part) => {
        text += part;
      })
      .on('close', (hasFailed) => done(hasFailed ? null : text))
      .on('error', () => undefined);
  });
