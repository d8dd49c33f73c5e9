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
  /** Without room for commands, cells show only their terms. */
  readonly hasCommands: boolean;
  readonly font: number;
  /** The width of a column between the names and the entries. */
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
/** The distance between columns: for commands, and for terms alone. */
const PITCH = { commands: { least: 46, usual: 58 }, terms: { least: 20, usual: 40 } };
/** The extra width for entry numbers such as 1.1. */
const LONG_NUMBER_PX = 10;
/** Commands are shown only if so many columns fit. */
const MIN_COLUMNS = 6;
/** The space above the first row, for the column numbers. */
const HEADER_HEIGHT_PX = 22;
/** What a row needs before its first cell, besides the name of its server. */
const BADGE_ROOM_PX = 34;

interface LogTableNeeds {
  readonly width: number;
  /** Of rows and column numbers; 9 servers need 210. */
  readonly height: number;
  readonly servers: number;
  /** Entries have numbers such as 1.1. */
  readonly hasLongNumbers?: boolean;
  /** The head of a column for what servers have promised, which belongs to no entry. */
  readonly promiseHeading?: string;
  readonly nameWidth?: number;
  /** A cell may be as wide as the longest command, while the columns that are in use still fit. */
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
  // The column of promises counts towards the minimum, or phones would have to drop the commands for it.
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
  /** The first index to show; null follows the end. */
  readonly start: LogIndex | null;
  /** An index to keep visible while following the end, even if another log is much longer; 0 for none. */
  readonly keep: LogIndex;
  /**
   * The first index that any log still holds, from 1. Entries that all servers have replaced by snapshots have no
   * columns.
   */
  readonly floor?: LogIndex;
  /** Entries that differ from the leader's log, shown separately if they would be out of view; null for none. */
  readonly focus: { readonly from: LogIndex; readonly to: LogIndex } | null;
}

/**
 * The columns to show, at most `room`: entries and gaps that together cover every index from 1 to the end once. When
 * following the end, the last column is the empty slot after the longest log.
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

/** The end of the logs, and separately the part where a log differs. */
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

/** The first index to show: after the shortest snapshot, or the first of the run. */
export function firstShownIndex({ servers, firstIndex }: Pick<Frame, 'servers' | 'firstIndex'>): LogIndex {
  const bases = servers.filter(({ log }) => log.index > 0).map(({ base }) => base);
  return bases.length === 0 ? firstIndex : Math.max(firstIndex, Math.min(...bases));
}

/** The first difference between a log and the leader's, or the longest log if there is no leader. */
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

/** The centre of the column, or of the gap, that contains an index; null beyond the end. */
export function logIndexCenterX(layout: LogTableLayout, columns: readonly LogColumn[], index: LogIndex): number | null {
  if (index < (columns[0]?.type === 'entry' ? columns[0].index : 1)) {
    return columns[0]?.type === 'entry' && columns[0].index === index + 1 ? layout.left - 8 : null;
  }
  const at = columns.findIndex((column) =>
    column.type === 'entry' ? column.index === index : column.from <= index && index <= column.to,
  );
  return at < 0 ? null : layout.left + at * layout.pitch + layout.cellWidth / 2;
}

/** The top of the cells of a row, from 0. */
export const logRowY = (layout: LogTableLayout, row: number): number => HEADER_HEIGHT_PX + row * layout.rowPitch;
