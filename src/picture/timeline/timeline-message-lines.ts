/**
 * Collects the messages in a time window as they happen, for drawing them and for finding the one under the pointer.
 */

import {
  createMessageLineTracker,
  estimateTransitionCount,
  MAX_MESSAGE_LINES,
  type MessageLine,
  type MessageLineTracker,
  nearestMessageLine,
  trackMessageLines,
  transitionsForMessageLines,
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
  /** Whether the window has too many messages to draw. */
  dense = false;
  /** Whether the window has too many transitions to read. */
  private isUnread = false;
  /** Transitions read in the window, and the lines they produced. */
  private count = 0;
  private lines = 0;
  /** Lines per transition, from the last count. */
  private share = 0;
  private view: TimelineView | null = null;
  private tracker: MessageLineTracker = createMessageLineTracker();
  private readUpTo = 0;
  /** Messages that ended in the window. */
  private ended: MessageLine[] = [];
  private commits: TimelineMarker[] = [];

  /** Changes the window. Call `read` to fill it. */
  show(view: TimelineView): void {
    this.view = view;
    this.forget();
    this.readUpTo = Math.max(0, view.axis.from - LOOKBACK);
    const expected = expectedTransitions(view);
    this.isUnread = expected > MAX_MESSAGE_LINES;
    this.dense = this.isUnread || expected * this.share > MAX_LINES_PER_PIXEL * (view.axis.right - view.axis.left);
  }

  /** Reads up to the given time, in microseconds. Calls `done` for each visible message that ends. */
  read(upTo: number, done: (line: MessageLine) => void = () => {}): void {
    const { view } = this;
    if (view === null || this.isUnread) return;
    const { trace, axis } = view;
    const end = Math.min(upTo, axis.to);
    if (estimateTransitionCount(trace, { from: axis.from, to: end }) > 1.5 * MAX_MESSAGE_LINES) {
      this.isUnread = true;
      this.dense = true;
      this.forget();
      return;
    }
    if (end <= this.readUpTo) return;
    for (const transition of transitionsForMessageLines(trace, this.readUpTo, end)) {
      this.count++;
      trackMessageLines(this.tracker, trace, transition, (line) => {
        this.ended.push(line);
        if (!this.shows(line)) return;
        this.lines++;
        if (!this.dense) done(line);
      });
      const commit = timelineCommitMarker(transition);
      if (commit !== null && commit.at >= axis.from) this.commits.push(commit);
    }
    this.readUpTo = end;
    if (this.count < MIN_TRANSITIONS_FOR_ESTIMATE) return;
    this.share = this.lines / this.count;
    this.dense ||= this.lines > MAX_LINES_PER_PIXEL * (timeToX(axis, end) - axis.left);
  }

  /** The visible messages in transit. */
  flying(): MessageLine[] {
    return this.dense ? [] : [...this.tracker.flying.values()].filter((line) => this.shows(line));
  }

  /** Every visible message in the window. */
  all(): MessageLine[] {
    return this.dense ? [] : [...this.ended.filter((line) => this.shows(line)), ...this.flying()];
  }

  /** The key moments and commits in the window, unsorted. */
  marks(upTo: number): TimelineMarker[] {
    if (this.view === null) return [];
    const { trace, axis } = this.view;
    return [...timelineMarkersWithin(trace, { from: axis.from, to: Math.min(axis.to, upTo) }), ...this.commits];
  }

  /** The message whose line passes near a point, or null. */
  lineAt(point: { x: number; y: number }): MessageLine | null {
    return this.view && nearestMessageLine(this.all(), this.view.axis, this.view.layout.lanes, point);
  }

  private shows(line: MessageLine): boolean {
    const { view } = this;
    if (view === null || view.layout.lanes.length === 0) return false;
    if (line.kind !== 'heartbeat' || line.positive === false) return true;
    const { axis } = view;
    const scale = ((axis.right - axis.left) * 1000) / (axis.to - axis.from);
    return scale >= (line.response ? MIN_SCALE_FOR_HEARTBEAT_RESPONSES : MIN_SCALE_FOR_HEARTBEATS);
  }

  private forget(): void {
    this.tracker = createMessageLineTracker();
    this.ended = [];
    this.commits = [];
    this.count = 0;
    this.lines = 0;
  }
}

/** Estimates the transitions in the window from the recent rate. */
function expectedTransitions({ trace, axis }: TimelineView): number {
  const span = axis.to - axis.from;
  const to = Math.min(axis.to, Math.max(axis.from, trace.horizon));
  const from = Math.max(0, to - span);
  return (estimateTransitionCount(trace, { from, to }) * span) / Math.max(to - from, span / 20);
}
