/** Chooses which messages of a window to draw as lines. */

import { type EventTable, LONG_FLIGHT_THRESHOLD } from '../../engine/trace/event-table';
import {
  FATE_FLYING,
  FATE_WAITING,
  FLIGHT_KINDS,
  lowerBound,
  MESSAGE_FATES,
  type MessageFate,
} from '../../engine/trace/event-table-columns';
import type { FlightKind } from '../../engine/trace/message-kinds';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import type { MessageLineEnds } from '../timeline/message-lines';
import { type TimeAxis, type TimeWindow, timeToX } from '../timeline/time-axis';
import { laneWherePartitionStopsMessage, termOfServerAt } from '../timeline/timeline-lanes';
import { laneOfServerOrClient, type SpacetimeLayout } from './spacetime-lanes';

export interface SpacetimeLine extends MessageLineEnds {
  /** The index of the message in the event table. */
  readonly message: number;
  readonly kind: FlightKind;
  /** The sender's term, or 0 for a message between a client and a server. */
  readonly term: number;
  readonly response: boolean;
  /** Whether a response grants the vote or reports success; null for requests. */
  readonly positive: boolean | null;
  readonly entries: number;
  readonly fate: MessageFate;
}

export interface VisibleMessageLines {
  readonly lines: readonly SpacetimeLine[];
  /**
   * How many messages in the window aren't drawn, apart from those hidden by a fold. Heartbeats and their responses are
   * counted separately from the rest.
   */
  readonly hiddenHeartbeats: number;
  readonly hiddenOthers: number;
  /**
   * The number of hidden messages in each column of DENSITY_BIN_WIDTH_PX pixels, from the left edge; empty if there are none.
   */
  readonly density: readonly number[];
}

export const DENSITY_BIN_WIDTH_PX = 4;
/** Roughly the most lines that a reader can tell apart and that can be drawn within one frame. */
const MAX_LINES = 1000;
/** In a crowded window, lines between the same lanes become one if they start in the same column of this width. */
const MERGE_DISTANCE_PX = 12;

/** The number of importance ranks for messages. Rank 0 is the most important. */
const RANKS = 5;
/** The minimum scale at which each rank's messages are shown, in pixels per millisecond. */
const MIN_SCALE_BY_RANK: readonly number[] = [0, 0, 0.06, 0.22, 1];

const isLost = (fate: number): boolean => fate > FATE_WAITING;

const HEARTBEAT = FLIGHT_KINDS.indexOf('heartbeat');
const APPEND = FLIGHT_KINDS.indexOf('append');
const CLIENT = FLIGHT_KINDS.indexOf('client');

interface LineOptions {
  /** Pixels per millisecond outside of folds. */
  readonly perMillisecond: number;
  /** The folds in the window, in order. Heartbeats in them are neither drawn nor counted. */
  readonly folds: readonly TimeWindow[];
  /** Whether to show every message, however crowded the window is. */
  readonly everything?: boolean;
}

/** Chooses the lines to draw for the window's messages, and counts the messages that are hidden. */
export function spacetimeLines(
  trace: Trace,
  eventTable: EventTable,
  axis: TimeAxis,
  layout: SpacetimeLayout,
  { perMillisecond, folds, everything = false }: LineOptions,
): VisibleMessageLines {
  const found = candidates(eventTable, axis);
  const { messages } = eventTable;
  const isFolded = folded(folds);
  const counts = new Int32Array(RANKS);
  for (let i = 0; i < found.count; i++) {
    const m = found.at(i);
    if (!isFolded(messages, m)) counts[rankOf(messages, m)]++;
  }
  const admitted = everything ? { whole: RANKS, sampled: RANKS } : admit(counts, perMillisecond);
  const lines: SpacetimeLine[] = [];
  const density = new Array<number>(Math.ceil((axis.right - axis.left) / DENSITY_BIN_WIDTH_PX)).fill(0);
  const taken = new Set<number>();
  let hiddenHeartbeats = 0;
  let hiddenOthers = 0;
  // A long run may have 100,000 messages. Hidden ones are only counted.
  for (let i = 0; i < found.count; i++) {
    const m = found.at(i);
    if (isFolded(messages, m)) continue;
    const rank = rankOf(messages, m);
    if (rank < admitted.sampled) {
      const line = lineOf(eventTable, trace, layout, m);
      if (line === null) continue;
      if (rank < admitted.whole || isFirst(taken, axis, line)) {
        lines.push(line);
        continue;
      }
    }
    if (messages.kind[m] === HEARTBEAT) hiddenHeartbeats++;
    else hiddenOthers++;
    const column = Math.floor((timeToX(axis, messages.start[m]) - axis.left) / DENSITY_BIN_WIDTH_PX);
    if (column >= 0 && column < density.length) density[column]++;
  }
  return { lines, hiddenHeartbeats, hiddenOthers, density: hiddenHeartbeats + hiddenOthers > 0 ? density : [] };
}

function folded(folds: readonly TimeWindow[]): (messages: EventTable['messages'], m: number) => boolean {
  if (folds.length === 0) return () => false;
  const starts = folds.map(({ from }) => from);
  return ({ kind, start }, m) => {
    if (kind[m] !== HEARTBEAT) return false;
    const i = lowerBound(starts, starts.length, start[m]) - 1;
    return i >= 0 && start[m] < folds[i].to;
  };
}

/** How many ranks to draw completely (`whole`), and how many to draw at least a sample of (`sampled`). */
function admit(counts: ArrayLike<number>, perMillisecond: number): { whole: number; sampled: number } {
  let whole = 0;
  let sum = 0;
  while (whole < RANKS && perMillisecond >= MIN_SCALE_BY_RANK[whole] && sum + counts[whole] <= MAX_LINES)
    sum += counts[whole++];
  // The most important messages are always shown, at least as a sample.
  const sampled = Math.max(1, whole);
  return { whole, sampled };
}

function isFirst(taken: Set<number>, axis: TimeAxis, { from, to, start }: SpacetimeLine): boolean {
  const column = Math.floor((timeToX(axis, start) - axis.left) / MERGE_DISTANCE_PX);
  const place = ((column + 4096) * 32 + from) * 32 + to;
  if (taken.has(place)) return false;
  taken.add(place);
  return true;
}

/** The messages in flight during the window, in the order they were sent. */
interface Candidates {
  readonly count: number;
  at(i: number): number;
}

function candidates(eventTable: EventTable, { from, to }: TimeAxis): Candidates {
  const { events, messages, long, until } = eventTable;
  const row = lowerBound(events.at, events.count, from - LONG_FLIGHT_THRESHOLD);
  const next = lowerBound(events.at, events.count, to + 1);
  const start = row === 0 ? 0 : row < events.count ? events.sent[row] : messages.count;
  const end = next < events.count ? events.sent[next] : messages.count;
  const overlaps = (m: number) => messages.start[m] <= to && Math.min(messages.end[m], until) >= from;
  const earlier = new Set<number>();
  for (const m of [...long, ...eventTable.underWay()]) if (m < start && overlaps(m)) earlier.add(m);
  // A message that was sent inside the window always overlaps it, so only earlier ones need to be checked.
  const inside = sentFrom(eventTable, from);
  for (let m = start; m < Math.min(inside, end); m++) if (overlaps(m)) earlier.add(m);
  const before = [...earlier].sort((a, b) => a - b);
  const first = Math.max(start, Math.min(inside, end));
  const count = before.length + end - first;
  return { count, at: (i) => (i < before.length ? before[i] : first + i - before.length) };
}

/** The index of the first message sent at or after `time`. */
function sentFrom({ events, messages }: EventTable, time: number): number {
  const row = lowerBound(events.at, events.count, time);
  return row < events.count ? events.sent[row] : messages.count;
}

function rankOf(messages: EventTable['messages'], m: number): number {
  const kind = messages.kind[m];
  const response = messages.response[m] === 1;
  if (kind === HEARTBEAT) return messages.positive[m] === 0 ? 0 : response ? 4 : 3;
  if (kind === APPEND && messages.positive[m] === 1 && !isLost(messages.fate[m])) return 2;
  return kind === APPEND || kind === CLIENT ? 1 : 0;
}

function lineOf(
  { messages, until }: EventTable,
  trace: Trace,
  layout: SpacetimeLayout,
  m: number,
): SpacetimeLine | null {
  const from = laneOfServerOrClient(layout, messages.from[m]);
  const to = laneOfServerOrClient(layout, messages.to[m]);
  if (from === 0 || to === 0) return null;
  const fate = messages.fate[m];
  const [start, arrives] = [messages.start[m], messages.arrives[m]];
  const isOver = fate !== FATE_FLYING && !isLost(fate);
  // A lost message's line stops where the message was lost. If it had already reached its receiver and was waiting
  // there, the line runs its full length.
  const gone = fate === FATE_FLYING ? until : messages.end[m];
  const reach = isOver ? 1 : clamp((gone - start) / Math.max(1, arrives - start), 0, 1);
  return {
    message: m,
    from,
    to,
    start,
    end: isOver ? messages.end[m] : arrives,
    reach,
    rail: MESSAGE_FATES[fate] === 'cut' ? laneWherePartitionStopsMessage(trace.run, gone, from, to) : 0,
    kind: FLIGHT_KINDS[messages.kind[m]],
    term: messages.kind[m] === CLIENT ? 0 : termOfServerAt(trace, messages.from[m], start),
    response: messages.response[m] === 1,
    positive: messages.positive[m] === 2 ? null : messages.positive[m] === 1,
    entries: messages.entries[m],
    fate: MESSAGE_FATES[fate],
  };
}
