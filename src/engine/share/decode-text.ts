/** Turns the bytes of a file into text. A file is UTF-8, unless its byte order mark says that it's UTF-16. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

export interface Decoder {
  decode(bytes?: Uint8Array, options?: { stream: boolean }): string;
}

/** Browsers and Node both provide it, but the engine is type-checked without either. */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => Decoder;

/** A decoder for a file that begins with `head`. Unless it's `fatal`, it replaces bad bytes, which suits a log. */
export const decoderFor = (head: Uint8Array, fatal = false): Decoder =>
  new TextDecoder(getBOMEncoding(head) ?? 'utf-8', { fatal });

/** The text of a whole file, or null if it's in another encoding or isn't text. */
export function decodeText(bytes: Uint8Array): string | null {
  try {
    const text = decoderFor(bytes, true).decode(bytes);
    return text.includes('\0') ? null : text;
  } catch {
    return null;
  }
}

export const decodeFile = async (file: { arrayBuffer(): Promise<ArrayBuffer> }): Promise<string | null> =>
  decodeText(new Uint8Array(await file.arrayBuffer()));
