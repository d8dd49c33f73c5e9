/** Stores a class's log in a file. The process keeps a copy in memory, and writes whatever the file is missing. */
import { appendFileSync, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { CLASS_FILE_FORMAT, type ClassFile } from './class-file';
import type { ClassRoomEvent } from './class-room';
import type { ClassEventListener, ClassEventLog, StorageTroubleListener } from './event-log';

/** How often the file is checked, and a failed write is tried again. */
const CHECK_INTERVAL_MS = 2000;

/** While the file can't be written, the class continues in memory. The caller must hold the file's lock. */
export function createFileClassLog(
  { path, code, key, bytes, events }: ClassFile,
  port: number,
  warn: (text: string) => void,
): ClassEventLog {
  let listener: ClassEventListener = () => false;
  let onTrouble: StorageTroubleListener = () => undefined;
  const parts = [bytes];
  let length = bytes.length;
  let written = bytes.length;
  let isDurable = true;

  const flush = () => {
    const wasDurable = isDurable;
    try {
      const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
      const isShort = size < written;
      // If the file shrank, or a failed write may have left partial data, continue from the file's actual size.
      const from = isShort || !wasDurable ? size : written;
      if (from < length) {
        const last = parts[parts.length - 1];
        mkdirSync(dirname(path), { recursive: true });
        // Only the owner may read the file, because it contains the instructor's key.
        appendFileSync(path, from === length - last.length ? last : Buffer.concat(parts).subarray(from), {
          mode: 0o600,
        });
      }
      [written, isDurable] = [length, true];
      if (!wasDurable) warn(`${path} can be written again, and has all answers.`);
      else if (isShort) warn(`${path} was deleted or cut. It is whole again.`);
    } catch (error) {
      isDurable = false;
      const { code: cause } = error as NodeJS.ErrnoException;
      if (wasDurable) warn(`Cannot write ${path} (${cause}): save the answers before you end the class.`);
    }
    if (isDurable !== wasDurable) onTrouble(isDurable ? null : 'notWritten');
  };
  const write = (text: string) => {
    const part = Buffer.from(`${text}\n`);
    parts.push(part);
    length += part.length;
    if (isDurable) flush();
  };
  const append = async (event: ClassRoomEvent) => {
    write(JSON.stringify(event));
    return listener(event);
  };

  const isResumed = bytes.length > 0;
  // The line break ends a last line that a crash may have cut off.
  write(`${isResumed ? '\n' : ''}${JSON.stringify({ format: CLASS_FILE_FORMAT, code, key, port })}`);
  const timer = setInterval(flush, CHECK_INTERVAL_MS).unref();
  return {
    code,
    key,
    follow: (onEvent, troubleListener) => {
      [listener, onTrouble] = [onEvent, troubleListener];
      if (!isDurable) onTrouble('notWritten');
      for (const event of events) onEvent(event);
      if (isResumed) append({ type: 'restart' });
    },
    append,
    isDurable: () => isDurable,
    close: () => {
      clearInterval(timer);
      // This line tells a clean stop from a crash.
      append({ type: 'sitting', change: 'stop' });
      flush();
    },
  };
}
