/** Log lookups for the pictures. */
import {
  type Configuration,
  type Entry,
  entryAt,
  type Log,
  type LogIndex,
  type ServerId,
} from '../../engine/cluster-model';
import type { ServerView, StoredStateView } from '../../engine/trace/frame-types';

/** The entry at an index; null if the log does not have it. In some protocols, a log can have gaps. */
export function entryAtIndex(log: Log, index: LogIndex): Entry | null {
  const entry = entryAt(log, index);
  return entry?.index === index ? entry : null;
}

/**
 * An entry's status on a server. It comes from `stored` if the protocol sets that, and otherwise from the term and
 * commitIndex.
 */
export function entryStorageStatus(
  { stored, commitIndex }: Pick<ServerView, 'stored' | 'commitIndex'>,
  entry: Entry,
): StoredStateView {
  return stored?.get(entry) ?? { note: String(entry.term), look: entry.index <= commitIndex ? 'sure' : 'open' };
}

/**
 * The indexes that a server knows to be committed. In Raft that is one range, which may be empty. Other protocols learn
 * of their entries one by one, and can leave gaps.
 */
export function knownCommitRanges(server: ServerView, first: LogIndex): { from: LogIndex; to: LogIndex }[] {
  if (server.stored === null) return [{ from: first, to: server.commitIndex }];
  const ranges: { from: LogIndex; to: LogIndex }[] = [];
  for (let entry = server.log; entry.previous !== null; entry = entry.previous) {
    if (entryStorageStatus(server, entry).look === 'open') continue;
    if (ranges[0]?.from === entry.index + 1) ranges[0].from = entry.index;
    else ranges.unshift({ from: entry.index, to: entry.index });
  }
  return ranges;
}

/** How many entries back to look for the previous configuration. */
const MAX_LOOKBACK_ENTRIES = 4000;

/**
 * The configuration in effect before an entry, which defaults to the initial voters. Null if it's too far back to find.
 */
export function configurationBefore(entry: Entry, firstVoters: readonly ServerId[]): Configuration | null {
  let one = entry.previous;
  for (let i = 0; i < MAX_LOOKBACK_ENTRIES; i++) {
    if (one === null || one.index === 0) return { voters: firstVoters, next: null };
    if (one.command.type === 'configuration') return one.command.configuration;
    one = one.previous;
  }
  return null;
}

/**
 * The last index up to which two logs are equal. By the Log Matching property, equal terms at an index mean equal logs
 * up to it.
 */
export function lastMatchingIndex(one: Log, other: Log): LogIndex {
  let low = 0;
  let high = Math.min(one.index, other.index);
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (entryAtIndex(one, middle)?.term === entryAtIndex(other, middle)?.term) low = middle;
    else high = middle - 1;
  }
  return low;
}
