/** Renders a GIF that loops. */
import { drawFrame, eachFrame, type VideoJob } from './render-video';

/** The last index of a palette lets the frame before show through. */
const UNCHANGED = 255;
/** The colour of the first pixel is kept exactly. Rounded, it would leave a trace of all that has moved. */
const BACKGROUND = 254;

/** Null if cancelled. */
export async function renderGif(job: Required<VideoJob>): Promise<Blob | null> {
  const [width, height] = [job.width, job.height].map((length) => Math.round(length * job.scale));
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D;
  const library = await import('gifenc');
  const gif = library.GIFEncoder();
  let before = new Uint32Array(width * height);
  /** A frame is written when it is known how long it stays. */
  let write = (_until: number) => {};
  const isWhole = await eachFrame(job, async (picture, isNew, n) => {
    if (!isNew) return;
    write(n);
    await drawFrame(picture, canvas);
    const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
    const { indexes, palette } = changesOf(pixels, before, library);
    before = pixels;
    const look = { palette, transparent: n > 0, transparentIndex: UNCHANGED, dispose: 1 };
    write = (until) => gif.writeFrame(indexes, width, height, { ...look, delay: (until - n) * job.frameMs });
  });
  if (!isWhole) return null;
  write(job.count);
  gif.finish();
  return new Blob([gif.bytes()], { type: 'image/gif' });
}

/** Only the pixels that have changed, which keeps the file small and the rest from flickering. */
function changesOf(pixels: Uint32Array, before: Uint32Array, { quantize, applyPalette }: typeof import('gifenc')) {
  const changed = new Uint8Array(pixels.filter((pixel, i) => pixel !== before[i]).buffer);
  const colours = changed.length === 0 ? [] : quantize(changed, BACKGROUND);
  const found = applyPalette(changed, colours);
  const indexes = new Uint8Array(pixels.length);
  for (let i = 0, next = 0; i < pixels.length; i++) {
    if (pixels[i] === before[i]) indexes[i] = UNCHANGED;
    else {
      indexes[i] = pixels[i] === pixels[0] ? BACKGROUND : found[next];
      next++;
    }
  }
  const background = [...new Uint8Array(pixels.buffer, 0, 3)];
  return { indexes, palette: Array.from({ length: UNCHANGED + 1 }, (_, i) => colours[i] ?? background) };
}
