/** Canvases outside of the page, and helpers that draw on any canvas. */

export type Context2D = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;
export type AnyCanvas = HTMLCanvasElement | OffscreenCanvas;

/** Creates an offscreen canvas, or returns null if the environment has no canvas support. */
export function createOffscreenCanvas(): AnyCanvas | null {
  if (typeof OffscreenCanvas !== 'undefined') return new OffscreenCanvas(1, 1);
  return typeof document === 'undefined' ? null : document.createElement('canvas');
}

export const context2dOf = (sheet: AnyCanvas) => sheet.getContext('2d') as Context2D | null;

/** Resizes a canvas to `width` by `height` CSS pixels, with `ratio` device pixels for each, and clears it. */
export function resizeCanvas(sheet: AnyCanvas, width: number, height: number, ratio: number): void {
  const [w, h] = [Math.round(width * ratio), Math.round(height * ratio)];
  if (sheet.width === w && sheet.height === h) context2dOf(sheet)?.clearRect(0, 0, w, h);
  else {
    sheet.width = w;
    sheet.height = h;
  }
}

/** Clears an area for a picture of the given size in device pixels, and calls `draw`. */
export type DrawingSurface = (
  size: { readonly width: number; readonly height: number },
  draw: (pen: Context2D) => void,
) => void;

/**
 * Draws offscreen and hands the result to a visible canvas as a bitmap. The browser can reuse a bitmap, but it would
 * copy a canvas that was drawn on directly for every frame.
 */
export function bitmapDrawingSurface(shown: HTMLCanvasElement): DrawingSurface {
  if (typeof OffscreenCanvas === 'undefined') return directDrawingSurface(shown);
  let pen: OffscreenCanvasRenderingContext2D | null = null;
  return ({ width, height }, draw) => {
    if (pen !== null && pen.canvas.width === width && pen.canvas.height === height) pen.reset();
    else pen = new OffscreenCanvas(width, height).getContext('2d');
    if (pen === null) return;
    draw(pen);
    if (shown.width !== width) shown.width = width;
    if (shown.height !== height) shown.height = height;
    shown.getContext('bitmaprenderer')?.transferFromImageBitmap(pen.canvas.transferToImageBitmap());
  };
}

/** Draws on the canvas directly. */
function directDrawingSurface(sheet: AnyCanvas): DrawingSurface {
  return ({ width, height }, draw) => {
    resizeCanvas(sheet, width, height, 1);
    const pen = context2dOf(sheet);
    if (pen === null) return;
    pen.save();
    draw(pen);
    pen.restore();
  };
}
