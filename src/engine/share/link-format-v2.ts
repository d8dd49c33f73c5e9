/**
 * Version 2 of the link format: version 1 followed by bookmarks. Written only if there are bookmarks, so that other
 * links do not change and old readers report a newer version. FROZEN like version 1.
 */
import { deflateSync, inflateSync } from 'fflate';
import type { Bookmark } from '../sim';
import { durationCodec, naturalNumberCodec, signedCodec } from './bit-codecs';
import type { BitReader, BitWriter } from './bit-stream';
import { RUN_LIMITS } from './run-limits';
import { fromUtf8, toUtf8 } from './text-encoding';

export const BOOKMARKS_LINK_VERSION = 2;

const count = naturalNumberCodec(3);
const length = naturalNumberCodec(5);
const gap = signedCodec(durationCodec);

const TEXTS = ['name', 'caption', 'notes'] as const;
const MAX_TEXT_LENGTHS = [RUN_LIMITS.bookmarkName, RUN_LIMITS.bookmarkCaption, RUN_LIMITS.bookmarkNotes];
/** Maximum size of all texts together, in bytes. */
const BYTES_MOST = 4 * RUN_LIMITS.bookmarks * MAX_TEXT_LENGTHS.reduce((sum, most) => sum + most, 0);

/**
 * Writes the number of bookmarks, then the time from each to the next, then the byte length of each text, and finally
 * all the texts as one block.
 */
export function writeBookmarks(out: BitWriter, all: readonly Bookmark[]): void {
  count.write(out, all.length);
  const texts = all.flatMap((bookmark) => TEXTS.map((field) => toUtf8(bookmark[field])));
  all.forEach(({ at }, i) => {
    gap.write(out, at - (all[i - 1]?.at ?? 0));
  });
  for (const bytes of texts) length.write(out, bytes.length);
  writeBlock(out, texts.flat());
}

export function readBookmarks(from: BitReader): readonly Bookmark[] {
  const many = count.read(from);
  if (many === 0 || many > RUN_LIMITS.bookmarks) from.fail('damaged');
  const times: number[] = [];
  const lengths: number[] = [];
  while (times.length < many && from.fault === null) times.push((times.at(-1) ?? 0) + gap.read(from));
  while (lengths.length < many * TEXTS.length && from.fault === null) lengths.push(length.read(from));
  if (lengths.some((bytes, i) => bytes > 4 * MAX_TEXT_LENGTHS[i % TEXTS.length])) from.fail('damaged');
  if (from.fault !== null) return [];
  const texts = cut(readBlock(from, sum(lengths)), lengths);
  if (texts.includes(null)) from.fail('damaged');
  const text = (i: number) => texts[i] ?? '';
  return times.map((at, i) => ({ at, name: text(3 * i), caption: text(3 * i + 1), notes: text(3 * i + 2) }));
}

/** Stores the bytes plain, or deflated (RFC 1951) if that is shorter. One bit says which. */
function writeBlock(out: BitWriter, bytes: readonly number[]): void {
  const packed = deflateSync(Uint8Array.from(bytes), { level: 9 });
  const isPacked = packed.length + 2 < bytes.length;
  out.bit(isPacked);
  if (isPacked) length.write(out, packed.length);
  for (const byte of isPacked ? packed : bytes) out.bits(byte, 8);
}

/** @param size the total size of the texts in bytes, which limits the work no matter what the block contains */
function readBlock(from: BitReader, size: number): readonly number[] {
  const isPacked = from.bit();
  const count = isPacked ? length.read(from) : size;
  if (count > BYTES_MOST) from.fail('damaged');
  const bytes: number[] = [];
  while (bytes.length < count && from.fault === null) bytes.push(from.bits(8));
  if (!isPacked || from.fault !== null) return bytes;
  const found = unpack(Uint8Array.from(bytes), size);
  if (found === null) from.fail('damaged');
  return found ?? [];
}

/** Inflates a block. Returns null unless the result is exactly `size` bytes. */
function unpack(packed: Uint8Array, size: number): readonly number[] | null {
  try {
    // One extra byte reveals texts that are too long.
    const found = inflateSync(packed, { out: new Uint8Array(size + 1) });
    return found.length === size ? [...found] : null;
  } catch {
    return null;
  }
}

function cut(bytes: readonly number[], lengths: readonly number[]): (string | null)[] {
  let at = 0;
  return lengths.map((length) => {
    at += length;
    return fromUtf8(bytes.slice(at - length, at));
  });
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);
