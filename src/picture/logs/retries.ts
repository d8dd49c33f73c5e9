import type { Entry } from '../../engine/cluster-model';

/** How many entries back to look for the original of a retry. */
const MAX_DISTANCE = 1000;

const originals = new WeakMap<Entry, Entry | null>();

/** The earlier entry in the same log with the same client and serial number, or null if the entry isn't a retry. */
export function originalOf(entry: Entry): Entry | null {
  const { command } = entry;
  if (command.type !== 'client' || command.serial === 0) return null;
  let original = originals.get(entry);
  if (original !== undefined) return original;
  original = null;
  for (let one = entry.previous; one !== null && entry.index - one.index <= MAX_DISTANCE; one = one.previous) {
    const other = one.command;
    if (other.type === 'client' && other.client === command.client && other.serial === command.serial) original = one;
  }
  originals.set(entry, original);
  return original;
}
