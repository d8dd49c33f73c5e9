import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Plugin } from 'vite';
import { bundleScript } from './bundle-script.ts';

/** Not cached: files for other sites, downloads, and installation. */
const NOT_CACHED =
  /^\.vite\/|^(?:book-)?sw\.js$|^raftarium\.html$|^(?:old-browser|redirect|figure)\.js$|^article\.|^(?:[cqs]|first|oembed|preview)\/|^(?:pages\.css|sitemap\.xml)$|\.png$|\.map$/;

type PrecacheEntry = readonly [path: string, digest: string];

/** A SHA-256 cut to 64 bits, which keeps the list of several hundred files short. */
const digestOf = (bytes: Uint8Array | string) => createHash('sha256').update(bytes).digest('hex').slice(0, 16);

/** All files that the page may need offline, sorted, with forward slashes. */
function filesToKeep(folder: string): PrecacheEntry[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((item) => item.isFile())
    .map((item) => relative(folder, join(item.parentPath, item.name)).replaceAll('\\', '/'))
    .filter((path) => !NOT_CACHED.test(path))
    .sort()
    .map((path) => [path, digestOf(readFileSync(join(folder, path))).slice(0, 8)]);
}

/** The article has its own worker, so that its readers don't download the whole site. */
const ARTICLE_FILES = /^book\.|^icon\.svg$|\.woff2$/;

/** Delays caching on a first visit, because downloading hundreds of files makes a slow phone drop frames. */
const FIRST_VISIT_DELAY_MS = 10_000;

/** Writes the service workers for the files in a folder. A build's name depends on its files and the worker's code. */
export async function writeServiceWorker(folder: string, delay = FIRST_VISIT_DELAY_MS): Promise<void> {
  const all = filesToKeep(folder);
  const code = await bundleScript('src/build/service-worker.ts');
  const workers = { 'sw.js': all, 'book-sw.js': all.filter(([path]) => ARTICLE_FILES.test(path)) };
  for (const [fileName, files] of Object.entries(workers)) {
    const list = JSON.stringify(files);
    const given = `const BUILD = '${digestOf(list + code)}', FILES = ${list}, DELAY = ${delay};`;
    writeFileSync(join(folder, fileName), `${given}\n${code}`);
  }
}

export const serviceWorkerPlugin = (): Plugin => ({
  name: 'raftarium:service-worker',
  apply: 'build',
  writeBundle: { sequential: true, handler: ({ dir = 'dist' }) => writeServiceWorker(dir) },
});
