/**
 * Decompresses files, extracts archives, and decodes text. Passes the text to a sink, one
 * file at a time.
 */
import { Gunzip, Unzip, type UnzipFile, UnzipInflate, UnzipPassThrough } from 'fflate';
import { type Decoder, decoderFor } from '../../../engine/share/decode-text';
import { LogRecordSplitter } from './record-splitter';

export interface UnpackedTextSink {
  open(name: string): void;
  feed(text: string): void;
  close(): void;
  /** Reports a file that can't be read, because it's compressed in an unsupported format, isn't text, or is damaged. */
  skip(name: string, why: UnreadableFileReason): void;
}

export type UnreadableFileReason = 'packed' | 'binary' | 'broken' | 'tooDeep';

interface Unpacker {
  push(bytes: Uint8Array, isLast: boolean): void;
}

const DETECTION_BYTES = 1024;

export const createArchiveUnpacker = (name: string, sink: UnpackedTextSink): Unpacker => new File(name, sink);

class File implements Unpacker {
  private readonly name: string;
  private readonly sink: UnpackedTextSink;
  private head: Uint8Array | null = new Uint8Array(0);
  private inner: Unpacker | null = null;

  constructor(name: string, sink: UnpackedTextSink) {
    this.name = name;
    this.sink = sink;
  }

  push(bytes: Uint8Array, isLast: boolean): void {
    if (this.head === null) {
      this.inner?.push(bytes, isLast);
      return;
    }
    const whole = new Uint8Array(this.head.length + bytes.length);
    whole.set(this.head);
    whole.set(bytes, this.head.length);
    const all = withoutHole(whole);
    this.head = all;
    if (all.length < DETECTION_BYTES && !isLast) return;
    this.head = null;
    this.inner = this.reader(all);
    this.inner?.push(all, isLast);
  }

  private reader(head: Uint8Array): Unpacker | null {
    const { name, sink } = this;
    const begins = (...bytes: number[]) => bytes.every((byte, i) => head[i] === byte);
    if (begins(0x1f, 0x8b)) return unzipped(new File(name.replace(/\.t?gz$/i, ''), sink), name, sink);
    if (begins(0x50, 0x4b, 3, 4)) return archive(sink);
    if (isTar(head)) return new Tar(name, sink);
    const isPacked =
      begins(0xfd, 0x37, 0x7a) ||
      begins(0x28, 0xb5, 0x2f, 0xfd) ||
      begins(0x42, 0x5a, 0x68) ||
      begins(0x37, 0x7a, 0xbc, 0xaf);
    if (isPacked || isBinary(head)) {
      sink.skip(name, isPacked ? 'packed' : 'binary');
      return null;
    }
    return new Text(name, sink, decoderFor(head));
  }
}

/** Null bytes alone don't make a file binary, because a power failure leaves runs of them in a log. */
function isBinary(head: Uint8Array): boolean {
  const text = decoderFor(head).decode(head.subarray(0, DETECTION_BYTES));
  const rest = text.replaceAll('\0', '');
  const controls = [...rest].filter((letter) => letter < ' ' && !'\t\n\r\u001b'.includes(letter));
  return rest !== text && controls.length >= rest.length / 50;
}

/** Strips leading null bytes, which appear when a log is truncated while its program is still writing to it. */
function withoutHole(bytes: Uint8Array): Uint8Array {
  if (bytes[0] !== 0 || bytes[1] !== 0) return bytes;
  const begin = bytes.findIndex((byte) => byte !== 0);
  return begin < 0 ? new Uint8Array(0) : bytes.subarray(begin);
}

class Text implements Unpacker {
  private readonly records = new LogRecordSplitter();
  private readonly sink: UnpackedTextSink;
  private readonly decoder: Decoder;

  constructor(name: string, sink: UnpackedTextSink, decoder: Decoder) {
    this.sink = sink;
    this.decoder = decoder;
    sink.open(name);
  }

  push(bytes: Uint8Array, isLast: boolean): void {
    this.sink.feed(this.records.next(this.decoder.decode(bytes, { stream: !isLast }), isLast));
    if (isLast) this.sink.close();
  }
}

/** Decompresses gzip data. If the file is truncated, the part before the damage is still read. */
function unzipped(inner: File, name: string, sink: UnpackedTextSink): Unpacker {
  const gunzip = new Gunzip((bytes, isLast) => inner.push(bytes, isLast));
  let isBroken = false;
  return {
    push(bytes, isLast) {
      if (isBroken) return;
      try {
        gunzip.push(bytes, isLast);
      } catch {
        isBroken = true;
        inner.push(new Uint8Array(0), true);
        sink.skip(name, 'broken');
      }
    },
  };
}

/** Matches hidden files that file managers add to folders and archives, such as .DS_Store and __MACOSX. */
const HIDDEN = /(?:^|\/)(?:\.[^/]|__MACOSX\/)/;

function archive(sink: UnpackedTextSink): Unpacker {
  const unzip = new Unzip((file: UnzipFile) => {
    if (file.name.endsWith('/') || HIDDEN.test(file.name)) return;
    const inner = new File(file.name, sink);
    let isBroken = false;
    file.ondata = (error, bytes, isLast) => {
      if (isBroken) return;
      isBroken = error !== null;
      if (isBroken) sink.skip(file.name, 'broken');
      else inner.push(bytes, isLast);
    };
    file.start();
  });
  unzip.register(UnzipInflate);
  unzip.register(UnzipPassThrough);
  return { push: (bytes, isLast) => unzip.push(bytes, isLast) };
}

const TAR_BLOCK_BYTES = 512;

const isTar = (head: Uint8Array): boolean => textIn(head, 257, 5) === 'ustar';

const textIn = (bytes: Uint8Array, from: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(from, from + length)).replace(/\0[\s\S]*$/, '');

/** Unpacks a tar archive, in which each file has a header followed by its contents, in blocks of 512 bytes. */
class Tar implements Unpacker {
  private readonly name: string;
  private readonly sink: UnpackedTextSink;
  private rest = new Uint8Array(0);
  private inner: File | null = null;
  /** How many bytes remain of the current file and of its padding. */
  private left = 0;
  private filling = 0;

  constructor(name: string, sink: UnpackedTextSink) {
    this.name = name;
    this.sink = sink;
  }

  push(bytes: Uint8Array, isLast: boolean): void {
    let data = bytes;
    if (this.rest.length > 0) {
      data = new Uint8Array(this.rest.length + bytes.length);
      data.set(this.rest);
      data.set(bytes, this.rest.length);
    }
    let at = 0;
    while (at < data.length) {
      if (this.left > 0) {
        const part = data.subarray(at, at + this.left);
        this.left -= part.length;
        at += part.length;
        this.inner?.push(part, this.left === 0);
      } else if (this.filling > 0) {
        const skipped = Math.min(this.filling, data.length - at);
        this.filling -= skipped;
        at += skipped;
      } else if (data.length - at < TAR_BLOCK_BYTES) break;
      else {
        this.begin(data.subarray(at, at + TAR_BLOCK_BYTES));
        at += TAR_BLOCK_BYTES;
      }
    }
    this.rest = data.slice(at);
    if (!isLast || (this.left === 0 && this.rest.every((byte) => byte === 0))) return;
    // The archive is truncated, so read what's there of its last file.
    if (this.left > 0) this.inner?.push(new Uint8Array(0), true);
    this.sink.skip(this.name, 'broken');
  }

  private begin(header: Uint8Array): void {
    const size = Number.parseInt(textIn(header, 124, 12).trim(), 8) || 0;
    const type = textIn(header, 156, 1);
    const folder = textIn(header, 345, 155);
    const name = `${folder === '' ? '' : `${folder}/`}${textIn(header, 0, 100)}`;
    this.left = size;
    this.filling = (TAR_BLOCK_BYTES - (size % TAR_BLOCK_BYTES)) % TAR_BLOCK_BYTES;
    this.inner = (type === '0' || type === '') && size > 0 && !HIDDEN.test(name) ? new File(name, this.sink) : null;
  }
}
