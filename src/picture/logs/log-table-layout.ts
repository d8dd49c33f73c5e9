/** The layout of the log table, and the choice of columns for long logs. Lengths are CSS pixels. */

import type { Entry, Log, LogIndex } from '../../engine/cluster-model';
import { EVENT_HIGHLIGHT_DURATION, type Frame, type ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { estimateTextWidth, leaderWhoseIndexesAreShown } from '../primitives/geometry';
import { lastMatchingIndex, lastUpTo } from './log-lookup';

/** `gap` stands for the entries from `from` to `to`, which have no columns. */
export type LogColumn =
  | { readonly type: 'entry'; readonly index: LogIndex }
  | { readonly type: 'gap'; readonly from: LogIndex; readonly to: LogIndex };

/** The content of a cell: term above command, both in one line, or only the term. */
type CellStyle = 'stacked' | 'inline' | 'number';

export interface LogTableLayout {
  readonly style: CellStyle;
  /** The width of a column between the names and the entries. */
  readonly aside: number;
  /** The left edge of the first column, and the distance between columns. */
  readonly left: number;
  readonly pitch: number;
  readonly cellWidth: number;
  readonly cellHeight: number;
  /** The top of the first row's cells, and the distance between rows. */
  readonly top: number;
  readonly rowPitch: number;
  /** How many columns fit. */
  readonly room: number;
}

/** The least widths for a term and a short command. Cells grow to fill the table. */
const CELL: Record<CellStyle, { width: number; most: number; gap: number }> = {
  stacked: { width: 41, most: 46, gap: 5 },
  inline: { width: 52, most: 58, gap: 5 },
  number: { width: 28, most: 42, gap: 4 },
};

/** The same for a term and a command on phones, and the columns that must fit to show commands there. */
const CELL_SMALL = { width: 42, most: 58, gap: 4 };
const MIN_COLUMNS = 6;
/** For a term alone, where more columns are wanted than usually fit. */
const CELL_NARROW = { width: 17, most: 30, gap: 3 };

/** The space below the cells of each row, for the triangles. */
const ROW_FOOTER_PX = 14;
const SMALL_ROW_FOOTER_PX = 9;
/** The space above the first row, for the column numbers. */
const HEADER_HEIGHT_PX = 22;

/** What a row needs before its first cell, besides the name of its server. */
const BADGE_ROOM_PX = 44;

/**
 * @param height the height of rows and column numbers; 9 servers need 180
 * @param compact for phones and small heights: shows only terms if there is no room for commands
 * @param wanted as many columns as this rather than commands, also if the table is not compact
 * @param longNumbers entries have numbers such as 1.1, for which cells are wider if there is room
 * @param pledged the head of a column for what servers have promised, which belongs to no entry
 */
export function logTableLayout(
  width: number,
  height: number,
  servers: number,
  compact: boolean,
  wanted = 0,
  longNumbers = false,
  pledged = '',
  nameWidth = 0,
): LogTableLayout {
  const rowPitch = clamp(Math.floor((height - HEADER_HEIGHT_PX - 4) / servers), 20, compact ? 33 : 53);
  const foot = rowPitch >= 40 ? ROW_FOOTER_PX : SMALL_ROW_FOOTER_PX;
  const cellHeight = Math.max(14, Math.min(compact ? 27 : 36, rowPitch - foot + (compact ? 3 : 0)));
  const aside = pledged === '' ? 0 : Math.ceil(estimateTextWidth(pledged, 12)) + 12;
  const left = Math.max(rowPitch >= 40 ? 58 : 52, Math.min(width / 3, BADGE_ROOM_PX + nameWidth)) + aside;
  const roomFor = ({ gap }: typeof CELL_SMALL, least: number) => Math.floor((width - left - 1 + gap) / (least + gap));
  // The column of promises counts towards the minimum, or phones would have to drop the entries' numbers for it.
  const fewest = Math.max(MIN_COLUMNS - Math.ceil(aside / CELL.inline.width), wanted);
  const fits = (cell: typeof CELL_SMALL) => roomFor(cell, cell.width) >= fewest;
  const holdsWanted = (cell: typeof CELL_SMALL) => roomFor(cell, cell.width) >= wanted;
  const withCommands = cellHeight >= 30 ? 'stacked' : 'inline';
  const hasCommands = compact ? fits(CELL_SMALL) : holdsWanted(CELL[withCommands]);
  const style: CellStyle = hasCommands ? withCommands : 'number';
  const isNarrow = !hasCommands && !longNumbers && !holdsWanted(CELL.number) && holdsWanted(CELL_NARROW);
  const usual = isNarrow ? CELL_NARROW : CELL[style];
  const cell = compact && hasCommands && !(longNumbers && fits(CELL.inline)) ? CELL_SMALL : usual;
  const space = width - left - 1 + cell.gap;
  const most = roomFor(cell, cell.width);
  const room = Math.max(3, hasCommands ? most : Math.max(roomFor(cell, cell.most), Math.min(most, wanted)));
  const cellWidth = Math.floor(clamp(space / room - cell.gap, cell.width, cell.most) * 2) / 2;
  return {
    style,
    aside,
    left,
    pitch: cellWidth + cell.gap,
    cellWidth,
    cellHeight,
    top: HEADER_HEIGHT_PX,
    rowPitch,
    room,
  };
}

/** Logs that fit into this many columns get wider cells in a wide table. */
export const MAX_COLUMNS_FOR_WIDE_CELLS = 7;

/** The same table with few columns, if it has room for many more. */
export function widenLogTableLayout(layout: LogTableLayout): LogTableLayout {
  const { room, pitch, cellWidth } = layout;
  if (room < MAX_COLUMNS_FOR_WIDE_CELLS * 1.5) return layout;
  const wider = Math.floor(Math.min(2 * pitch, (pitch * room) / MAX_COLUMNS_FOR_WIDE_CELLS));
  return { ...layout, room: MAX_COLUMNS_FOR_WIDE_CELLS, pitch: wider, cellWidth: wider - (pitch - cellWidth) };
}

/** The width of a cell that shows this note and command whole. */
export const logCellWidthFor = ({ style }: LogTableLayout, note: string, command: string): number =>
  Math.ceil(style === 'inline' ? estimateTextWidth(`${note} ${command}`, 12) : estimateTextWidth(command, 13)) + 5;

/** The same table with cells up to this wide, as far as it can give up columns beyond the `used` ones. */
export function fitLogTableLayout(layout: LogTableLayout, used: number, cellWidth: number): LogTableLayout {
  const gap = layout.pitch - layout.cellWidth;
  const space = layout.pitch * layout.room;
  const pitch = Math.min(cellWidth + gap, Math.floor(space / Math.max(3, used)));
  if (layout.style === 'number' || pitch <= layout.pitch) return layout;
  return { ...layout, room: Math.floor(space / pitch), pitch, cellWidth: pitch - gap };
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

/** How a row shows entries without columns: if its log ends among them, it says where. */
export const collapsedEntriesText = (from: LogIndex, to: LogIndex, { index }: Log): string =>
  index < from ? '' : index < to ? `…${index}` : '⋯';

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

export function logColumnX(layout: LogTableLayout, column: number): number {
  return layout.left + column * layout.pitch;
}

/** The centre of the column, or of the gap, that contains an index; null beyond the end. */
export function logIndexCenterX(layout: LogTableLayout, columns: readonly LogColumn[], index: LogIndex): number | null {
  if (index < (columns[0]?.type === 'entry' ? columns[0].index : 1)) {
    return columns[0]?.type === 'entry' && columns[0].index === index + 1 ? layout.left - 8 : null;
  }
  const at = columnOf(columns, index);
  return at < 0 ? null : logColumnX(layout, at) + layout.cellWidth / 2;
}

/** The edge to the right of an index, where the commitIndex line is. Within a gap, near its start. */
export function logIndexRightEdgeX(layout: LogTableLayout, columns: readonly LogColumn[], index: LogIndex): number {
  const half = (layout.pitch - layout.cellWidth) / 2;
  if (index <= 0) return layout.left - half;
  const at = columnOf(columns, index);
  if (at < 0) return logColumnX(layout, isBefore(columns, index) ? 0 : columns.length) - half;
  const column = columns[at];
  if (column.type === 'gap' && index < column.to) return logColumnX(layout, at) + 3;
  return logColumnX(layout, at + 1) - half;
}

function isBefore([first]: readonly LogColumn[], index: LogIndex): boolean {
  return first !== undefined && index < (first.type === 'entry' ? first.index : first.from);
}

function columnOf(columns: readonly LogColumn[], index: LogIndex): number {
  return columns.findIndex((column) =>
    column.type === 'entry' ? column.index === index : column.from <= index && index <= column.to,
  );
}

export function logRowY(layout: LogTableLayout, row: number): number {
  return layout.top + row * layout.rowPitch;
}

/**
 * The stepped line through the servers' commitIndexes, from top to bottom. `edges` are the positions in each row, null
 * for none. `breaks[i]` interrupts the line between row i and the next.
 */
export function commitIndexLinePath(
  layout: LogTableLayout,
  edges: readonly (number | null)[],
  breaks: readonly boolean[],
): string {
  const parts: string[] = [];
  const over = Math.min(6, (layout.rowPitch - layout.cellHeight) / 2);
  edges.forEach((x, row) => {
    if (x === null) return;
    const joined = row > 0 && edges[row - 1] !== null && !breaks[row - 1];
    const top = logRowY(layout, row);
    // Below the triangles, so that the line does not cross them.
    const turn = top - (layout.rowPitch < 40 ? 2 : 3.5);
    parts.push(joined ? `V${turn}H${x}` : `M${x} ${top - over}`);
    parts.push(`V${top + layout.cellHeight + over}`);
  });
  return parts.join('');
}

/** The opacity of a deleted entry, from 1 to 0, `age` microseconds after its deletion. */
export function deletedEntryOpacity(age: number): number {
  return clamp(1 - age / EVENT_HIGHLIGHT_DURATION, 0, 1);
}
