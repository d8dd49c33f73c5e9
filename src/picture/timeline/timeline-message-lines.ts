/**
 * Collects the messages in a time window as they happen, for drawing them and for finding the one under the pointer.
 */

import { transitionsBetween } from '../../engine/trace/trace-operations';
import {
  createMessageLineTracker,
  estimateTransitionCount,
  MAX_MESSAGE_LINES,
  type MessageLine,
  nearestMessageLine,
  trackMessageLines,
} from './message-lines';
import { timeToX } from './time-axis';
import { type TimelineMarker, timelineCommitMarker, timelineMarkersWithin } from './timeline-lanes';
import type { TimelineView } from './timeline-view';

/** Messages sent this long before the window may still end in it, in microseconds. */
const LOOKBACK = 100_000;
/** The minimum scale at which responses to heartbeats are shown, in pixels per millisecond. */
const MIN_SCALE_FOR_HEARTBEAT_RESPONSES = 1.9;
/** Below this scale, heartbeats would hide everything else. */
const MIN_SCALE_FOR_HEARTBEATS = 0.1;
/** With more lines per pixel than this, a block of color replaces them. */
const MAX_LINES_PER_PIXEL = 0.7;
const MIN_TRANSITIONS_FOR_ESTIMATE = 500;

export class TimelineMessageLines {
  readonly view: TimelineView;
  /** Whether the window has too many messages to draw. */
  dense: boolean;
  /** Whether the window has too many transitions to read. */
  private isUnread: boolean;
  /** Transitions read in the window. */
  private count = 0;
  /** Lines per transition, from the last count. */
  private share: number;
  private readonly tracker = createMessageLineTracker();
  private readUpTo: number;
  /** The visible messages that ended in the window. */
  private readonly ended: MessageLine[] = [];
  private readonly commits: TimelineMarker[] = [];

  /** @param before the messages of the previous window, which tell how dense this one will be */
  constructor(view: TimelineView, before: TimelineMessageLines | null) {
    this.view = view;
    this.share = before?.share ?? 0;
    this.readUpTo = Math.max(0, view.axis.from - LOOKBACK);
    const expected = expectedTransitions(view);
    this.isUnread = expected > MAX_MESSAGE_LINES;
    this.dense = this.isUnread || expected * this.share > MAX_LINES_PER_PIXEL * (view.axis.right - view.axis.left);
  }

  /** Reads up to the given time, in microseconds. Returns the messages to draw that have ended since the last call. */
  read(upTo: number): MessageLine[] {
    const { trace, axis } = this.view;
    const end = Math.min(upTo, axis.to);
    this.isUnread ||= estimateTransitionCount(trace, { from: axis.from, to: end }) > 1.5 * MAX_MESSAGE_LINES;
    this.dense ||= this.isUnread;
    if (this.isUnread || end <= this.readUpTo) return [];
    const known = this.ended.length;
    for (const transition of transitionsBetween(trace, this.readUpTo, end)) {
      this.count++;
      trackMessageLines(this.tracker, trace, transition, (line) => this.shows(line) && this.ended.push(line));
      const commit = timelineCommitMarker(transition);
      if (commit !== null && commit.at >= axis.from) this.commits.push(commit);
    }
    this.readUpTo = end;
    if (this.count >= MIN_TRANSITIONS_FOR_ESTIMATE) {
      this.share = this.ended.length / this.count;
      this.dense ||= this.ended.length > MAX_LINES_PER_PIXEL * (timeToX(axis, end) - axis.left);
    }
    return this.dense ? [] : this.ended.slice(known);
  }

  /** The visible messages in transit. */
  flying(): MessageLine[] {
    return this.dense ? [] : [...this.tracker.flying.values()].filter((line) => this.shows(line));
  }

  /** Every visible message in the window. */
  all(): MessageLine[] {
    return this.dense ? [] : [...this.ended, ...this.flying()];
  }

  /** The key moments and commits in the window, unsorted. */
  marks(upTo: number): TimelineMarker[] {
    const { trace, axis } = this.view;
    const commits = this.isUnread ? [] : this.commits;
    return [...timelineMarkersWithin(trace, { from: axis.from, to: Math.min(axis.to, upTo) }), ...commits];
  }

  /** The message whose line passes near a point, or null. */
  lineAt(point: { x: number; y: number }): MessageLine | null {
    return nearestMessageLine(this.all(), this.view.axis, this.view.layout.lanes, point);
  }

  private shows(line: MessageLine): boolean {
    const { axis, layout } = this.view;
    if (layout.lanes.length === 0) return false;
    if (line.kind !== 'heartbeat' || line.positive === false) return true;
    const scale = ((axis.right - axis.left) * 1000) / (axis.to - axis.from);
    return scale >= (line.response ? MIN_SCALE_FOR_HEARTBEAT_RESPONSES : MIN_SCALE_FOR_HEARTBEATS);
  }
}

/** Estimates the transitions in the window from the recent rate. */
function expectedTransitions({ trace, axis }: TimelineView): number {
  const span = axis.to - axis.from;
  const to = Math.min(axis.to, Math.max(axis.from, trace.horizon));
  const from = Math.max(0, to - span);
  return (estimateTransitionCount(trace, { from, to }) * span) / Math.max(to - from, span / 20);
}
