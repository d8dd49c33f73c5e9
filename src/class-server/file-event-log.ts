/** The log of a class in a file: a header, then one event a line. */
import { appendFileSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { errorResult, isRecord, okResult, type Result } from '../engine/utils';
import type { ClassRoomEvent } from '../player/sync/class-room';
import { CLASS_IDLE_EXPIRY_SECONDS, type ClassEventListener, type ClassEventLog, type ClassSecrets } from './event-log';
import { fileErrorMessage } from './file-errors';

const FORMAT = 'raftarium-class/1';

export interface ClassLogFile extends ClassSecrets {
  readonly path: string;
  /** Part of the address that the phones have. */
  readonly port: number;
  /** Null if the file does not exist yet. */
  readonly events: readonly ClassRoomEvent[] | null;
}

const classFolder = (): string => join(homedir(), '.raftarium', 'classes');

export const newClassLogPath = (code: string): string =>
  join(classFolder(), `${new Date().toISOString().slice(0, 10)}-${code}.jsonl`);

export function readClassLogFile(path: string): Result<ClassLogFile> {
  let lines: unknown[];
  try {
    lines = readFileSync(path, 'utf8').split('\n').map(parseLine);
  } catch (error) {
    return errorResult(fileErrorMessage(error, path));
  }
  const [header, ...rest] = lines;
  const { format, code, key, port } = isRecord(header) ? header : ({} as Record<string, unknown>);
  if (format !== FORMAT || typeof code !== 'string' || typeof key !== 'string' || typeof port !== 'number')
    return errorResult(`${path} is not a class in the format ${FORMAT}`);
  return okResult({ path, code, key, port, events: rest.filter(isRecord) as ClassRoomEvent[] });
}

/** Null for a line that a crash has cut off. Its event was never confirmed. */
function parseLine(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return null;
  }
}

/** The classes of this user that are not over, the latest first. */
export function recentClassLogFiles(folder = classFolder()): ClassLogFile[] {
  try {
    return readdirSync(folder)
      .map((name) => ({ path: join(folder, name), age: Date.now() - statSync(join(folder, name)).mtimeMs }))
      .filter(({ age }) => age < CLASS_IDLE_EXPIRY_SECONDS * 1000)
      .sort((a, b) => a.age - b.age)
      .map(({ path }) => readClassLogFile(path))
      .flatMap((file) => (file.ok ? [file.value] : []));
  } catch {
    return [];
  }
}

/** If the file cannot be written, the class goes on in memory, and `warn` is called once. */
export function createFileClassLog(
  { path, code, key, port, events }: ClassLogFile,
  warn: (text: string) => void,
): ClassEventLog {
  let listener: ClassEventListener = () => false;
  let isDurable = true;
  const write = (text: string) => {
    if (!isDurable) return;
    try {
      mkdirSync(dirname(path), { recursive: true });
      // The file has the lecturer's key.
      appendFileSync(path, `${text}\n`, { mode: 0o600 });
    } catch (error) {
      isDurable = false;
      warn(
        `Cannot write ${path} (${(error as NodeJS.ErrnoException).code}): save the answers before you end the class.`,
      );
    }
  };
  const append = async (event: ClassRoomEvent) => {
    write(JSON.stringify(event));
    return listener(event);
  };
  // When resuming, an empty line terminates a last line that a crash may have cut off.
  write(events === null ? JSON.stringify({ format: FORMAT, code, key, port }) : '');
  return {
    code,
    key,
    follow: (onEvent) => {
      listener = onEvent;
      if (events === null) return;
      for (const event of events) onEvent(event);
      append({ type: 'restart' });
    },
    append,
    isDurable: () => isDurable,
    close: () => undefined,
  };
}
