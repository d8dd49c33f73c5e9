/** The digests that `export` and `draw` record, so that they later replace only files that nobody has edited. */
import { strFromU8, strToU8 } from 'fflate';

declare const crypto: { subtle: { digest(algorithm: string, bytes: Uint8Array): Promise<ArrayBuffer> } };

/** The file in an exported folder that lists the digest of every exported file, by path. */
export const EXPORT_RECORD = 'raftarium-export.json';

/** Git on Windows changes line endings, and the digests in saved records leave out a page's build stamp. */
const IGNORED = /\n *<meta name="build" content="raftarium-\w+" \/>|\r/g;

async function shortHashOf(bytes: Uint8Array): Promise<string> {
  const hash = await crypto.subtle.digest('SHA-256', bytes);
  return new DataView(hash).getUint32(0).toString(16).padStart(8, '0');
}

export function digestOf(content: Uint8Array | string): Promise<string> {
  const bytes = typeof content === 'string' ? strToU8(content) : content;
  return shortHashOf(strToU8(strFromU8(bytes, true).replace(IGNORED, ''), true));
}

/** The digest in a PNG that an earlier version drew covers every byte. */
export const hasDigest = async (bytes: Uint8Array, digest: unknown): Promise<boolean> =>
  digest === (await digestOf(bytes)) || digest === (await shortHashOf(bytes));

/** The text of `EXPORT_RECORD` after the files are added to it. */
export async function exportRecordOf(
  files: Iterable<readonly [path: string, content: Uint8Array | string]>,
  earlier: Readonly<Record<string, unknown>> = {},
): Promise<string> {
  const record = { ...earlier };
  for (const [path, content] of files) record[path] = await digestOf(content);
  return `${JSON.stringify(record, null, 2)}\n`;
}
