/** Records a canvas with the browser's video encoder. The muxer is large, so this file loads on demand. */
import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  WebMOutputFormat,
} from 'mediabunny';

const BITS_A_SECOND = 5_000_000;

/**
 * Starts an MP4 if the browser encodes H.264, since WeChat accepts nothing else, and otherwise a WebM. Returns null if
 * it can do neither.
 */
export async function startVideo(canvas: HTMLCanvasElement, frameMs: number) {
  const { width, height } = canvas;
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], { width, height, bitrate: BITS_A_SECOND });
  if (codec === null) return null;
  const ending = codec === 'avc' ? 'mp4' : 'webm';
  const format = ending === 'mp4' ? new Mp4OutputFormat() : new WebMOutputFormat();
  const output = new Output({ format, target: new BufferTarget() });
  const source = new CanvasSource(canvas, { codec, bitrate: BITS_A_SECOND });
  output.addVideoTrack(source, { frameRate: 1000 / frameMs });
  await output.start();
  return {
    /** Captures the canvas as the nth frame. */
    add: (n: number) => source.add((n * frameMs) / 1000, frameMs / 1000),
    async finish() {
      await output.finalize();
      return { blob: new Blob([output.target.buffer as ArrayBuffer], { type: format.mimeType }), ending } as const;
    },
    /** Frees the encoder of an unfinished video. */
    async close() {
      if (output.state === 'started') await output.cancel();
    },
  };
}
