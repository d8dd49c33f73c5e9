import type { Entry } from '../cluster-model';

/** How many log entries are searched for a running operation. */
const LOOK_BACK = 64;

/** The index of the operation if it's near the end of the log, or 0 if it isn't. */
export function logIndexOfOperation(log: Entry, client: number, serial: number): number {
  let entry: Entry | null = log;
  for (let i = 0; i < LOOK_BACK && entry !== null; i++, entry = entry.previous) {
    const { command } = entry;
    if (command.type === 'client' && command.client === client && command.serial === serial) return entry.index;
  }
  return 0;
}
