/** Detects a file's encoding, and whether it's a recording, from its beginning. */

/** How much is inspected to detect the type of a file (in bytes) or of a text (in characters). */
export const FILE_SNIFF_LENGTH = 200_000;

const TRACE = /^\uFEFF?\s*\{[^\n]{0,400}?"(?:v"\s*:\s*"raft-trace|kind"\s*:\s*")/;

/** @param head the start of the text */
export const looksLikeRecording = (head: string): boolean => TRACE.test(head);

/** Removes Markdown code fences, which surround files and logs that were copied from a chat. */
export const stripCodeFences = (text: string): string =>
  text.includes('```') ? text.replace(/```(?:[a-z]+(?=\s*\n))?/g, '') : text;

const ENCODING_SAMPLE_BYTES = 1024;

/** A file with null bytes isn't UTF-8 text if at least this share of its other bytes are control characters. */
const MAX_CONTROL_CHAR_SHARE = 0.02;

/**
 * Returns the name of the encoding, or null if the file isn't text. Western text in UTF-16 has a zero in every other
 * byte. Other text can have zeros too, because a power failure leaves runs of them in a log.
 */
export function detectEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | null {
  const head = bytes.subarray(0, ENCODING_SAMPLE_BYTES);
  if (head[0] === 0xff && head[1] === 0xfe) return 'utf-16le';
  if (head[0] === 0xfe && head[1] === 0xff) return 'utf-16be';
  const zeros = [0, 0];
  head.forEach((byte, i) => {
    if (byte === 0) zeros[i % 2]++;
  });
  if (zeros[0] + zeros[1] === 0) return 'utf-8';
  const most = head.length / 4;
  if (zeros[1] > most && zeros[0] === 0) return 'utf-16le';
  if (zeros[0] > most && zeros[1] === 0) return 'utf-16be';
  const rest = head.filter((byte) => byte !== 0);
  const controls = rest.filter((byte) => byte < 0x20 && !'\t\n\r\u001b'.includes(String.fromCharCode(byte)));
  return controls.length < rest.length * MAX_CONTROL_CHAR_SHARE ? 'utf-8' : null;
}
