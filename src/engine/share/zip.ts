import { strToU8, zipSync } from 'fflate';

export type ZipEntry = readonly [name: string, content: string | Uint8Array];

/** Creates a zip archive. The same files always produce the same bytes. */
export function zipFiles(files: readonly ZipEntry[]): Uint8Array {
  const entries = files.map(([name, content]) => [name, typeof content === 'string' ? strToU8(content) : content]);
  // Zip files require a date; this is the earliest one they can hold.
  return zipSync(Object.fromEntries(entries), { level: 6, mtime: '1980-01-01T12:00:00' });
}
