/** Converts a server's stored state to a log for display. Cached, because instants of a run share most of it. */
import { appendToLog, EMPTY_LOG, type Entry, type Log } from '../cluster-model';
import { truncatedEntriesOf } from '../trace/explain/detect-server-changes';
import type { ProtocolServerView, StoredStateView } from '../trace/frame-types';

/** A field of the table that shows what the servers have stored. */
export interface DisplayLogCell extends StoredStateView {
  /** Transaction, slot or place in the history. */
  readonly column: number;
  readonly text: string;
  /** The epoch or view in which the entry was placed, if the protocol has them. A later one may replace the entry. */
  readonly epoch?: number;
}

const cells = new WeakMap<Entry, DisplayLogCell>();

/** The log with this cell, in place of what was in its column. */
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
 * Makes logs of a protocol's linked list.
 *
 * @param cellOf null for an element that is not shown
 * @returns a function of the last element; `isOpen` tells which of the last ones may still change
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

/** What a view shows of a log. */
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
