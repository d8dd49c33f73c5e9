/**
 * The overview strip, which shows the whole run's leaders by term, its gaps without a leader, and its crashes,
 * partitions, and other failures.
 */

import { faultTimes } from './message-lines';
import { type AnyCanvas, type Context2D, context2dOf, createOffscreenCanvas, resizeCanvas } from './offscreen-canvas';
import { termColors } from './palette';
import { type TimeAxis, timeToX, xToTime } from './time-axis';
import { timelineEndTime } from './timeline-lanes';
import type { TimelineView } from './timeline-view';

/** Converts between times and positions on the strip. */
export class TimelineOverviewScale {
  private plan: TimelineView | null = null;
  private axis: TimeAxis | null = null;

  show(plan: TimelineView): void {
    this.plan = plan;
    this.reach(0);
  }

  /** Extends the scale up to the given time, in microseconds. */
  reach(upTo: number): void {
    if (this.plan === null) return;
    const { axis, layout } = this.plan;
    this.axis = { from: 0, to: timelineEndTime(upTo, axis.to - axis.from), left: layout.left, right: layout.right };
  }

  /** Whether the strip is hidden, which it is when the whole run fits in the window. */
  get hidden(): boolean {
    const { plan, axis } = this;
    return plan === null || axis === null || axis.to <= plan.axis.to - plan.axis.from;
  }

  get current(): TimeAxis | null {
    return this.axis;
  }

  xOf(time: number): number {
    return this.axis === null ? 0 : timeToX(this.axis, Math.min(time, this.axis.to));
  }

  timeAt(x: number): number {
    return this.axis === null ? 0 : Math.max(0, xToTime(this.axis, x));
  }

  /** The visible window on the strip. */
  window(): { readonly from: number; readonly width: number } {
    const from = this.xOf(this.plan?.axis.from ?? 0);
    return { from, width: Math.max(4, this.xOf(this.plan?.axis.to ?? 0) - from) };
  }
}

export class TimelineOverviewPainter {
  private readonly scale: TimelineOverviewScale;
  private readonly sheet: AnyCanvas | null = createOffscreenCanvas();
  private view: TimelineView | null = null;
  private painted = '';

  constructor(scale: TimelineOverviewScale) {
    this.scale = scale;
  }

  show(view: TimelineView): void {
    this.view = view;
    this.painted = '';
    this.scale.show(view);
  }

  /** Paints up to the given time. Returns the canvas, or null if there's nothing to show. */
  paint(upTo: number): AnyCanvas | null {
    const { view, sheet, scale } = this;
    scale.reach(upTo);
    const axis = scale.current;
    if (view === null || sheet === null || axis === null || scale.hidden) return null;
    const state = `${axis.to} ${Math.round(timeToX(axis, upTo) / 3)} ${view.trace.marks.length}`;
    if (state === this.painted) return sheet;
    this.painted = state;
    resizeCanvas(sheet, view.layout.width, view.layout.overviewHeight, view.ratio);
    const pen = context2dOf(sheet);
    if (pen === null) return null;
    pen.save();
    pen.scale(view.ratio, view.ratio);
    drawOverview(pen, view, axis, upTo);
    pen.restore();
    return sheet;
  }
}

function drawOverview(pen: Context2D, { palette, layout, trace }: TimelineView, axis: TimeAxis, upTo: number): void {
  const height = layout.overviewHeight;
  pen.fillStyle = palette.rule;
  pen.fillRect(axis.left, height / 2 - 0.75, axis.right - axis.left, 1.5);
  pen.clearRect(axis.left, 0, timeToX(axis, upTo) - axis.left, height);
  pen.fillStyle = palette.soft;
  pen.fillRect(axis.left, height / 2 - 0.5, timeToX(axis, upTo) - axis.left, 1);
  for (const [i, { from, leader, term }] of trace.leadership.entries()) {
    if (leader === null) continue;
    const to = trace.leadership[i + 1]?.from ?? upTo;
    const { fill, line } = termColors(palette, term);
    const x = timeToX(axis, from);
    const width = Math.max(1, timeToX(axis, to) - x);
    pen.fillStyle = fill;
    pen.fillRect(x, 0, width, height);
    pen.strokeStyle = line;
    pen.lineWidth = 1;
    if (width > 3) pen.strokeRect(x + 0.5, 0.5, width - 1, height - 1);
  }
  pen.fillStyle = palette.fault;
  for (const time of faultTimes(trace, upTo)) pen.fillRect(timeToX(axis, time) - 0.75, 0, 1.5, height);
}
