/** The pictures of the drawing worker. Each depends only on the trace and the instant. */

import { frameAt } from '../../engine/trace/frame-at';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import { type StageLinkGeometry, stageLinkGeometry } from '../scene/message-sprites';
import { timeToX } from '../scene/time/time-axis';
import { AnimatedStageCanvas } from './animated-stage-canvas';
import type { CanvasStyles } from './canvas-styles';
import { drawAnimatedStageLayer, type StageDrawOptions } from './draw-animated-stage-layer';
import type { InstantToDraw, WorkerPictureKind } from './drawing-worker-messages';
import { type AnyCanvas, type Context2D, type DrawingSurface, directDrawingSurface } from './offscreen-canvas';
import type { TimelineDrawOptions } from './timeline-draw-options';
import { TimelineMessageLines } from './timeline-message-lines';
import { TimelineOverviewPainter, TimelineOverviewScale } from './timeline-overview-painter';
import { TimelinePainter } from './timeline-painter';

export interface WorkerPicture {
  readonly kind: WorkerPictureKind;
  draw(trace: Trace, at: InstantToDraw): void;
}

/** The moving marks of the stage. */
export class StageWorkerPicture implements WorkerPicture {
  readonly kind = 'stage';
  private readonly canvas: OffscreenCanvas;
  private readonly motion: AnimatedStageCanvas | null;
  private plan: StageDrawOptions | null = null;
  private links: StageLinkGeometry | null = null;

  constructor(canvas: OffscreenCanvas, looks: CanvasStyles) {
    this.canvas = canvas;
    const pen = canvas.getContext('2d');
    this.motion = pen === null ? null : new AnimatedStageCanvas(pen, looks);
  }

  show(plan: StageDrawOptions | null): void {
    const { canvas } = this;
    this.plan = plan;
    if (plan === null) return;
    this.links = stageLinkGeometry(plan.layout, plan.walls);
    if (canvas.width !== plan.width) canvas.width = plan.width;
    if (canvas.height !== plan.height) canvas.height = plan.height;
  }

  draw(trace: Trace, { time }: InstantToDraw): void {
    const { motion, plan, links } = this;
    if (motion !== null && plan !== null && links !== null)
      drawAnimatedStageLayer(motion, frameAt(trace, time), links, plan);
  }
}

/** The timeline with its play head and covers. */
export class TimelineWorkerPicture implements WorkerPicture {
  readonly kind = 'timeline';
  private readonly surface: DrawingSurface;
  private readonly painter = new TimelinePainter(new TimelineMessageLines());
  private readonly scale = new TimelineOverviewScale();
  private readonly overview = new TimelineOverviewPainter(this.scale);
  private plan: TimelineDrawOptions | null = null;
  private trace: Trace | null = null;
  private lastDrawKey = '';

  constructor(canvas: OffscreenCanvas) {
    this.surface = directDrawingSurface(canvas);
  }

  show(plan: TimelineDrawOptions): void {
    this.plan = plan;
    this.trace = null;
  }

  /** Redraws only when the play head or the simulated part has moved by a pixel. */
  draw(trace: Trace, { time, known }: InstantToDraw): void {
    const { plan } = this;
    if (plan === null) return;
    if (trace !== this.trace) {
      this.trace = trace;
      this.painter.show({ ...plan, trace });
      this.overview.show({ ...plan, trace });
      this.lastDrawKey = '';
    }
    const place = (at: number) => Math.round(timeToX(plan.axis, at) * plan.ratio);
    const state = `${place(time)} ${place(known)} ${trace.marks.length}`;
    if (state === this.lastDrawKey) return;
    this.lastDrawKey = state;
    const strip = this.overview.paint(known);
    this.painter.paint(known, this.surface, (pen) => {
      drawProgress(pen, plan, time, known);
      if (strip !== null) drawStrip(pen, plan, strip, this.scale, time);
    });
  }
}

// The moving parts of the timeline: covers of the future, the play head, and the overview strip.

const TRACK_HEIGHT_PX = 5;
/** The opacity of the cover over the simulated future. */
const FUTURE_COVER_OPACITY = 0.68;

/** Draws covers, track and play head. `known` is how far the run is simulated; both times are in microseconds. */
function drawProgress(pen: Context2D, plan: TimelineDrawOptions, time: number, known: number): void {
  const { axis, layout, palette, ratio } = plan;
  const place = (at: number) => clamp(timeToX(axis, at), axis.left, axis.right);
  const [now, end] = [place(time), place(Math.max(time, known))];
  const [top, bottom] = [layout.scrubber - TRACK_HEIGHT_PX / 2, layout.scrubber + 3];
  pen.save();
  pen.scale(ratio, ratio);
  pen.fillStyle = palette.surface;
  pen.globalAlpha = FUTURE_COVER_OPACITY;
  if (end > now) pen.fillRect(now, 0, end - now, bottom);
  pen.globalAlpha = 1;
  pen.fillRect(end, 0, axis.right - end, bottom);
  pen.fillStyle = palette.rule;
  for (const y of layout.lanes) pen.fillRect(end, y, axis.right - end, 1);
  pen.fillStyle = palette.track;
  pen.fillRect(now, top, axis.right - now, TRACK_HEIGHT_PX);
  pen.fillStyle = palette.ink;
  pen.beginPath();
  pen.roundRect(axis.left, top, now - axis.left, TRACK_HEIGHT_PX, [3, 0, 0, 3]);
  pen.fill();
  if (time >= axis.from && time <= axis.to) drawHead(pen, plan, now);
  pen.restore();
}

function drawHead(pen: Context2D, { layout, palette }: TimelineDrawOptions, x: number): void {
  pen.fillStyle = palette.ink;
  pen.fillRect(x - 0.75, 2, 1.5, layout.scrubber);
  pen.fillStyle = palette.surface;
  pen.strokeStyle = palette.ink;
  pen.lineWidth = 2.25;
  pen.beginPath();
  pen.arc(x, layout.scrubber, 7.875, 0, 2 * Math.PI);
  pen.fill();
  pen.stroke();
}

/** The overview strip of the whole run, with the visible window and the play head. */
function drawStrip(
  pen: Context2D,
  plan: TimelineDrawOptions,
  picture: AnyCanvas,
  scale: TimelineOverviewScale,
  time: number,
): void {
  const { layout, palette, ratio } = plan;
  pen.drawImage(picture, 0, Math.round(layout.overview * ratio));
  pen.save();
  pen.scale(ratio, ratio);
  const { from, width } = scale.window();
  const [top, height] = [layout.overview - 3, layout.overviewHeight + 6];
  pen.strokeStyle = palette.ink;
  pen.lineWidth = 1.5;
  pen.beginPath();
  pen.roundRect(from + 0.75, top + 0.75, width - 1.5, height - 1.5, 2.25);
  pen.stroke();
  pen.fillStyle = palette.ink;
  pen.fillRect(scale.xOf(time) - 1, top, 2, height);
  pen.restore();
}
