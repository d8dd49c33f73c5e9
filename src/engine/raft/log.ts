/**
 * The replicated log (§5.3), as an immutable value.
 *
 * A log is represented by its last entry, and every entry points to the one before it. Appending creates one object,
 * keeping an old log costs nothing, and servers with equal logs share their entries. The Log Matching property says
 * that two entries with the same index and term have equal logs before them; in memory they are one object, so the
 * invariants compare whole logs in constant time.
 *
 * `jump` makes any entry reachable in O(log n) steps (Myers's skew-binary list).
 */
import type { Command } from './command';

/** Position in the log. The first entry has index 1; 0 means "before the first entry". */
export type LogIndex = number;

/** Logical clock (§5.1). Starts at 0 and only increases. */
export type Term = number;

export interface Entry {
  readonly index: LogIndex;
  /** Term in which a leader created the entry. Terms never decrease along a log. */
  readonly term: Term;
  readonly command: Command;
  /** The entry before this one; null only for the root of a log. */
  readonly previous: Entry | null;
  /** An earlier entry, at a geometrically growing distance; null only for the root. @internal */
  readonly jump: Entry | null;
}

/** The last entry of the log, or the root of an empty log. */
export type Log = Entry;

/** The empty log, shared by all servers. Its root has index 0 and term 0. */
export const EMPTY_LOG: Log = { index: 0, term: 0, command: { type: 'noop' }, previous: null, jump: null };

export function appendToLog(log: Log, term: Term, command: Command): Log {
  return { index: log.index + 1, term, command, previous: log, jump: jumpFrom(log) };
}

/**
 * The log with a copy of `entry` appended. Reuses `entry` if it already follows this log, so that equal logs remain one
 * object. Requires `entry.index === log.index + 1`.
 */
export function appendEntry(log: Log, entry: Entry): Log {
  return entry.previous === log ? entry : appendToLog(log, entry.term, entry.command);
}

/** The entry at `index`; the root at the root's index; null if the log does not hold that index. */
export function entryAt(log: Log, index: LogIndex): Entry | null {
  if (index > log.index) return null;
  let entry: Entry | null = log;
  while (entry !== null && entry.index > index) {
    entry = entry.jump !== null && entry.jump.index >= index ? entry.jump : entry.previous;
  }
  return entry;
}

/** The term of the entry at `index`; 0 at index 0; -1 if the log does not hold that index. */
export function termAt(log: Log, index: LogIndex): Term {
  return entryAt(log, index)?.term ?? -1;
}

/** The log without the entries from `index` on. */
export function truncateFrom(log: Log, index: LogIndex): Log {
  let entry: Log = log;
  while (entry.index >= index && entry.previous !== null) {
    entry = entry.jump !== null && entry.jump.index >= index ? entry.jump : entry.previous;
  }
  return entry;
}

/** The entries with indexes in [from, to], in order, as far as the log holds them. */
export function entriesBetween(log: Log, from: LogIndex, to: LogIndex): Entry[] {
  const last = to < log.index ? entryAt(log, to) : log;
  // The negated comparison also catches a NaN from a malformed message.
  if (last === null || !(last.index >= from)) return [];
  const entries: Entry[] = new Array(Math.floor(last.index - from) + 1);
  let entry: Entry | null = last;
  for (let i = entries.length - 1; i >= 0; i--) {
    if (entry === null || entry.previous === null) return entries.slice(i + 1);
    entries[i] = entry;
    entry = entry.previous;
  }
  return entries;
}

/**
 * Whether a log that ends with (lastTerm, lastIndex) is at least as up to date as `log` (§5.4.1): the later last term
 * wins; with equal last terms, the longer log.
 */
export function isUpToDate(lastTerm: Term, lastIndex: LogIndex, log: Pick<Log, 'term' | 'index'>): boolean {
  return lastTerm > log.term || (lastTerm === log.term && lastIndex >= log.index);
}

function jumpFrom(log: Log): Entry {
  const first = log.jump;
  if (first === null) return log;
  const second = first.jump;
  if (second === null) return log;
  return log.index - first.index === first.index - second.index ? second : log;
}
