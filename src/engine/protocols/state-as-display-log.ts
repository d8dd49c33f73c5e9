/** Converts a server's stored state to a log for display. It's cached, because successive states share most of it. */
import { appendToLog, EMPTY_LOG, type Entry, type Log } from '../cluster-model';
import { truncatedEntriesOf } from '../trace/explain/detect-server-changes';
import type { ProtocolServerView, StoredStateView } from '../trace/frame-types';

/** A cell in the table that shows what the servers have stored. */
export interface DisplayLogCell extends StoredStateView {
  /** The transaction number, slot, or position in the history. */
  readonly column: number;
  readonly text: string;
  /** The epoch or view in which the entry was placed, if the protocol has them. A later one may replace the entry. */
  readonly epoch?: number;
}

const cells = new WeakMap<Entry, DisplayLogCell>();

/** Puts a cell into the log, replacing whatever was in its column. */
export function withLogCell(log: Log, cell: DisplayLogCell): Log {
  const later: DisplayLogCell[] = [];
  let before = log;
  for (; before.previous !== null && before.index >= cell.column; before = before.previous) {
    const other = cells.get(before);
    if (other !== undefined && other.column > cell.column) later.push(other);
  }
  return later.reduceRight(add, add(before, cell));
}

function add(log: Log, cell: DisplayLogCell): Log {
  const { column: index, epoch = 0, text } = cell;
  const entry = { ...appendToLog(log, epoch, { type: 'opaque', text }), index };
  cells.set(entry, cell);
  return entry;
}

interface Linked<Element> {
  readonly previous: Element | null;
}

/**
 * Creates a function that converts a protocol's linked list to a log, given the list's last element. That function's
 * `isOpen` says which of the last elements may still change.
 *
 * @param cellOf returns null for an element that isn't shown
 */
export function createDisplayLogConverter<Element extends Linked<Element>>(
  cellOf: (element: Element) => DisplayLogCell | null,
) {
  const known = new WeakMap<Element, Log>();
  return (last: Element | null, isOpen = (_: Element) => false): Log => {
    const missing: Element[] = [];
    let element = last;
    while (element !== null && (isOpen(element) || !known.has(element))) {
      missing.push(element);
      element = element.previous;
    }
    return missing.reduceRight(
      (log, next) => {
        const cell = cellOf(next);
        if (isOpen(next)) return cell === null ? log : withLogCell(log, { ...cell, look: 'open' });
        const longer = cell === null ? log : withLogCell(log, cell);
        known.set(next, longer);
        return longer;
      },
      (element && known.get(element)) ?? EMPTY_LOG,
    );
  };
}

/** The entries that were cut from the end of a list, as `logOf` shows them. */
export function droppedEntries<Element extends Linked<Element>>(
  logOf: (last: Element | null) => Log,
  before: Element | null,
  after: Element | null,
): readonly Entry[] {
  if (before === null || before === after || before === after?.previous) return NO_ENTRIES;
  return truncatedEntriesOf({ before: { log: logOf(before) }, after: { log: logOf(after) } })?.lost ?? NO_ENTRIES;
}

const NO_ENTRIES: readonly Entry[] = [];

/** The fields of a server's view that come from its display log. */
export function displayLogView(log: Log): Pick<ProtocolServerView, 'log' | 'durable' | 'commitIndex' | 'stored'> {
  let decided = log;
  while (decided.previous !== null && cells.get(decided)?.look === 'open') decided = decided.previous;
  return {
    log,
    durable: { currentTerm: 0, votedFor: null, log, snapshot: null },
    commitIndex: decided.index,
    stored: cells,
  };
}
