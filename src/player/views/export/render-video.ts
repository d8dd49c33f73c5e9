/** Renders a video as fast as its frames come: WebM with the browser's encoder, or else an archive of the frames. */
import { zipFiles } from '../../../engine/share/zip';
import { drawSvgOnCanvas } from './svg-file';
import { VIDEO_FRAME_MS } from './video-frame-times';
import { type EncodedFrame, type VideoTrack, webmOf } from './webm';

export interface RenderedVideo {
  readonly blob: Blob;
  readonly ending: 'webm' | 'svg.zip' | 'png.zip';
}

/** An SVG file, or a PNG. */
type Picture = string | Uint8Array;

export interface VideoJob {
  readonly count: number;
  readonly width: number;
  readonly height: number;
  /** Pixels of the video for each pixel of a frame. */
  readonly scale?: number;
  /** How long a frame is shown. */
  readonly frameMs?: number;
  /** Renders the n-th frame. One that is the same as the frame before costs little. */
  frame(n: number): Promise<Picture>;
  /** Receives the progress, 0 to 1; returns false to cancel. */
  progress(part: number): boolean;
}

const BITS_A_SECOND = 5_000_000;
/** Players can seek only to key frames. */
const FRAMES_BETWEEN_KEYS = 50;
/** Frames that wait for the encoder take memory. */
const MOST_WAITING = 4;
const CODECS = [
  { name: 'vp09.00.40.08', codec: 'V_VP9' },
  { name: 'vp8', codec: 'V_VP8' },
] as const;

/** Whether the browser can encode a video. Otherwise the export is an archive of frames. */
export const canEncodeVideo = (): boolean => typeof VideoEncoder !== 'undefined';

/** Null if cancelled. */
export async function renderVideo(job: VideoJob): Promise<RenderedVideo | null> {
  const { scale = 4 / 3, frameMs = VIDEO_FRAME_MS } = job;
  // Encoders want even sizes.
  const [width, height] = [job.width, job.height].map((length) => 2 * Math.round((length * scale) / 2));
  for (const { name, codec } of canEncodeVideo() ? CODECS : []) {
    const config = { codec: name, width, height, bitrate: BITS_A_SECOND, framerate: 1000 / frameMs };
    if (!(await VideoEncoder.isConfigSupported(config)).supported) continue;
    const blob = await encode(job, config, { codec, width, height, frameMs });
    return blob && { blob, ending: 'webm' };
  }
  const frames: Picture[] = [];
  if (!(await eachFrame(job, (picture) => void frames.push(picture)))) return null;
  return { blob: archive(frames), ending: typeof frames[0] === 'string' ? 'svg.zip' : 'png.zip' };
}

/** Hands over the frames in their order. Returns false if cancelled. */
export async function eachFrame(
  job: VideoJob,
  take: (picture: Picture, isNew: boolean, n: number) => Promise<void> | void,
): Promise<boolean> {
  let before: Picture | undefined;
  for (let n = 0; n < job.count; n++) {
    if (!job.progress(n / job.count)) return false;
    const picture = await job.frame(n);
    await take(picture, picture !== before, n);
    // The page shows the progress, and hears a cancel.
    if (picture !== before) await new Promise((done) => setTimeout(done));
    before = picture;
  }
  return true;
}

async function encode(job: VideoJob, config: VideoEncoderConfig, track: VideoTrack): Promise<Blob | null> {
  const canvas = Object.assign(document.createElement('canvas'), { width: track.width, height: track.height });
  const frames: EncodedFrame[] = [];
  let goOn = () => {};
  const encoder = new VideoEncoder({
    output: (chunk) => {
      const bytes = new Uint8Array(chunk.byteLength);
      chunk.copyTo(bytes);
      frames.push({ bytes, time: Math.round(chunk.timestamp / 1000), isKey: chunk.type === 'key' });
    },
    // An error closes the encoder, so its next call throws.
    error: () => goOn(),
  });
  encoder.ondequeue = () => goOn();
  encoder.configure(config);
  try {
    const isWhole = await eachFrame(job, async (picture, isNew, n) => {
      if (isNew) await drawFrame(picture, canvas);
      const frame = new VideoFrame(canvas, { timestamp: n * track.frameMs * 1000, duration: track.frameMs * 1000 });
      encoder.encode(frame, { keyFrame: n % FRAMES_BETWEEN_KEYS === 0 });
      frame.close();
      if (encoder.encodeQueueSize > MOST_WAITING)
        await new Promise<void>((done) => {
          goOn = done;
        });
    });
    if (!isWhole) return null;
    await encoder.flush();
    return webmOf(frames, track);
  } finally {
    if (encoder.state !== 'closed') encoder.close();
  }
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
