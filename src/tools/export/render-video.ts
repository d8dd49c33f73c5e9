/**
 * Renders a video with the browser's encoder, as fast as its frames can be drawn. Without an encoder, it makes an
 * archive of the frames.
 */
import { zipFiles } from '../../engine/share/zip';
import { drawSvgOnCanvas } from './svg-file';
import { VIDEO_FRAME_MS } from './video-frame-times';

export interface RenderedVideo {
  readonly blob: Blob;
  readonly ending: 'mp4' | 'webm' | 'svg.zip' | 'png.zip';
}

/** An SVG file, or a PNG. */
type Picture = string | Uint8Array;

export interface VideoJob {
  readonly count: number;
  readonly width: number;
  readonly height: number;
  /** Pixels of the video for each pixel of a frame. */
  readonly scale?: number;
  /** How long a frame is shown, in milliseconds. */
  readonly frameMs?: number;
  /** Renders the nth frame. A frame that's the same as the previous one costs little. */
  frame(n: number): Promise<Picture>;
  /** Receives the progress, from 0 to 1, and returns false to cancel. */
  progress(part: number): boolean;
}

/** Whether the browser has a video encoder. Without one, the export is an archive of frames. */
export const canEncodeVideo = (): boolean => typeof VideoEncoder !== 'undefined';

/** Renders the video, or returns null if it's canceled. */
export async function renderVideo(job: VideoJob): Promise<RenderedVideo | null> {
  const { scale = 4 / 3, frameMs = VIDEO_FRAME_MS } = job;
  // Encoders require even dimensions.
  const [width, height] = [job.width, job.height].map((length) => 2 * Math.round((length * scale) / 2));
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const video = canEncodeVideo() ? await (await import('./video-encoder')).startVideo(canvas, frameMs) : null;
  if (video === null) return renderArchive(job);
  try {
    const isWhole = await eachFrame(job, async (picture, isNew, n) => {
      if (isNew) await drawFrame(picture, canvas);
      await video.add(n);
    });
    return isWhole ? await video.finish() : null;
  } finally {
    await video.close();
  }
}

async function renderArchive(job: VideoJob): Promise<RenderedVideo | null> {
  const frames: Picture[] = [];
  if (!(await eachFrame(job, (picture) => void frames.push(picture)))) return null;
  return { blob: archive(frames), ending: typeof frames[0] === 'string' ? 'svg.zip' : 'png.zip' };
}

/** Passes each frame to `take`, in order. Returns false if the job is canceled. */
export async function eachFrame(
  job: VideoJob,
  take: (picture: Picture, isNew: boolean, n: number) => Promise<void> | void,
): Promise<boolean> {
  let before: Picture | undefined;
  for (let n = 0; n < job.count; n++) {
    if (!job.progress(n / job.count)) return false;
    const picture = await job.frame(n);
    await take(picture, picture !== before, n);
    // Yield so that the page can show the progress and handle Cancel.
    if (picture !== before) await new Promise((done) => setTimeout(done));
    before = picture;
  }
  return true;
}

export async function drawFrame(picture: Picture, canvas: HTMLCanvasElement): Promise<void> {
  if (typeof picture === 'string') return drawSvgOnCanvas(picture, canvas);
  const image = await createImageBitmap(new Blob([picture as BlobPart]));
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  image.close();
}

function archive(frames: readonly Picture[]): Blob {
  const digits = String(frames.length).length;
  const files = frames.map((picture, n) => {
    const number = String(n + 1).padStart(digits, '0');
    return [`frame-${number}.${typeof picture === 'string' ? 'svg' : 'png'}`, picture] as const;
  });
  return new Blob([zipFiles(files) as Uint8Array<ArrayBuffer>], { type: 'application/zip' });
}
