/** Converts transitions into the slanted lines that show messages. Times are in microseconds of virtual time. */

import { bisector } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import { isServerToServerPacket } from '../../engine/sim';
import { flightAppearance, type ServerMessageKind } from '../../engine/trace/message-kinds';
import type { KeyMomentType, Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import { type TimeAxis, type TimeWindow, timeToX } from './time-axis';
import { laneWherePartitionStopsMessage, termOfServerAt } from './timeline-lanes';

type Transition = Trace['tail'][number];
type Flight = NonNullable<Transition['flight']>;

export interface MessageLine {
  readonly key: number;
  readonly from: ServerId;
  readonly to: ServerId;
  readonly kind: ServerMessageKind;
  /** The sender's term when it sent the message. */
  readonly term: number;
  readonly response: boolean;
  /** Whether a response grants the vote or reports success; null for requests. */
  readonly positive: boolean | null;
  /** The number of entries in the message. */
  readonly entries: number;
  readonly start: number;
  /** When the message arrives, or would have arrived. */
  readonly end: number;
  /** How far the message got, from 0 to 1. This is less than 1 only if it was lost on the way. */
  readonly reach: number;
  /** The lane above the partition line that stopped the message, or 0 if none did. */
  readonly rail: number;
  /** In a cluster's log files, a message without a logged reply may still have arrived, so its fate is unknown. */
  readonly fate: 'flying' | 'arrived' | 'lost' | 'unknown';
}

/** State kept while reading transitions in order. */
export interface MessageLineTracker {
  /** Messages in transit, by flight key. */
  readonly flying: Map<number, MessageLine>;
  /** The IDs of heartbeats, for recognizing their responses. */
  readonly heartbeats: Set<number>;
}

export function createMessageLineTracker(): MessageLineTracker {
  return { flying: new Map(), heartbeats: new Set() };
}

/** Reads the next transition. Calls `ended` with each message that ends in it. */
export function trackMessageLines(
  tracker: MessageLineTracker,
  trace: Trace,
  transition: Transition,
  ended: (line: MessageLine) => void,
): void {
  const { flight, kind, at } = transition;
  const finish = (ending: Flight, fate: 'arrived' | 'lost') => {
    // If a message was queued at its destination, its line already ended on arrival. If it was sent before tracking
    // began, create its line now.
    const line = tracker.flying.get(ending.key) ?? (at > ending.arrivesAt ? null : lineOf(trace, tracker, ending));
    tracker.flying.delete(ending.key);
    if (line === null) return;
    const reach = clamp((at - ending.sentAt) / Math.max(1, ending.arrivesAt - ending.sentAt));
    // A message delivered early by the reader ends now.
    if (fate === 'arrived') ended({ ...line, end: at, fate });
    else if (trace.source.origin?.format === 'logs') ended({ ...line, reach, fate: 'unknown' });
    else ended({ ...line, reach, fate, rail: laneWherePartitionStopsMessage(trace.run, at, line.from, line.to) });
  };
  if (flight !== null && (kind === 'deliver' || kind === 'wait')) finish(flight, 'arrived');
  if (flight !== null && kind === 'lose') finish(flight, 'lost');
  for (const event of transition.events) {
    if (event.type === 'lose') finish(event.flight, 'lost');
    const line = event.type === 'send' || event.type === 'duplicate' ? lineOf(trace, tracker, event.flight) : null;
    if (line !== null) tracker.flying.set(line.key, line);
  }
}

function lineOf(trace: Trace, tracker: MessageLineTracker, flight: Flight): MessageLine | null {
  const { packet } = flight;
  if (!isServerToServerPacket(packet)) return null;
  const { kind, positive, entries } = flightAppearance(trace.kit, packet, tracker.heartbeats);
  if (kind === 'heartbeat' && positive === null) tracker.heartbeats.add(packet.id);
  return {
    key: flight.key,
    from: packet.from,
    to: packet.to,
    kind,
    term: termOfServerAt(trace, packet.from, flight.sentAt),
    response: positive !== null,
    positive,
    entries,
    start: flight.sentAt,
    end: flight.arrivesAt,
    reach: 1,
    rail: 0,
    fate: 'flying',
  };
}

/** A line as drawn, from lane to lane. */
export interface LineSegment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** The distance between the end of a line and the center of the lane, so that the lane stays clear. */
const LANE_CLEARANCE_PX = 4.5;

/** The fields that determine a line's position. `from` and `to` are lanes, numbered from 1. */
export type MessageLineEnds = Pick<MessageLine, 'from' | 'to' | 'start' | 'end' | 'reach' | 'rail'>;

/** The segment to draw for a message. `lanes` holds the vertical center of each lane in pixels, starting with S1. */
export function messageLineSegment(line: MessageLineEnds, axis: TimeAxis, lanes: readonly number[]): LineSegment {
  const down = line.to > line.from ? 1 : -1;
  const y1 = lanes[line.from - 1] + down * LANE_CLEARANCE_PX;
  const y2 = lanes[line.to - 1] - down * LANE_CLEARANCE_PX;
  const x1 = timeToX(axis, line.start);
  const x2 = timeToX(axis, line.end);
  const end = line.rail === 0 ? y1 + (y2 - y1) * line.reach : (lanes[line.rail - 1] + lanes[line.rail]) / 2;
  return { x1, y1, x2: x1 + (x2 - x1) * line.reach, y2: end };
}

/** The line nearest to a point, within `reach` pixels. Heartbeats count as slightly farther away than they are. */
export function nearestMessageLine<Line extends MessageLineEnds & { readonly kind: string }>(
  lines: Iterable<Line>,
  axis: TimeAxis,
  lanes: readonly number[],
  point: { readonly x: number; readonly y: number },
  reach = 7,
): Line | null {
  let best: Line | null = null;
  let least = reach;
  for (const line of lines) {
    const away = distanceTo(messageLineSegment(line, axis, lanes), point) + (line.kind === 'heartbeat' ? 1.5 : 0);
    if (away < least) [best, least] = [line, away];
  }
  return best;
}

function distanceTo({ x1, y1, x2, y2 }: LineSegment, { x, y }: { x: number; y: number }): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const t = clamp(((x - x1) * dx + (y - y1) * dy) / Math.max(1e-9, dx * dx + dy * dy), 0, 1);
  return Math.hypot(x - x1 - t * dx, y - y1 - t * dy);
}

// Data for the overview of the whole run, including its event rate. Times are in microseconds of virtual time.

/** Individual messages aren't drawn in a time window with more transitions than this. */
export const MAX_MESSAGE_LINES = 8000;

const FAULTS: ReadonlySet<KeyMomentType> = new Set(['crash', 'cut', 'pause', 'message']);

/** The times of crashes, partitions, and other failures, up to `upTo`. */
export function faultTimes(trace: Trace, upTo: number): number[] {
  return trace.marks.filter(({ type, at }) => FAULTS.has(type) && at <= upTo).map(({ at }) => at);
}

/** Estimates the number of transitions in a window without simulating it. */
export function estimateTransitionCount(trace: Trace, { from, to }: TimeWindow): number {
  return transitionsBefore(trace, to) - transitionsBefore(trace, from);
}

/** Transitions per second of virtual time, for windows that hold too many to draw. */
export function transitionDensity(trace: Trace, shown: TimeWindow): (TimeWindow & { readonly rate: number })[] {
  const { keyframes, head } = trace;
  const points = [...keyframes, head].filter(({ time }, i, all) => i === 0 || time > all[i - 1].time);
  // Merge the latest period with the previous one until it's long enough to measure.
  const [a, b, c] = points.slice(-3).map(({ time }) => time);
  if (c - b < (b - a) / 4) points.splice(-2, 1);
  const stretches: (TimeWindow & { rate: number })[] = [];
  for (let i = 1; i < points.length; i++) {
    const [a, b] = [points[i - 1], points[i]];
    if (b.time <= shown.from || a.time >= shown.to) continue;
    stretches.push({ from: a.time, to: b.time, rate: ((b.transitions - a.transitions) * 1e6) / (b.time - a.time) });
  }
  return stretches;
}

function transitionsBefore({ keyframes, head }: Trace, time: number): number {
  if (time >= head.time) return head.transitions;
  const low = Math.max(0, bisector((keyframe: Trace['head']) => keyframe.time).right(keyframes, time) - 1);
  const a = keyframes[low];
  const b = keyframes[low + 1] ?? head;
  if (b.time <= a.time || time <= a.time) return a.transitions;
  return a.transitions + ((b.transitions - a.transitions) * (time - a.time)) / (b.time - a.time);
}
