/** Writes an export into a folder without replacing anything that the user wrote or edited there. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { EMBED_FILES, EMBED_INDEX_PAGE } from '../engine/share/embed-files';
import { errorResult, isRecord, okResult, parseJson, type Result } from '../engine/utils';

/** Lists the digest of every file that an export has written to the folder. */
const RECORD = 'raftarium-export.json';

/** The digest that `sw.js` lists for a page leaves out its build stamp, and Git on Windows changes line endings. */
const digestOf = (bytes: Buffer | string): string =>
  createHash('sha256')
    .update(
      Buffer.from(bytes)
        .toString('latin1')
        .replace(/\n *<meta name="build" content="raftarium-\w+" \/>|\r/g, ''),
      'latin1',
    )
    .digest('hex')
    .slice(0, 8);

/** @param files the contents by path, with forward slashes */
export function writeExport(folder: string, files: ReadonlyMap<string, Buffer | string>): Result<null> {
  const read = (path: string): Buffer | null => {
    try {
      return readFileSync(join(folder, path));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
      throw error;
    }
  };
  const saved = parseJson(String(read(RECORD) ?? '{}'));
  if (!isRecord(saved)) return errorResult(`${join(folder, RECORD)} is damaged; choose a new folder`);
  const wasExported = unrecordedExport(read, saved);
  const record = { ...saved };
  for (const [path, bytes] of files) {
    const there = read(path);
    record[path] = digestOf(bytes);
    if (there === null || [record[path], saved[path]].includes(digestOf(there)) || wasExported(path, there)) continue;
    return errorResult(
      `${join(folder, path)} isn't as Raftarium wrote it, so nothing was exported; move that file or choose a new folder`,
    );
  }
  if (existsSync(folder) && readdirSync(folder).length > 0 && read('embed-deck.js') === null)
    return errorResult(`${folder} contains other files; choose a new folder`);
  for (const [path, bytes] of [...files, [RECORD, `${JSON.stringify(record, null, 2)}\n`] as const]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
  return okResult(null);
}

/**
 * Recognizes our files in a folder that came without a record, such as the Embed page's download or a release's built
 * site. A whole site's service worker lists the digests of the files that it caches.
 */
function unrecordedExport(read: (path: string) => Buffer | null, record: Readonly<Record<string, unknown>>) {
  const hasEmbed = !('embed-deck.js' in record) && read('embed-deck.js') !== null;
  const list =
    'sw.js' in record ? undefined : /^const BUILD = '\w+', FILES = (\[.*?\]\])/.exec(`${read('sw.js')}`)?.[1];
  const cached = new Map<string, string>(JSON.parse(list ?? '[]'));
  return (path: string, bytes: Buffer): boolean => {
    if (path in record) return false;
    if (digestOf(bytes) === digestOf(EMBED_INDEX_PAGE)) return true;
    if (cached.has(path) && !EMBED_FILES.includes(path)) return cached.get(path) === digestOf(bytes);
    if (path === 'sitemap.xml') return bytes.includes('/book.zh.html');
    if (path.endsWith('.html') && !/Content-Security-Policy|^<div/.test(bytes.toString())) return false;
    return EMBED_FILES.includes(path) ? hasEmbed : list !== undefined;
  };
}
