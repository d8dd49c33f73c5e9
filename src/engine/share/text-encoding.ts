/** Converts between bytes, URL-safe text (base64url, RFC 4648, section 5) and UTF-8, and escapes text for HTML. */

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

const VALUES = new Map([...ALPHABET].map((character, value) => [character, value]));

/** base64url without padding. */
export function toBase64Url(bytes: readonly number[]): string {
  let text = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const group = (bytes[i] << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    const count = Math.min(3, bytes.length - i) + 1;
    for (let j = 0; j < count; j++) text += ALPHABET[(group >> (18 - 6 * j)) & 63];
  }
  return text;
}

/** Decodes base64url. Returns null for any text that `toBase64Url` wouldn't produce. */
export function fromBase64Url(text: string): number[] | null {
  const bytes: number[] = [];
  let pending = 0;
  let width = 0;
  for (const character of text) {
    const value = VALUES.get(character);
    if (value === undefined) return null;
    pending = (pending << 6) | value;
    width += 6;
    if (width < 8) continue;
    width -= 8;
    bytes.push(pending >> width);
    pending &= (1 << width) - 1;
  }
  return width < 6 && pending === 0 ? bytes : null;
}

/** Encodes UTF-8. A lone surrogate, which an input field may produce, is preserved as three bytes. */
export function toUtf8(text: string): number[] {
  const bytes: number[] = [];
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    if (code < 0x80) bytes.push(code);
    else if (code < 0x800) bytes.push(0xc0 | (code >> 6), tail(code));
    else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), tail(code >> 6), tail(code));
    else bytes.push(0xf0 | (code >> 18), tail(code >> 12), tail(code >> 6), tail(code));
  }
  return bytes;
}

/** Decodes UTF-8. Returns null for any bytes that `toUtf8` wouldn't produce. */
export function fromUtf8(bytes: readonly number[]): string | null {
  let text = '';
  for (let i = 0; i < bytes.length;) {
    const first = bytes[i++];
    const more = first < 0x80 ? 0 : first < 0xe0 ? 1 : first < 0xf0 ? 2 : 3;
    let code = more === 0 ? first : first & (0x3f >> more);
    for (let j = 0; j < more; j++) code = (code << 6) | ((bytes[i++] ?? 0) & 0x3f);
    if (code > 0x10ffff) return null;
    text += String.fromCodePoint(code);
  }
  // Invalid, overlong or truncated sequences do not survive a round trip.
  return toUtf8(text).join() === bytes.join() ? text : null;
}

function tail(code: number): number {
  return 0x80 | (code & 0x3f);
}

/**
 * CRC-16/CCITT-FALSE, in [0, 65535]. It detects every change within 16 consecutive bits, and so any single changed
 * character.
 */
export function crc16(bytes: readonly number[]): number {
  let crc = 0xffff;
  for (const byte of bytes) {
    crc ^= byte << 8;
    for (let i = 0; i < 8; i++) crc = ((crc << 1) ^ (crc & 0x8000 ? 0x1021 : 0)) & 0xffff;
  }
  return crc;
}

/** Escapes text for HTML content or a double-quoted attribute. */
export const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

/**
 * Writes symbols such as arrows and curly quotes as character references, which survive a page in any encoding. Letters
 * and Chinese punctuation stay readable, and the author's editor saves them like the rest of the post.
 */
export const escapeSymbols = (html: string): string =>
  html.replace(/[^\p{ASCII}\p{L}\p{M}\u3000-\u303f\uff00-\uffef]/gu, (sign) => `&#${sign.codePointAt(0)};`);
