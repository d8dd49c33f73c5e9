/** Chooses where `raftarium class` keeps its class, and which class it resumes. */
import { existsSync } from 'node:fs';
import { type ClassFile, newClassFile, readClassFile, recentClassPaths } from '../class-server/class-file';
import { type ClassEventLog, createMemoryClassLog, newClassSecrets } from '../class-server/event-log';
import { createFileClassLog } from '../class-server/file-event-log';
import { lockFile } from '../class-server/file-lock';
import { createRedisClassLog } from '../class-server/redis-event-log';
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
  if (typeof redis === 'string') return redisStorage(redis, isNew === true);
  const secrets = newClassSecrets(address === undefined ? 'local' : 'online');
  if (isRehearsal) return okResult(storageOf(createMemoryClassLog(secrets)));
  if (typeof room === 'string') {
    if (isNew && existsSync(room))
      return errorResult(`${room} already exists; choose a different file for a new class`);
    return fileStorage(newClassFile(secrets, room), []);
  }
  const recent = isNew ? [] : recentClassPaths().map(readClassFile);
  // With a port given, only the class that had that port is resumed, so that one computer can serve several classes.
  const resumed = recent.find((file) => file.ok && (port === undefined || file.value.port === Number(port)));
  const passed = recent.slice(0, resumed === undefined ? undefined : recent.indexOf(resumed));
  const notes = passed.map((file) =>
    file.ok ? `Another class is saved in ${file.value.path}. Use --room to resume it.` : `Not resumed: ${file.error}.`,
  );
  return fileStorage(newClassFile(secrets, resumed?.ok ? resumed.value.path : undefined), notes);
}

const storageOf = (log: ClassEventLog): ClassStorage => ({ open: () => ({ log, notes: [] }), close: log.close });

async function redisStorage(url: string, isNew: boolean): Promise<Result<ClassStorage>> {
  try {
    return okResult(storageOf(await createRedisClassLog(url, { isNew, warn })));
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
    return errorResult(
      `the class in ${path} is already running${where}\nTo start a second class, run: raftarium class --new`,
    );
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
      const kept = file === fresh ? begun : `Resuming the class in ${path}. Use --new to start a new one.`;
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
