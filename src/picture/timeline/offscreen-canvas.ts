/** Canvases outside of the page, and the painting of shapes on them. */
import { SHAPE_FONT, type Shape } from './timeline-drawing';
import type { TimelineView } from './timeline-view';

export type Pen = OffscreenCanvasRenderingContext2D;

export const createPen = (): Pen => new OffscreenCanvas(1, 1).getContext('2d')!;

/** Clears a canvas, and makes it as wide as the view and `height` CSS pixels tall. */
export function clearCanvas(pen: Pen, { layout, ratio }: TimelineView, height = layout.height): void {
  const [w, h] = [layout.width, height].map((length) => Math.max(1, Math.round(length * ratio)));
  if (pen.canvas.width === w && pen.canvas.height === h) pen.clearRect(0, 0, w, h);
  else Object.assign(pen.canvas, { width: w, height: h });
}

/**
 * Hands a picture to a visible canvas as a bitmap. The browser can reuse a bitmap, but it would copy a canvas that was
 * drawn on directly for every frame.
 */
export function showCanvas({ canvas }: Pen, shown: HTMLCanvasElement | null): void {
  if (shown === null) return;
  if (shown.width !== canvas.width) shown.width = canvas.width;
  if (shown.height !== canvas.height) shown.height = canvas.height;
  shown.getContext('bitmaprenderer')?.transferFromImageBitmap(canvas.transferToImageBitmap());
}

export function paintShapes(pen: Pen, { ratio, palette }: TimelineView, shapes: readonly Shape[]): void {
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
