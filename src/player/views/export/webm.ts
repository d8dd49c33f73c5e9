/** Puts encoded frames into a WebM file: one video track, with its duration and an index for seeking. */

export interface EncodedFrame {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** In milliseconds. */
  readonly time: number;
  readonly isKey: boolean;
}

export interface VideoTrack {
  readonly codec: 'V_VP8' | 'V_VP9';
  readonly width: number;
  readonly height: number;
  readonly frameMs: number;
}

/** The ids of Matroska's elements, RFC 9559. */
const ID = {
  EBML: 0x1a45dfa3,
  DocType: 0x4282,
  DocTypeVersion: 0x4287,
  DocTypeReadVersion: 0x4285,
  Segment: 0x18538067,
  Info: 0x1549a966,
  TimestampScale: 0x2ad7b1,
  Duration: 0x4489,
  MuxingApp: 0x4d80,
  WritingApp: 0x5741,
  Tracks: 0x1654ae6b,
  TrackEntry: 0xae,
  TrackNumber: 0xd7,
  TrackUID: 0x73c5,
  TrackType: 0x83,
  CodecID: 0x86,
  DefaultDuration: 0x23e383,
  Video: 0xe0,
  PixelWidth: 0xb0,
  PixelHeight: 0xba,
  Cues: 0x1c53bb6b,
  CuePoint: 0xbb,
  CueTime: 0xb3,
  CueTrackPositions: 0xb7,
  CueTrack: 0xf7,
  CueClusterPosition: 0xf1,
  Cluster: 0x1f43b675,
  Timestamp: 0xe7,
  SimpleBlock: 0xa3,
} as const;

type Bytes = readonly Uint8Array<ArrayBuffer>[];

const bigEndian = (value: number, length: number) =>
  Uint8Array.from({ length }, (_, i) => Math.floor(value / 256 ** (length - 1 - i)) % 256);

const sizeOf = (parts: Bytes) => parts.reduce((sum, { length }) => sum + length, 0);

/** Sizes and numbers have a fixed length, so that the index has its size before it has its positions. */
function element(name: keyof typeof ID, ...content: readonly (number | string | Bytes)[]): Bytes {
  const parts = content.flatMap((part) =>
    typeof part === 'number' ? bigEndian(part, 4) : typeof part === 'string' ? new TextEncoder().encode(part) : part,
  );
  const id = bigEndian(ID[name], ID[name].toString(16).length / 2);
  return [id, Uint8Array.of(0x08, ...bigEndian(sizeOf(parts), 4)), ...parts];
}

function float(value: number): Bytes {
  const view = new DataView(new ArrayBuffer(8));
  view.setFloat64(0, value);
  return [new Uint8Array(view.buffer)];
}

const MILLISECOND_IN_NS = 1_000_000;

/** The first frame must be a key frame, and one at least every 32 seconds. */
export function webmOf(frames: readonly EncodedFrame[], { codec, width, height, frameMs }: VideoTrack): Blob {
  const starts = frames.flatMap(({ isKey }, i) => (isKey ? i : []));
  const clusters = starts.map((first, i) => {
    const start = frames[first].time;
    const blocks = frames
      .slice(first, starts[i + 1])
      .map(({ bytes, time, isKey }) =>
        element('SimpleBlock', [Uint8Array.of(0x81, ...bigEndian(time - start, 2), isKey ? 0x80 : 0), bytes]),
      );
    return { start, bytes: element('Cluster', element('Timestamp', start), ...blocks) };
  });
  const info = element(
    'Info',
    element('TimestampScale', MILLISECOND_IN_NS),
    element('Duration', float(frames[frames.length - 1].time + frameMs)),
    element('MuxingApp', 'Raftarium'),
    element('WritingApp', 'Raftarium'),
  );
  const track = element(
    'TrackEntry',
    element('TrackNumber', 1),
    element('TrackUID', 1),
    element('TrackType', 1),
    element('CodecID', codec),
    element('DefaultDuration', frameMs * MILLISECOND_IN_NS),
    element('Video', element('PixelWidth', width), element('PixelHeight', height)),
  );
  const head = [...info, ...element('Tracks', track)];
  const cuesFrom = (first: number) => {
    let position = first;
    const points = clusters.map(({ start, bytes }) => {
      const place = element('CueTrackPositions', element('CueTrack', 1), element('CueClusterPosition', position));
      position += sizeOf(bytes);
      return element('CuePoint', element('CueTime', start), place);
    });
    return element('Cues', ...points);
  };
  const cues = cuesFrom(sizeOf(head) + sizeOf(cuesFrom(0)));
  const type = element(
    'EBML',
    element('DocType', 'webm'),
    element('DocTypeVersion', 2),
    element('DocTypeReadVersion', 2),
  );
  const segment = element('Segment', head, cues, ...clusters.map(({ bytes }) => bytes));
  return new Blob([...type, ...segment], { type: 'video/webm' });
}
