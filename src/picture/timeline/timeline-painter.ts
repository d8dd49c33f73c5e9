/**
 * Paints the static part of the timeline in three layers. The first gains each message when it ends, the second has the
 * messages in flight and is redrawn every time, and the third has the lanes, labels, and partition lines, which rarely
 * change. Elements on top cover everything after the play head, so playback alone repaints nothing.
 */

import type { MessageLine } from './message-lines';
import { clearCanvas, createPen, type Pen, paintShapes, showCanvas } from './offscreen-canvas';
import { type TimeAxis, timeToX } from './time-axis';
import { lanePeriodsOf, laneShapes, messageShapes, overviewShapes } from './timeline-drawing';
import { lanePartitionLinesOf } from './timeline-lanes';
import type { TimelineMessageLines } from './timeline-message-lines';
import type { TimelineView } from './timeline-view';

export class TimelinePainter {
  private readonly past = createPen();
  private readonly lanes = createPen();
  private readonly picture = createPen();
  private readonly strip = createPen();
  /** Keys for the states that the lanes and the overview strip were last painted from. */
  private painted = { lanes: '', strip: '' };

  /** Starts a new picture. */
  clear(view: TimelineView): void {
    this.painted = { lanes: '', strip: '' };
    clearCanvas(this.past, view);
  }

  /** Reads the messages up to the given time in microseconds, and paints up to it. */
  paint(lines: TimelineMessageLines, upTo: number, shown: HTMLCanvasElement | null): void {
    const { past, lanes, picture, painted } = this;
    const { view } = lines;
    paintMessages(past, view, lines.read(upTo));
    const periods = lanePeriodsOf(view, upTo).map((one) => one.length);
    const rails = view.layout.lanes.length === 0 ? [] : lanePartitionLinesOf(view.trace.run, upTo);
    const state = `${periods} ${rails.length} ${rails.at(-1)?.to} ${lines.dense ? view.trace.keyframes.length : ''}`;
    if (state !== painted.lanes) {
      painted.lanes = state;
      clearCanvas(lanes, view);
      paintShapes(lanes, view, laneShapes(view, upTo, lines.dense));
    }
    clearCanvas(picture, view);
    if (!lines.dense) picture.drawImage(past.canvas, 0, 0);
    paintMessages(picture, view, lines.flying());
    picture.drawImage(lanes.canvas, 0, 0);
    showCanvas(picture, shown);
  }

  paintOverview(view: TimelineView, whole: TimeAxis, upTo: number, shown: HTMLCanvasElement | null): void {
    const state = `${whole.to} ${Math.round(timeToX(whole, upTo) / 3)} ${view.trace.marks.length}`;
    if (state === this.painted.strip) return;
    this.painted.strip = state;
    clearCanvas(this.strip, view, view.layout.overviewHeight);
    paintShapes(this.strip, view, overviewShapes(view, whole, upTo));
    showCanvas(this.strip, shown);
  }
}

/** Messages can begin before the window and end after it, so they're clipped to it. */
function paintMessages(pen: Pen, view: TimelineView, lines: readonly MessageLine[]): void {
  if (lines.length === 0) return;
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
