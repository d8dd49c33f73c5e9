/**
 * Paints the static part of the timeline in three layers. The first gains each message when it ends, the second has the
 * messages in flight and is redrawn every time, and the third has the lanes, labels, and partition lines, which rarely
 * change. Elements on top cover everything after the play head, so playback alone repaints nothing.
 */

import type { ServerRolePeriod } from '../../engine/trace/trace-types';
import { transitionDensity } from './message-lines';
import {
  type AnyCanvas,
  type Context2D,
  context2dOf,
  createOffscreenCanvas,
  type DrawingSurface,
  resizeCanvas,
} from './offscreen-canvas';
import { timeToX } from './time-axis';
import { drawLaneLabel, drawMessageLine, drawPartitionLine, drawTimelineLane } from './timeline-drawing';
import {
  knownPartsOf,
  type LanePartitionLine,
  laneLabels,
  lanePartitionLinesOf,
  rolePeriodsWithin,
} from './timeline-lanes';
import type { TimelineMessageLines } from './timeline-message-lines';
import type { TimelineView } from './timeline-view';

export class TimelinePainter {
  private readonly lines: TimelineMessageLines;
  private view: TimelineView | null = null;
  private readonly past: AnyCanvas | null = createOffscreenCanvas();
  private readonly lanes: AnyCanvas | null = createOffscreenCanvas();
  /** A key for the state that the lanes were last painted from. */
  private laneState = '';
  private dense = false;

  /** @param lines the messages of the window, updated by `show` and `paint` */
  constructor(lines: TimelineMessageLines) {
    this.lines = lines;
  }

  /** Starts a new picture. Call `paint` to draw it. */
  show(view: TimelineView): void {
    this.view = view;
    this.laneState = '';
    this.lines.show(view);
    this.dense = this.lines.dense;
    if (this.past !== null) resizeCanvas(this.past, view.layout.width, view.layout.height, view.ratio);
  }

  /**
   * Paints up to the given time in microseconds.
   *
   * @param over draws on top, in device pixels
   */
  paint(upTo: number, surface: DrawingSurface, over: (pen: Context2D) => void = () => {}): void {
    const { view, past, lanes } = this;
    if (view === null) return;
    this.addMessages(view, upTo);
    this.paintLanes(view, upTo);
    const { layout, ratio } = view;
    const size = { width: Math.round(layout.width * ratio), height: Math.round(layout.height * ratio) };
    if (size.width === 0 || size.height === 0) return;
    surface(size, (pen) => {
      if (past !== null && past.width > 0) pen.drawImage(past, 0, 0);
      this.paintLive(view, pen);
      if (lanes !== null && lanes.width > 0) pen.drawImage(lanes, 0, 0);
      over(pen);
    });
  }

  private addMessages(view: TimelineView, upTo: number): void {
    const pen = this.past === null ? null : context2dOf(this.past);
    if (pen !== null) clip(pen, view);
    this.lines.read(upTo, (line) => {
      if (pen !== null) drawMessageLine(pen, view.palette, view.axis, view.layout, line);
    });
    pen?.restore();
    if (this.lines.dense && !this.dense && this.past !== null) {
      resizeCanvas(this.past, view.layout.width, view.layout.height, view.ratio);
    }
    this.dense = this.lines.dense;
  }

  private paintLive(view: TimelineView, pen: Context2D): void {
    clip(pen, view);
    for (const line of this.lines.flying()) drawMessageLine(pen, view.palette, view.axis, view.layout, line);
    pen.restore();
  }

  /** Paints the lanes to the end of the window, so that they don't need repainting as the run grows. */
  private paintLanes(view: TimelineView, upTo: number): void {
    const { axis, layout, trace } = view;
    const spans = layout.lanes.map((_, i) =>
      rolePeriodsWithin(trace.spans[i] ?? [], { from: axis.from, to: Math.min(axis.to, upTo + 1) }),
    );
    const rails = layout.lanes.length === 0 ? [] : lanePartitionLinesOf(trace.run, upTo);
    const state = `${spans.map((one) => one.length)} ${rails.length} ${rails.at(-1)?.to} ${this.dense ? trace.keyframes.length : ''}`;
    if (this.lanes === null || state === this.laneState) return;
    this.laneState = state;
    resizeCanvas(this.lanes, layout.width, layout.height, view.ratio);
    const pen = context2dOf(this.lanes);
    if (pen !== null) drawLanes(pen, view, spans, rails, this.dense);
  }
}

function drawLanes(
  pen: Context2D,
  view: TimelineView,
  spans: readonly (readonly ServerRolePeriod[])[],
  rails: readonly LanePartitionLine[],
  dense: boolean,
): void {
  const { palette, axis, layout } = view;
  const hasTermZero = view.trace.kit.hasRoles;
  clip(pen, view);
  if (dense) drawDensity(pen, view);
  for (const rail of rails) drawPartitionLine(pen, palette, axis, layout, rail);
  layout.lanes.forEach((y, i) => {
    for (const span of knownPartsOf(spans[i], view.trace, i + 1)) drawTimelineLane(pen, palette, axis, span, y);
  });
  pen.restore();
  // Labels at the left edge reach beyond the plot.
  pen.save();
  pen.scale(view.ratio, view.ratio);
  // Draw badges last, so that they cover their neighbors' chips when the lanes are close together.
  const labels = layout.lanes.flatMap((y, i) => laneLabels(spans[i], axis, hasTermZero).map((label) => ({ label, y })));
  labels.sort((a, b) => Number(a.label.badge !== null) - Number(b.label.badge !== null));
  for (const { label, y } of labels) drawLaneLabel(pen, palette, layout, label, y);
  pen.restore();
}

/** The event rate, as a tint behind the lanes. */
function drawDensity(pen: Context2D, { trace, axis, layout, palette }: TimelineView): void {
  const top = layout.lanes[0];
  const bottom = layout.lanes[layout.lanes.length - 1];
  pen.fillStyle = palette.soft;
  for (const { from, to, rate } of transitionDensity(trace, axis)) {
    const x = Math.max(axis.left, timeToX(axis, from));
    pen.globalAlpha = Math.min(0.22, 0.05 + rate / 12_000);
    // Like the lanes, the tint extends to the end of the window, so that it doesn't need repainting as the run grows.
    const end = to >= trace.head.time ? axis.right : Math.min(axis.right, timeToX(axis, to));
    pen.fillRect(x, top, end - x, bottom - top);
  }
  pen.globalAlpha = 1;
}

/** Saves the state of the canvas, and clips to the window. */
function clip(pen: Context2D, { axis, layout, ratio }: TimelineView): void {
  pen.save();
  pen.scale(ratio, ratio);
  pen.beginPath();
  pen.rect(axis.left, 0, axis.right - axis.left, layout.height);
  pen.clip();
}
