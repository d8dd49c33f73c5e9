/** Renders a GIF that loops. */
import { drawFrame, eachFrame, type VideoJob } from './render-video';

/** WeChat rejects GIFs with more frames than this. */
const MAX_FRAMES = 300;
/** The palette's last index is transparent, so the previous frame shows through. */
const UNCHANGED = 255;
/** The most palette entries to use for exact fill colors. The rest are for anti-aliased edges. */
const MAX_FILLS = 127;
/** The share of the progress bar that goes to finding the frames that differ. */
const SEARCH = 0.2;

/** Renders the GIF, or returns null if it's canceled. */
export async function renderGif(job: Required<VideoJob>): Promise<Blob | null> {
  const changes: number[] = [];
  const search = { ...job, progress: (part: number) => job.progress(part * SEARCH) };
  if (!(await eachFrame(search, (_, isNew, n) => void (isNew && changes.push(n))))) return null;
  const kept = framesToKeep(changes, job.count);

  const [width, height] = [job.width, job.height].map((length) => Math.round(length * job.scale));
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D;
  const library = await import('gifenc');
  const gif = library.GIFEncoder();
  let before = new Uint32Array(width * height);
  const film = {
    ...job,
    count: kept.length,
    frame: (i: number) => job.frame(kept[i]),
    progress: (part: number) => job.progress(SEARCH + part * (1 - SEARCH)),
  };
  const isWhole = await eachFrame(film, async (picture, _, i) => {
    await drawFrame(picture, canvas);
    const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
    const { indexes, palette } = changesOf(pixels, before, width, library);
    before = pixels;
    const delay = ((kept[i + 1] ?? job.count) - kept[i]) * job.frameMs;
    gif.writeFrame(indexes, width, height, {
      palette,
      delay,
      transparent: i > 0,
      transparentIndex: UNCHANGED,
      dispose: 1,
    });
  });
  if (!isWhole) return null;
  gif.finish();
  return new Blob([gif.bytes()], { type: 'image/gif' });
}

/**
 * Chooses up to `MAX_FRAMES` of the frames at which the picture changes, preferring those that then stay for a while.
 */
export function framesToKeep(changes: readonly number[], count: number): number[] {
  const rests = (n: number, i: number) => i === 0 || (changes[i + 1] ?? count) - n > 1;
  const resting = evenly(changes.filter(rests), MAX_FRAMES);
  const moving = changes.filter((n, i) => !rests(n, i));
  return [...resting, ...evenly(moving, MAX_FRAMES - resting.length)].sort((a, b) => a - b);
}

const evenly = (all: number[], most: number): number[] =>
  all.length <= most ? all : Array.from({ length: most }, (_, i) => all[Math.floor((i * all.length) / most)]);

/** The colors of solid areas, most frequent first. */
function fillsOf(pixels: Uint32Array, width: number): number[] {
  const counts = new Map<number, number>();
  for (let i = width + 1; i < pixels.length; i += 3) {
    const pixel = pixels[i];
    if (pixel === pixels[i - 1] && pixel === pixels[i - width]) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  }
  return [...counts].sort((a, b) => b[1] - a[1]).map(([pixel]) => pixel);
}

/**
 * Keeps only the pixels that have changed, so that the file is small and the rest doesn't flicker. Fills keep their
 * exact color, because if it were rounded differently in each frame, an erased digit would leave a faint trace.
 */
export function changesOf(
  pixels: Uint32Array,
  before: Uint32Array,
  width: number,
  { quantize, applyPalette }: typeof import('gifenc'),
) {
  const fills = fillsOf(pixels, width).slice(0, MAX_FILLS);
  const indexOfFill = new Map(fills.map((pixel, i) => [pixel, i]));
  const edges = new Uint8Array(pixels.filter((pixel, i) => pixel !== before[i] && !indexOfFill.has(pixel)).buffer);
  const rounded = edges.length === 0 ? [] : quantize(edges, UNCHANGED - fills.length);
  const found = applyPalette(edges, rounded);
  const indexes = new Uint8Array(pixels.length).fill(UNCHANGED);
  for (let i = 0, next = 0; i < pixels.length; i++) {
    if (pixels[i] !== before[i]) indexes[i] = indexOfFill.get(pixels[i]) ?? fills.length + found[next++];
  }
  const colors = [...fills.map((pixel) => [...new Uint8Array(Uint32Array.of(pixel).buffer, 0, 3)]), ...rounded];
  return { indexes, palette: Array.from({ length: UNCHANGED + 1 }, (_, i) => colors[i] ?? [0, 0, 0]) };
}
