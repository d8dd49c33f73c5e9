/** The layout of the log table, and the choice of columns for long logs. Lengths are CSS pixels. */

import type { Entry, Log, LogIndex } from '../../engine/cluster-model';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { estimateTextWidth, leaderWhoseIndexesAreShown } from '../primitives/geometry';
import { lastMatchingIndex, lastUpTo } from './log-lookup';

/** `gap` stands for the entries from `from` to `to`, which have no columns. */
export type LogColumn =
  | { readonly type: 'entry'; readonly index: LogIndex }
  | { readonly type: 'gap'; readonly from: LogIndex; readonly to: LogIndex };

export interface LogTableLayout {
  /** Whether cells have room for commands. If not, Raft's cells show only their terms. */
  readonly hasCommands: boolean;
  readonly font: number;
  /** The width of the extra column between the server names and the entries, or 0 if there's none. */
  readonly aside: number;
  /** The left edge of the first column, and the distance between columns. */
  readonly left: number;
  readonly pitch: number;
  readonly cellWidth: number;
  readonly cellHeight: number;
  readonly rowPitch: number;
  /** How many columns fit. */
  readonly room: number;
}

export const CELL_GAP = 4;
/** The distance between columns when cells show commands, and when they show only terms. */
const PITCH = { commands: { least: 46, usual: 58 }, terms: { least: 20, usual: 40 } };
/** The extra width for entry numbers such as 1.1. */
const LONG_NUMBER_PX = 10;
/** Commands are shown only if at least this many columns fit. */
const MIN_COLUMNS = 6;
/** The space above the first row, for the column numbers. */
const HEADER_HEIGHT_PX = 22;
/** The space that a row needs before its first cell, in addition to the server's name. */
const BADGE_ROOM_PX = 34;

interface LogTableNeeds {
  readonly width: number;
  /** The height available for the rows and the column numbers. */
  readonly height: number;
  readonly servers: number;
  /** Whether entries have long numbers, such as 1.1. */
  readonly hasLongNumbers?: boolean;
  /** The heading of an extra column that shows what each server has promised, as in Paxos. */
  readonly promiseHeading?: string;
  readonly nameWidth?: number;
  /** The width that the longest command needs. Cells widen up to this, as long as the `used` columns still fit. */
  readonly widest?: number;
  readonly used?: number;
}

export function logTableLayout(needs: LogTableNeeds): LogTableLayout {
  const { width, height, servers, promiseHeading = '', nameWidth = 0, widest = 0, used = 0 } = needs;
  const rowPitch = clamp(Math.floor((height - HEADER_HEIGHT_PX - 4) / servers), 20, 44);
  const cellHeight = Math.round(rowPitch * 0.74);
  const aside = promiseHeading === '' ? 0 : Math.ceil(estimateTextWidth(promiseHeading, 12)) + 12;
  const left = Math.max(52, Math.min(width / 3, BADGE_ROOM_PX + nameWidth)) + aside;
  const space = width - left - 2 + CELL_GAP;
  // The extra column (`aside`) counts toward the minimum. Otherwise, phones would have to drop the commands to fit it.
  const fewest = MIN_COLUMNS - Math.ceil(aside / PITCH.commands.least);
  const hasCommands = space / fewest >= PITCH.commands.least;
  const { least, usual } = hasCommands ? PITCH.commands : PITCH.terms;
  const more = needs.hasLongNumbers ? LONG_NUMBER_PX : 0;
  const columnsOf = (pitch: number) => Math.floor(space / pitch);
  // Long commands get wider cells, as long as the columns in use still fit.
  const usualRoom = Math.max(columnsOf(usual + more), hasCommands ? fewest : 0);
  const wanted = hasCommands ? Math.max(columnsOf(widest + CELL_GAP), used) : usualRoom;
  const room = Math.max(3, Math.min(wanted, usualRoom, columnsOf(hasCommands ? least : least + more)));
  const pitch = Math.floor((2 * space) / room) / 2;
  const font = cellHeight >= 22 ? 13 : 12;
  return { hasCommands, font, aside, left, pitch, cellWidth: pitch - CELL_GAP, cellHeight, rowPitch, room };
}

interface LogExtent {
  /** The last index of the longest log. */
  readonly last: LogIndex;
  /** How many columns fit, at least 3. */
  readonly room: number;
  /** The first index to show, or null to follow the end of the logs. */
  readonly start: LogIndex | null;
  /** An index to keep visible while following the end, even if another log is much longer; 0 for none. */
  readonly keep: LogIndex;
  /** The first index that can have a column, which is 1 by default. See `firstShownIndex`. */
  readonly floor?: LogIndex;
  /**
   * Entries that differ from the leader's log, or from the longest log if there's no leader. They're shown separately
   * if they would be out of view. Null for none.
   */
  readonly focus: { readonly from: LogIndex; readonly to: LogIndex } | null;
}

/**
 * Chooses at most `room` columns of entries and gaps. Together they cover every index once, from `floor` to at least
 * the empty slot after the longest log.
 */
export function logColumns({ last, room, start, keep, focus, floor = 1 }: LogExtent): LogColumn[] {
  if (last + 2 - floor <= room) return entries(floor, floor + room - 1);
  const first = maxLogScrollIndex(last, room);
  if (start !== null && start < first) return scrolledColumns(Math.max(floor, start), last + 1, room, floor);
  if (keep > 0 && keep < first) return scrolledColumns(Math.max(floor, keep), last + 1, room, floor);
  if (focus === null || focus.to >= first || focus.to < floor || room < 7)
    return scrolledColumns(first, last + 1, room, floor);
  return split(focus, last + 1, room, floor);
}

/** The index to keep visible: the leader's commitIndex, or a later one if the end of its log would be cut off. */
export function logIndexToKeepVisible(servers: readonly ServerView[], room: number): LogIndex {
  const leader = leaderWhoseIndexesAreShown(servers, null);
  if (leader === null) return 0;
  return Math.max(1, leader.commitIndex, leader.log.index + 4 - room);
}

/** The largest first index that still fills the table. */
export function maxLogScrollIndex(last: LogIndex, room: number): LogIndex {
  return Math.max(1, last + 1 - room + 2);
}

function scrolledColumns(start: LogIndex, end: LogIndex, room: number, floor: LogIndex): LogColumn[] {
  const head = start > floor ? [gap(floor, start - 1)] : [];
  const rest = end - start + 1;
  if (rest <= room - head.length) return [...head, ...entries(start, end)];
  const stop = start + room - head.length - 2;
  return [...head, ...entries(start, stop), gap(stop + 1, end)];
}

/** Columns in two parts: the place where a log differs, and the end of the logs. */
function split(focus: { from: LogIndex; to: LogIndex }, end: LogIndex, room: number, floor: LogIndex): LogColumn[] {
  const from = Math.max(floor, focus.from - 1);
  const head = from > floor ? [gap(floor, from - 1)] : [];
  const most = Math.floor((room - head.length - 1) / 2);
  const to = Math.min(focus.to, from + most - 1);
  const left = room - head.length - (to - from + 1) - 1;
  const first = end - left + 1;
  // Without hidden entries between the two parts, there is no gap.
  if (first <= to + 1) return [...head, ...entries(from, end)].slice(0, room);
  return [...head, ...entries(from, to), gap(to + 1, first - 1), ...entries(first, end)];
}

function entries(from: LogIndex, to: LogIndex): LogColumn[] {
  return Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => ({ type: 'entry', index: from + i }));
}

function gap(from: LogIndex, to: LogIndex): LogColumn {
  return { type: 'gap', from, to };
}

/** The entry of each column; null where the log has none. Reads only the visible entries. */
export function columnEntries(log: Log, columns: readonly LogColumn[]): (Entry | null)[] {
  let entry: Entry | null = log;
  const found: (Entry | null)[] = new Array(columns.length).fill(null);
  for (let i = columns.length - 1; i >= 0; i--) {
    const column = columns[i];
    if (column.type === 'gap' || column.index > log.index) continue;
    entry = lastUpTo(entry, column.index);
    found[i] = entry?.index === column.index ? entry : null;
  }
  return found;
}

/**
 * The first index to show, which is the last index of the shortest snapshot, or the run's first index if that's higher.
 * Servers with empty logs are ignored.
 */
export function firstShownIndex({ servers, firstIndex }: Pick<Frame, 'servers' | 'firstIndex'>): LogIndex {
  const bases = servers.filter(({ log }) => log.index > 0).map(({ base }) => base);
  return bases.length === 0 ? firstIndex : Math.max(firstIndex, Math.min(...bases));
}

/**
 * The range of diverging entries in the log that diverges earliest from the leader's log, or from the longest log if
 * there's no leader. Null if no log diverges.
 */
export function firstDivergingIndex(servers: readonly ServerView[]): { from: LogIndex; to: LogIndex } | null {
  const reference =
    leaderWhoseIndexesAreShown(servers, null)?.log ??
    servers.map(({ log }) => log).reduce((a, b) => (b.index > a.index ? b : a));
  let found: { from: LogIndex; to: LogIndex } | null = null;
  for (const { log } of servers) {
    const from = lastMatchingIndex(log, reference) + 1;
    if (from <= log.index && (found === null || from < found.from)) found = { from, to: log.index };
  }
  return found;
}

/** The last index of the longest log. */
export function longestLogIndex(frame: Frame): LogIndex {
  return frame.servers.reduce((most, { log }) => Math.max(most, log.index), 0);
}

/**
 * The center of the column or gap that contains an index. The index just before the first column goes left of the
 * table, and any other index outside the table gives null.
 */
export function logIndexCenterX(layout: LogTableLayout, columns: readonly LogColumn[], index: LogIndex): number | null {
  if (index < (columns[0]?.type === 'entry' ? columns[0].index : 1)) {
    return columns[0]?.type === 'entry' && columns[0].index === index + 1 ? layout.left - 8 : null;
  }
  const at = columns.findIndex((column) =>
    column.type === 'entry' ? column.index === index : column.from <= index && index <= column.to,
  );
  return at < 0 ? null : layout.left + at * layout.pitch + layout.cellWidth / 2;
}

/** The top edge of a row's cells. Rows are numbered from 0. */
export const logRowY = (layout: LogTableLayout, row: number): number => HEADER_HEIGHT_PX + row * layout.rowPitch;
