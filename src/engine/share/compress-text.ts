/** Compresses text for links. */
import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';
import { RUN_LIMITS } from './run-limits';
import { fromBase64Url, toBase64Url } from './text-encoding';

export const compressText = (text: string): number[] => [...deflateSync(strToU8(text), { level: 9 })];

/** Input is inflated in small chunks, so that a zip bomb is stopped before it fills the memory. */
const CHUNK_BYTES = 1024;

/** Decompresses text. Returns null if the input is damaged or expands to more than `most` bytes. */
export function decompressText(packed: readonly number[], most: number): string | null {
  const bytes = Uint8Array.from(packed);
  const parts: Uint8Array[] = [];
  let size = 0;
  try {
    const inflate = new Inflate((part) => {
      size += part.length;
      if (size > most) throw new Error('too long');
      parts.push(part);
    });
    for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
      inflate.push(bytes.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= bytes.length);
    }
  } catch {
    return null;
  }
  const whole = new Uint8Array(size);
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return strFromU8(whole);
}

/** Compresses user code for a link. */
export const compressUserCode = (source: string): string => toBase64Url(compressText(source));

/** Decompresses the user code in a link. Returns null if it's damaged or too long. */
export function decompressUserCode(packed: string): string | null {
  const bytes = packed.length > RUN_LIMITS.code ? null : fromBase64Url(packed);
  return bytes === null ? null : decompressText(bytes, RUN_LIMITS.code);
}
