/** Chooses where `raftarium class` keeps its class, and which class it resumes. */
import { existsSync } from 'node:fs';
import { type ClassFile, newClassFile, readClassFile, recentClassPaths } from '../class-server/class-file';
import { type ClassEventLog, createMemoryClassLog, newClassSecrets } from '../class-server/event-log';
import { createFileClassLog } from '../class-server/file-event-log';
import { isFileLocked, lockFile } from '../class-server/file-lock';
import { createRedisClassLog, redisClientWarning } from '../class-server/redis-event-log';
import { errorResult, okResult, type Result } from '../engine/utils';
import type { CliFlags } from './arguments';

export interface ClassStorage {
  /** The port of the class that is resumed. */
  readonly port?: number;
  /** @param base the site's URL, which is shown to a second command that tries to use the same class */
  open(port: number, base: string): { readonly log: ClassEventLog; readonly notes: readonly string[] };
  close(): void;
}

const warn = (text: string) => void process.stderr.write(`${text}\n`);

export async function chooseClassStorage(flags: CliFlags, isRehearsal: boolean): Promise<Result<ClassStorage>> {
  const { redis, room, address, port, new: isNew } = flags;
  if (room !== undefined && (redis !== undefined || isRehearsal))
    return errorResult(`--room cannot be used with ${isRehearsal ? '--rehearse' : '--redis'}`);
  if (typeof redis === 'string') return redisStorage(redis, isNew === true, isRehearsal);
  const secrets = newClassSecrets(address === undefined ? 'local' : 'online');
  if (isRehearsal)
    return okResult(storageOf(createMemoryClassLog(secrets), ['This is a rehearsal, so nothing is saved.']));
  if (typeof room === 'string') {
    if (isNew && existsSync(room))
      return errorResult(`${room} already exists; choose a different file for a new class`);
    return fileStorage(newClassFile(secrets, room), []);
  }
  const { path, notes } = await chooseRecentClass(
    isNew ? [] : recentClassPaths(),
    port === undefined ? undefined : Number(port),
  );
  return fileStorage(newClassFile(secrets, path), notes);
}

/**
 * Chooses the latest class that isn't running, and names the others that could be resumed. If there's none, it chooses
 * one that's running, so that the user is told about it.
 *
 * @param port if given, only a class that had this port is chosen, so that one computer can serve several classes
 */
async function chooseRecentClass(paths: readonly string[], port: number | undefined) {
  const read = paths.map(readClassFile);
  const files = read.flatMap((file) => (file.ok ? [file.value] : []));
  const locked = await Promise.all(files.map(({ path }) => isFileLocked(path)));
  const running = files.filter((_, i) => locked[i]);
  // A class has been replaced if a later one, or one that's running, has its port.
  const stopped = files.filter(
    (file, i) => ![...running, ...files.slice(0, i)].some((other) => other.port === file.port),
  );
  const chosen = [...stopped, ...running].find((file) => port === undefined || file.port === port);
  const notes = [
    ...stopped
      .filter((file) => file !== chosen)
      .map(({ path }) => `Another class is saved in ${path}. Use --room to resume it.`),
    ...read.flatMap((file) => (file.ok ? [] : [`Not resumed: ${file.error}.`])),
  ];
  return { path: chosen?.path, notes };
}

const storageOf = (log: ClassEventLog, notes: readonly string[]): ClassStorage => ({
  open: () => ({ log, notes }),
  close: log.close,
});

async function redisStorage(url: string, isNew: boolean, isRehearsal: boolean): Promise<Result<ClassStorage>> {
  try {
    const warning = redisClientWarning();
    const log = await createRedisClassLog(url, { isNew, isRehearsal, warn });
    const what = isRehearsal ? 'rehearsal' : 'class';
    const notes = [
      log.hasJoined
        ? `Joining the ${what} that is already in Redis, with its answers. Use --new to replace it.`
        : `Starting a new ${what} in Redis.`,
      ...(isRehearsal
        ? ['A rehearsal is kept apart from the real class, and Redis deletes it soon after you stop.']
        : []),
      ...(warning === null ? [] : [warning]),
    ];
    return okResult(storageOf(log, notes));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'MODULE_NOT_FOUND') return errorResult('--redis requires an extra package: npm install @redis/client');
    const host = url.replace(/^.*@|^\w+:\/\//s, '').replace(/\?.*$/s, '');
    return errorResult(`cannot use Redis at ${host}: ${message || code}`);
  }
}

/** Resumes the class at the path of `fresh`, or starts `fresh` if there's none. */
async function fileStorage(fresh: ClassFile, notes: readonly string[]): Promise<Result<ClassStorage>> {
  const { path } = fresh;
  const lock = await lockFile(path);
  const read = existsSync(path) ? readClassFile(path) : okResult(fresh);
  if ('holder' in lock) {
    const hash = read.ok && read.value !== fresh ? `#class=${read.value.code}&key=${read.value.key}` : '';
    const where = lock.holder === '' ? '' : ` at ${lock.holder}${hash}`;
    const advice = [...notes, 'To start a second class, use --new and choose another port with --port.'];
    return errorResult([`the class in ${path} is already running${where}`, ...advice].join('\n'));
  }
  if (!read.ok) {
    lock.release();
    return read;
  }
  const file = read.value;
  let log: ClassEventLog | undefined;
  return okResult({
    port: file.port,
    open: (port, base) => {
      lock.describe(base);
      log = createFileClassLog(file, port, warn);
      const begun = log.isDurable() ? `The class is saved in ${path}.` : 'This class will not be saved.';
      const kept =
        file === fresh
          ? begun
          : `Resuming the class in ${path}. For another section, choose "Start a new class" on the instructor's page.`;
      const moved =
        (file.port ?? port) === port ? [] : [`It was on port ${file.port}, so students will need the new URL.`];
      return { log, notes: [...file.damage, kept, ...moved, ...notes] };
    },
    close: () => {
      log?.close();
      lock.release();
    },
  });
}
