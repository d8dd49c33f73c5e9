/** The marks drawn over the log table's cells. */
import type { LogIndex, ServerId } from '../../engine/cluster-model';
import type { DecisionView } from '../../engine/trace/decision-evidence';
import { EVENT_HIGHLIGHT_DURATION, type Frame, type ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { termChipMark } from '../marks/badges';
import type { Mark, PathMark } from '../marks/mark-types';
import { MIN_FONT } from '../marks/sizes';
import { crossPath, POINTER_PATH } from '../primitives/svg-paths';
import { decisionEvidenceCells, rejectedAppendCells } from '../stage/scene/decision-to-show';
import { arePartitioned } from '../timeline/timeline-lanes';
import { isBeyondRepair } from './committed-entries';
import { entryAtIndex, entryStorageStatus, knownCommitRanges, lastMatchingIndex } from './log-lookup';
import { CELL_GAP, type LogColumn, type LogTableLayout, logIndexCenterX, logRowY } from './log-table-layout';

export interface LogTableScene {
  readonly frame: Frame;
  readonly layout: LogTableLayout;
  readonly columns: readonly LogColumn[];
  /** The leader whose nextIndex and matchIndex are shown. */
  readonly leader: ServerView | null;
  /**
   * The last committed entry according to each server, each recent former leader, and the initial state. An entry is
   * committed if it's in the log that ends at one of these.
   */
  readonly committed: readonly ServerView['log'][];
  /** Whether to hide what's committed, so that all entries look alike and there are no commit bars. */
  readonly hidesCommits?: boolean;
  /**
   * The choice that a server just made, such as granting a vote. The entries that it compared are marked. It's null if
   * there's no such choice, and undefined during playback.
   */
  readonly decision?: DecisionView | null;
}

const PLAIN = { layer: 0, opacity: 1 };

export const pathMark = (key: string, look: PathMark['look'], d: string, x = 0, y = 0): PathMark => ({
  ...PLAIN,
  type: 'path',
  key,
  look,
  d,
  x,
  y,
});

export const logTableMarks = (scene: LogTableScene): Mark[] => [
  ...scene.frame.servers.flatMap((server) => [
    ...cutBelow(scene, server.id),
    ...(scene.hidesCommits ? [] : commitBars(scene, server)),
    ...unsaved(scene, server),
    ...deleted(scene, server),
    ...pointers(scene, server.id),
  ]),
  ...refusals(scene),
  ...comparison(scene),
];

/** The last index on the server's disk. */
export const durableIndex = ({ log, durable }: ServerView): LogIndex =>
  durable.log === log ? log.index : lastMatchingIndex(log, durable.log);

/** The centers of a server's cells between two indexes, leaving out entries that have no column. */
function cellsOf({ layout, columns }: LogTableScene, id: ServerId, from: LogIndex, to = from) {
  const y = logRowY(layout, id - 1) + layout.cellHeight / 2;
  return columns.flatMap((column, i) =>
    column.type === 'entry' && from <= column.index && column.index <= to
      ? { index: column.index, x: layout.left + i * layout.pitch + layout.cellWidth / 2, y }
      : [],
  );
}

function outline(scene: LogTableScene, key: string, id: ServerId, from: LogIndex, to = from): Mark[] {
  const { pitch, cellHeight } = scene.layout;
  const cells = cellsOf(scene, id, from, to);
  if (cells.length === 0) return [];
  const [{ x, y }, last] = [cells[0], cells[cells.length - 1]];
  const size = { width: last.x - x + pitch, height: cellHeight + CELL_GAP, r: 6 };
  return [{ ...PLAIN, ...size, type: 'box', key: `${key} ${id} ${from}`, look: 'named', x: (x + last.x) / 2, y }];
}

function commitBars(scene: LogTableScene, server: ServerView): Mark[] {
  const { cellWidth, cellHeight, left } = scene.layout;
  const { id } = server;
  return knownCommitRanges(server, 1).flatMap(({ from, to }): Mark | [] => {
    const cells = cellsOf(scene, id, from, to);
    const last = cells.at(-1);
    if (last === undefined) return [];
    const x = from === 1 ? left : cells[0].x - cellWidth / 2;
    const box = { x, y: last.y + cellHeight / 2 + 2.5, width: last.x + cellWidth / 2 - x, height: 5 };
    return { ...PLAIN, ...box, type: 'commitBar', key: `commitIndex ${id} from ${from}`, server: id, from, to };
  });
}

function cutBelow({ frame, layout }: LogTableScene, id: ServerId): Mark[] {
  if (id === frame.servers.length || !arePartitioned(frame.network, id, id + 1)) return [];
  const y = logRowY(layout, id) - (layout.rowPitch - layout.cellHeight) / 2;
  return [pathMark(`cut ${id}`, 'cut', `M22 0H${layout.left + layout.room * layout.pitch - CELL_GAP - 2}`, 0, y)];
}

function pointers({ layout, columns, leader }: LogTableScene, id: ServerId): Mark[] {
  if (leader === null || leader.id === id) return [];
  const [match, next] = [leader.matchIndex?.[id], leader.nextIndex?.[id]].map((index) =>
    index === undefined ? null : logIndexCenterX(layout, columns, index),
  );
  const apart = match === next ? 8 : 0;
  const y = logRowY(layout, id - 1) + layout.cellHeight + 3;
  const pointer = (look: PathMark['look'], x: number | null, shift: number) =>
    x === null ? [] : [{ ...pathMark(`${look} ${id}`, look, POINTER_PATH, x + shift, y), term: leader.term }];
  return [...pointer('filled-pointer', match, -apart), ...pointer('pointer', next, apart)];
}

/** Puts an empty disk icon on the corner of each entry that a crash would lose. */
function unsaved(scene: LogTableScene, server: ServerView): Mark[] {
  const { cellWidth, cellHeight } = scene.layout;
  return cellsOf(scene, server.id, durableIndex(server) + 1, server.log.index).map(({ index, x, y }) => ({
    ...PLAIN,
    type: 'disk',
    key: `unsaved ${server.id} ${index}`,
    x: x + cellWidth / 2 - 3,
    y: y - cellHeight / 2 + 2,
    r: 4,
    fraction: 0,
  }));
}

/** While paused, deletions older than this are hidden, because they don't belong to the current step. */
const MAX_DELETION_AGE_US = 40_000;

/** The entries that a server deleted last, each on the lower corner of its cell. They fade only during playback. */
function deleted(scene: LogTableScene, server: ServerView): Mark[] {
  const { frame, layout, decision, committed } = scene;
  const event = frame.eventHighlights.findLast((one) => one.type === 'truncate' && one.server === server.id);
  const isPaused = decision !== undefined;
  if (event?.type !== 'truncate' || (isPaused && event.age > MAX_DELETION_AGE_US)) return [];
  const width = Math.min(layout.cellWidth, 26);
  return event.entries.flatMap((entry) => {
    const { note } = entryStorageStatus(server, entry);
    const holds = (log: ServerView['log']) => entryAtIndex(log, entry.index)?.term === entry.term;
    const isLost = committed.some(holds) && isBeyondRepair(frame.servers, server, entry);
    return cellsOf(scene, server.id, entry.index).map(({ x, y }) => ({
      ...PLAIN,
      type: 'entry',
      key: `deleted ${server.id} ${entry.index}`,
      look: isLost ? 'lost' : 'deleted',
      x: x + (layout.cellWidth - width) / 2 + 3,
      y: y + layout.rowPitch / 2 - 2,
      width,
      height: 14,
      term: Number.parseInt(note, 10) || 0,
      label: note,
      font: MIN_FONT,
      solid: Number(isLost),
      opacity: isPaused ? 1 : clamp(1 - event.age / EVENT_HIGHLIGHT_DURATION),
    }));
  });
}

const hasEntry = ({ servers }: Frame, id: ServerId, index: LogIndex) =>
  entryAtIndex(servers[id - 1].log, index) !== null;

/**
 * While paused, puts a cross at each index where a follower has rejected AppendEntries since it last accepted one,
 * except the index that `comparison` marks. If the cell has an entry, the cross goes on its corner.
 */
function refusals(scene: LogTableScene): Mark[] {
  const { frame, layout, decision } = scene;
  if (decision === undefined) return [];
  const compared = decision?.evidence?.type === 'slot' ? decision.evidence.theirs.index : 0;
  return rejectedAppendCells(frame).flatMap(({ server, index }) => {
    if (server === decision?.server && index === compared) return [];
    const [dx, dy] = hasEntry(frame, server, index) ? [layout.cellWidth / 2 - 3, 2 - layout.cellHeight / 2] : [0, 0];
    return cellsOf(scene, server, index).map(({ x, y }) =>
      pathMark(`refused ${server} ${index}`, 'refused', crossPath(4), x + dx, y + dy),
    );
  });
}

/**
 * Outlines the entries that a decision compares. If the receiver has no matching entry, a chip shows the sender's term.
 */
function comparison(scene: LogTableScene): Mark[] {
  const { frame, layout, decision } = scene;
  const evidence = decision?.evidence;
  if (!decision || (evidence?.type !== 'slot' && evidence?.type !== 'lastEntries')) return [];
  const { index, term } = evidence.theirs;
  const outlines = decisionEvidenceCells(decision)
    .filter((cell) => hasEntry(frame, cell.server, cell.index))
    .flatMap((cell) => outline(scene, 'compared', cell.server, cell.index));
  const own = entryAtIndex(frame.servers[decision.server - 1].log, index);
  // A leader is asking whether the entry exists, but a candidate is only stating where its log ends.
  const text = evidence.type === 'slot' ? `${term}?` : String(term);
  const asked = cellsOf(scene, decision.server, index)
    .filter(() => own?.term !== term)
    .map(({ x, y }) => ({ ...termChipMark(term, text, x, own ? y - layout.rowPitch / 2 : y), key: 'asked' }));
  return [...outlines, ...asked];
}
