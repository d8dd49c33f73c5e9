/** Renders a video: WebM with the browser's encoder, or an archive of its frames. */
import { zipFiles } from '../../../engine/share/zip';
import { drawSvgOnCanvas } from './svg-file';
import { VIDEO_FRAME_MS } from './video-frame-times';

export interface RenderedVideo {
  readonly blob: Blob;
  readonly ending: 'webm' | 'svg.zip' | 'png.zip';
}

/** An SVG file, or a PNG. */
type Picture = string | Uint8Array;

interface VideoJob {
  readonly count: number;
  readonly width: number;
  readonly height: number;
  /** Renders the n-th frame. */
  frame(n: number): Promise<Picture>;
  /** Receives the progress, 0 to 1; returns false to cancel. */
  progress(part: number): boolean;
}

/** Video pixels per pixel of a frame. */
const SCALE = 4 / 3;
const BITS_A_SECOND = 5_000_000;
/** Shorter videos repeat: an encoder that is stopped at once has written nothing. */
const FRAMES_LEAST = 38;
/** A file of fewer bytes is only a header. */
const BYTES_LEAST = 1000;
const TYPES = ['video/webm;codecs=vp9', 'video/webm;codecs=vp8', 'video/webm'];

/** Null if cancelled. */
export async function renderVideo(filming: VideoJob): Promise<RenderedVideo | null> {
  const frames: Picture[] = [];
  const type = recordedType();
  // MediaRecorder works in real time.
  const share = type === null ? 1 : 0.5;
  for (let n = 0; n < filming.count; n++) {
    if (!filming.progress((n / filming.count) * share)) return null;
    frames.push(await filming.frame(n));
    await pause(0);
  }
  if (type === null) {
    return { blob: archive(frames), ending: typeof frames[0] === 'string' ? 'svg.zip' : 'png.zip' };
  }
  const blob = await record(frames, type, filming);
  return blob === null ? null : { blob, ending: 'webm' };
}

/** Whether the browser can encode a video. Otherwise the export is an archive of frames. */
export const canEncodeVideo = (): boolean => recordedType() !== null;

/** A video format that the browser can record, or null. */
function recordedType(): string | null {
  if (typeof MediaRecorder === 'undefined' || !('captureStream' in HTMLCanvasElement.prototype)) return null;
  return TYPES.find((type) => MediaRecorder.isTypeSupported(type)) ?? null;
}

async function record(frames: readonly Picture[], type: string, filming: VideoJob): Promise<Blob | null> {
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(filming.width * SCALE);
  canvas.height = Math.round(filming.height * SCALE);
  await draw(frames[0], canvas);
  const recorder = new MediaRecorder(canvas.captureStream(1000 / VIDEO_FRAME_MS), {
    mimeType: type,
    videoBitsPerSecond: BITS_A_SECOND,
  });
  const parts: Blob[] = [];
  recorder.ondataavailable = ({ data }) => parts.push(data);
  const stopped = new Promise((done) => {
    recorder.onstop = done;
  });
  recorder.start();
  let wanted = true;
  const count = frames.length * Math.ceil(FRAMES_LEAST / frames.length);
  const began = performance.now();
  for (let n = 0; n < count && wanted; n++) {
    // Timers fire late, and the delays must not accumulate.
    const due = began + (n + 1) * VIDEO_FRAME_MS - performance.now();
    await Promise.all([draw(frames[n % frames.length], canvas), pause(due)]);
    wanted = filming.progress(0.5 + (n / count) * 0.5);
  }
  recorder.stop();
  await stopped;
  const film = new Blob(parts, { type: 'video/webm' });
  if (wanted && film.size < BYTES_LEAST) throw new Error('The browser has recorded nothing.');
  return wanted ? film : null;
}

async function draw(picture: Picture, canvas: HTMLCanvasElement): Promise<void> {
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

const pause = (milliseconds: number): Promise<void> => new Promise((done) => setTimeout(done, milliseconds));
