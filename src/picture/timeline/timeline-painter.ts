/**
 * Paints the static part of the timeline in three layers. The first gains each message when it ends, the second has the
 * messages in flight and is redrawn every time, and the third has the lanes, labels, and partition lines, which rarely
 * change. Elements on top cover everything after the play head, so playback alone repaints nothing.
 */

import type { MessageLine } from './message-lines';
import {
  type AnyCanvas,
  type Context2D,
  context2dOf,
  createOffscreenCanvas,
  type DrawingSurface,
  resizeCanvas,
} from './offscreen-canvas';
import { lanePeriodsOf, laneShapes, messageShapes, SHAPE_FONT, type Shape } from './timeline-drawing';
import { lanePartitionLinesOf } from './timeline-lanes';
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

  /** Paints up to the given time in microseconds. */
  paint(upTo: number, surface: DrawingSurface): void {
    const { view, past, lanes } = this;
    if (view === null) return;
    this.addMessages(view, upTo);
    this.paintLanes(view, upTo);
    const { layout, ratio } = view;
    const size = { width: Math.round(layout.width * ratio), height: Math.round(layout.height * ratio) };
    if (size.width === 0 || size.height === 0) return;
    surface(size, (pen) => {
      if (past !== null && past.width > 0) pen.drawImage(past, 0, 0);
      paintMessages(pen, view, this.lines.flying());
      if (lanes !== null && lanes.width > 0) pen.drawImage(lanes, 0, 0);
    });
  }

  private addMessages(view: TimelineView, upTo: number): void {
    const ended: MessageLine[] = [];
    this.lines.read(upTo, (line) => ended.push(line));
    const wasDense = this.dense;
    this.dense = this.lines.dense;
    if (this.past === null) return;
    if (!this.dense) paintMessages(context2dOf(this.past), view, ended);
    else if (!wasDense) resizeCanvas(this.past, view.layout.width, view.layout.height, view.ratio);
  }

  private paintLanes(view: TimelineView, upTo: number): void {
    const { layout, trace } = view;
    const periods = lanePeriodsOf(view, upTo).map((one) => one.length);
    const rails = layout.lanes.length === 0 ? [] : lanePartitionLinesOf(trace.run, upTo);
    const state = `${periods} ${rails.length} ${rails.at(-1)?.to} ${this.dense ? trace.keyframes.length : ''}`;
    if (this.lanes === null || state === this.laneState) return;
    this.laneState = state;
    resizeCanvas(this.lanes, layout.width, layout.height, view.ratio);
    paintShapes(context2dOf(this.lanes), view, laneShapes(view, upTo, this.dense));
  }
}

/** Messages can begin before the window and end after it, so they're clipped to it. */
function paintMessages(pen: Context2D | null, view: TimelineView, lines: readonly MessageLine[]): void {
  if (pen === null || lines.length === 0) return;
  const { axis, layout, ratio } = view;
  pen.save();
  pen.beginPath();
  pen.rect(axis.left * ratio, 0, (axis.right - axis.left) * ratio, layout.height * ratio);
  pen.clip();
  paintShapes(
    pen,
    view,
    lines.flatMap((line) => messageShapes(view, line)),
  );
  pen.restore();
}

function paintShapes(pen: Context2D | null, { ratio, palette }: TimelineView, shapes: readonly Shape[]): void {
  if (pen === null) return;
  pen.save();
  Object.assign(pen, { font: `${SHAPE_FONT} ${palette.font}`, textAlign: 'center', textBaseline: 'middle' });
  for (const { d, text, at, scale = 1, fill, stroke, width = 1, dash = [], opacity = 1 } of shapes) {
    pen.setTransform(ratio * scale, 0, 0, ratio * scale, ratio * (at?.x ?? 0), ratio * (at?.y ?? 0));
    pen.globalAlpha = opacity;
    const path = new Path2D(d);
    if (fill !== undefined) {
      pen.fillStyle = fill;
      if (text === undefined) pen.fill(path);
      else pen.fillText(text, 0, 0);
    }
    if (stroke === undefined) continue;
    pen.strokeStyle = stroke;
    pen.lineWidth = width;
    pen.setLineDash(dash);
    pen.stroke(path);
  }
  pen.restore();
}
