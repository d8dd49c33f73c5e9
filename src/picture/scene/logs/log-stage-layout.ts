/** The logs as the stage: servers head their rows, and entries are large enough to follow from the back of a hall. */

import type { LogIndex, ServerId } from '../../../engine/cluster-model';
import type { VoteTallyRow } from '../../../engine/trace/decision-evidence';
import type { Frame, MessageView } from '../../../engine/trace/frame-types';
import { clamp } from '../../../engine/utils';
import { type Box, type Point, pointOnCurve, type QuadraticCurve, type Size } from '../geometry';
import { boxAround, type LabelPlacer } from '../label-placer';
import { clientMarkSize, type LatestClientExchange, type PlacedClient } from '../latest-client-exchange';
import { arePartitioned } from '../time/timeline-lanes';
import {
  MIN_VOTE_DOT_RADIUS,
  MIN_VOTE_DOT_RADIUS_FOR_DIGIT,
  type PlacedVoteTally,
  voteTallyShape,
} from '../vote-tally-layout';
import type { LogGrid } from './log-grid';

export interface LogStageLayout {
  readonly size: Size;
  /** The first and the last column. */
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** The radius of a server, and the centre of all of them. */
  readonly r: number;
  readonly heads: number;
  /** Where the terms of the servers are; null if there is no room. */
  readonly chips: number | null;
  readonly left: number;
  readonly pitch: number;
  readonly cell: Size;
  readonly top: number;
  readonly rowPitch: number;
  readonly servers: number;
  /** The size of verdicts and notes. */
  readonly font: number;
}

const CELL = { width: 120, height: 56, twoLines: 38, withTerm: 47, least: 22, comfortable: 84 };
/** Above the cells: the numbers of the columns. */
const HEADER_HEIGHT_PX = 26;
/** Below the rows: the client, and a verdict that finds no room among them. */
const FOOTER_HEIGHT_PX = 34;
/** The most room between two rows, where verdicts and deleted entries stand. */
const MAX_ROW_GAP_PX = 46;
/** The gap between rows that a verdict of one line needs. */
const VERDICT_ROW_GAP_PX = 34;
/** Keeps the messages in the gutter inside the picture. */
const GLYPH_HALF_WIDTH_PX = 10;
/** The widest gutter for messages, if the columns leave that much. */
const MAX_GUTTER_PX = 190;
/** Narrower stages show no term chips beside the servers. */
const NARROW_WIDTH_PX = 560;

/**
 * Lays out the rows of all servers and the columns of a run, which stay where they are while it plays.
 *
 * @param least the smallest size of verdicts, in pixels
 */
export function layoutLogStage(size: Size, servers: number, from: LogIndex, to: LogIndex, least = 12): LogStageLayout {
  const rowPitch = clamp(
    Math.floor((size.height - HEADER_HEIGHT_PX - FOOTER_HEIGHT_PX) / servers),
    24,
    CELL.height + MAX_ROW_GAP_PX,
  );
  const lane = Math.max(rowPitch * 0.55 - 12, Math.min(VERDICT_ROW_GAP_PX, rowPitch - CELL.twoLines));
  const height = Math.round(rowPitch - clamp(lane, 5, MAX_ROW_GAP_PX));
  const r = clamp(rowPitch * 0.31, 11, 27);
  const isNarrow = size.width < NARROW_WIDTH_PX;
  const count = to - from + 1;
  const heading = 2 * r + (isNarrow ? 8 : 76);
  const spare = size.width - heading - count * (isNarrow ? CELL.comfortable * 0.7 : CELL.comfortable);
  // Room for a separate arc to each follower, unless cells would get too narrow for the word "term".
  const needed = Math.min(servers * 17, size.width - heading - count * CELL.withTerm);
  const gutter = clamp(
    Math.max(spare, isNarrow ? 0 : needed),
    isNarrow ? r + GLYPH_HALF_WIDTH_PX + 4 : 2.2 * r + GLYPH_HALF_WIDTH_PX,
    Math.min(MAX_GUTTER_PX, size.width / 4),
  );
  const heads = gutter + r;
  const left = gutter + heading;
  const gap = clamp((size.width - left) / count / 12, 3, 10);
  const width = Math.floor(clamp((size.width - left - 2) / count - gap, CELL.least, CELL.width));
  return {
    size,
    from,
    to,
    r,
    heads,
    chips: isNarrow ? null : heads + r + 36,
    left,
    pitch: width + gap,
    cell: { width, height },
    top: HEADER_HEIGHT_PX,
    rowPitch,
    servers,
    font: Math.max(least, isNarrow ? 13 : clamp(Math.round(height * 0.3), 14, 17)),
  };
}

export const logStageCellX = ({ left, pitch, from }: LogStageLayout, index: LogIndex): number =>
  left + (index - from) * pitch;

/** The top of a server's cells. */
export const logStageRowTop = ({ top, rowPitch }: LogStageLayout, id: ServerId): number => top + (id - 1) * rowPitch;

/** The middle of a server's row. */
export const logStageRowMiddle = (layout: LogStageLayout, id: ServerId): number =>
  logStageRowTop(layout, id) + layout.cell.height / 2;

export function logStageGrid(layout: LogStageLayout): LogGrid {
  const { from, to, cell, rowPitch } = layout;
  return {
    lane: rowPitch - cell.height,
    laneRoom: rowPitch - cell.height - 2,
    cell: (id, index) =>
      index < from || index > to ? null : { x: logStageCellX(layout, index), y: logStageRowTop(layout, id), ...cell },
  };
}

/** The triangle below the next entry that the leader sends to a follower. */
export function nextIndexMarkerBox(layout: LogStageLayout, id: ServerId, next: LogIndex): Box {
  const half = clamp((layout.rowPitch - layout.cell.height) * 0.36, 3.4, 6);
  const x = logStageCellX(layout, clamp(next, layout.from, layout.to)) + layout.cell.width / 2;
  return { x: x - half, y: logStageRowTop(layout, id) + layout.cell.height + 3, width: 2 * half, height: half * 1.6 };
}

/** The votes of a candidate: below its term, or on phones at the start of the lane below its row. */
export function logRowVoteTally(layout: LogStageLayout, id: ServerId, rows: readonly VoteTallyRow[]): PlacedVoteTally {
  const { chips, heads, r, cell, rowPitch } = layout;
  const shape = voteTallyShape(
    rows,
    clamp((rowPitch - cell.height) / rows.length / 2 - 2.5, MIN_VOTE_DOT_RADIUS, MIN_VOTE_DOT_RADIUS_FOR_DIGIT),
  );
  const { width, height } = shape;
  const top = logStageRowTop(layout, id) + cell.height + 1;
  return { rows, shape, box: { x: heads + r * (chips === null ? 0.7 : 0.9), y: top, width, height } };
}

/** The client and what it asks or hears, below the gutter. */
export function placeClientBelowLogs(layout: LogStageLayout, traffic: LatestClientExchange): PlacedClient {
  const { size, top, rowPitch, servers, heads, r } = layout;
  const font = layout.font - 1;
  const { width, height } = clientMarkSize(traffic, font);
  const box = { x: 2, y: Math.min(size.height - height - 2, top + servers * rowPitch + 2), width, height };
  const y = logStageRowMiddle(layout, traffic.server) - r * 0.6;
  const way = { a: { x: 10, y: box.y }, control: { x: 2, y: y - r * 0.5 }, b: { x: heads - r - 1, y } };
  return { ...traffic, font, box, way };
}

/** The rows after which the network is cut. */
export function rowsBeforePartitionLines({
  network,
  servers,
}: Pick<Frame, 'network' | 'servers'>): readonly ServerId[] {
  return servers.slice(1).flatMap(({ id }) => (arePartitioned(network, id - 1, id) ? [id - 1] : []));
}

export const partitionLineY = (layout: LogStageLayout, after: ServerId): number =>
  logStageRowTop(layout, after + 1) - (layout.rowPitch - layout.cell.height) / 2;

/** Where a rail begins: beside the messages, if some of them pass the server that is cut off. */
export function partitionLineStartX(
  { heads, r }: LogStageLayout,
  { network }: Pick<Frame, 'network'>,
  after: ServerId,
): number {
  const ids = network.groups.map((_, i) => i + 1);
  const passes = ids.some(
    (one) => one <= after && ids.some((other) => other > after && !arePartitioned(network, one, other)),
  );
  return passes ? heads - 1.75 * r - 3 : 0;
}

/** How far a message has come, 0 to 1, and where a cut stops it. */
function wayOf(layout: LogStageLayout, view: MessageView, rails: readonly ServerId[], isStill: boolean) {
  const { from, to, dropReason, end, progress } = view;
  const head = isStill ? end / 2 : progress;
  if (dropReason !== 'cut') return { head, end: 1 };
  const step = to > from ? 1 : -1;
  const rail = [...rails].sort((a, b) => step * (a - b)).find((after) => (after + 0.5 - from) * (after + 0.5 - to) < 0);
  const [start, goal] = [logStageRowMiddle(layout, from), logStageRowMiddle(layout, to)];
  const stop = rail === undefined ? end : (partitionLineY(layout, rail) - start) / (goal - start);
  return { head: (head / Math.max(0.01, end)) * stop, end: stop };
}

/** The arc of a message. Longer ones bulge more, so that each follower has its own; responses run inside requests. */
function curveOf(
  { heads, r, rowPitch, servers }: LogStageLayout,
  view: MessageView,
  y: readonly [number, number],
): QuadraticCurve {
  const rows = Math.abs(y[0] - y[1]) / rowPitch;
  const x = heads - r - 3;
  const share = (rows + (view.positive === null ? 0.5 : 0)) / (servers - 0.5);
  const depth = GLYPH_HALF_WIDTH_PX + (x - 2 * GLYPH_HALF_WIDTH_PX) * share;
  return { a: { x, y: y[0] }, control: { x: x - 2 * depth, y: (y[0] + y[1]) / 2 }, b: { x, y: y[1] } };
}

export const logStageGlyphScale = ({ r }: LogStageLayout): number => Math.max(0.62, r / 34);

/** The room that a message needs. */
const flightSize = (layout: LogStageLayout): Size => ({
  width: 32 * logStageGlyphScale(layout),
  height: 26 * logStageGlyphScale(layout),
});

/** A message on the log stage. */
export interface LogStageMessage {
  readonly view: MessageView;
  /** The centre of its glyph. */
  readonly at: Point;
  readonly curve: QuadraticCurve;
  readonly head: number;
  /** It is or will be lost at this point. */
  readonly cross: Point | null;
}

/**
 * The sprites of all messages.
 * @param isStill messages stand half way
 * @param space while paused: messages move aside into this free space
 */
export function logStageMessages(
  layout: LogStageLayout,
  frame: Frame,
  isStill: boolean,
  space?: LabelPlacer,
): LogStageMessage[] {
  const rails = rowsBeforePartitionLines(frame);
  const flights = frame.messages
    .filter(({ phase }) => phase !== 'waiting')
    .map((view) => {
      const { head, end } = wayOf(layout, view, rails, isStill);
      const curve = curveOf(layout, view, [logStageRowMiddle(layout, view.from), logStageRowMiddle(layout, view.to)]);
      const isLost = view.dropReason === 'cut' || frame.servers[view.to - 1].status === 'crashed';
      return { view, curve, head, end, at: pointOnCurve(curve, head), cross: isLost ? pointOnCurve(curve, end) : null };
    });
  if (space === undefined) return flights;
  space.take(...flights.flatMap(({ cross }) => (cross === null ? [] : boxAround(cross, 14))));
  return flights.map((flight) => ({
    ...flight,
    ...(space.takeOnWay(flight.curve, flight.head, flight.end, flightSize(layout)) ??
      space.takeBesideWay(flight.curve, flight.end, flightSize(layout), layout.size.width)),
  }));
}
