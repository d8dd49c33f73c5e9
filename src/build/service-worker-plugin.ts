import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Plugin } from 'vite';
import { bundleScript } from './bundle-script.ts';
import { insertAfter } from './content-security-policy.ts';

/** Matches the files that aren't cached, because the site doesn't need them offline. */
const NOT_CACHED =
  /^\.vite\/|^(?:book-)?sw\.js$|^raftarium\.html$|^(?:redirect|figure)\.js$|^article\.|^(?:[cqs]|first|oembed|preview)\/|^(?:pages\.css|sitemap\.xml)$|\.png$|\.map$/;

type PrecacheEntry = readonly [path: string, digest: string];

/**
 * A SHA-256 cut to 64 bits, in hex. `fileDigestOf` cuts it to 32 bits, which keeps the list of several hundred files
 * short.
 */
const digestOf = (bytes: Uint8Array | string) => createHash('sha256').update(bytes).digest('hex').slice(0, 16);

const fileDigestOf = (bytes: Uint8Array | string) => digestOf(bytes).slice(0, 8);

const STAMP = /\n *<meta name="build" content="raftarium-\w+" \/>/;

/**
 * Writes a page's digest into the page and returns it. Hosts rewrite links and inject scripts, so the worker can't
 * recognize a page by hashing it. The stamp is an element because minifiers remove comments.
 */
function stampPage(file: string): string {
  const page = readFileSync(file, 'utf8').replace(STAMP, '');
  const digest = fileDigestOf(page);
  const stamp = `<meta name="build" content="raftarium-${digest}" />`;
  writeFileSync(file, insertAfter(/<meta charset="utf-8" \/>/, stamp, page));
  return digest;
}

/** All files that the page may need offline, sorted, with forward slashes. */
function filesToKeep(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((item) => item.isFile())
    .map((item) => relative(folder, join(item.parentPath, item.name)).replaceAll('\\', '/'))
    .filter((path) => !NOT_CACHED.test(path))
    .sort();
}

/** The article has its own worker, so that its readers don't download the whole site. */
const ARTICLE_FILES = /^book\.|^icon\.svg$|\.woff2$/;

/**
 * A first visit caches the site slowly, because downloading hundreds of files at full speed makes a slow phone drop
 * frames. The whole download has to fit well within five minutes, after which Chrome abandons an installation.
 */
const FIRST_VISIT_PACE = { delayMs: 10_000, intervalMs: 125 };

/**
 * Stamps the pages in a folder and writes the service workers for its files. A build's name depends on its files and
 * the worker's code.
 */
export async function writeServiceWorker(folder: string, pace = FIRST_VISIT_PACE): Promise<void> {
  const all = filesToKeep(folder).map((path): PrecacheEntry => {
    if (/(?:^|\/)_/.test(path)) throw new Error(`GitHub Pages wouldn't publish ${path}, because of its underscore.`);
    const file = join(folder, path);
    return [path, path.endsWith('.html') ? stampPage(file) : fileDigestOf(readFileSync(file))];
  });
  const code = await bundleScript('src/build/service-worker.ts');
  const workers = { 'sw.js': all, 'book-sw.js': all.filter(([path]) => ARTICLE_FILES.test(path)) };
  for (const [fileName, files] of Object.entries(workers)) {
    const list = JSON.stringify(files);
    const given = `const BUILD = '${digestOf(list + code)}', FILES = ${list}, PACE = ${JSON.stringify(pace)};`;
    writeFileSync(join(folder, fileName), `${given}\n${code}`);
  }
}

export const serviceWorkerPlugin = (): Plugin => ({
  name: 'raftarium:service-worker',
  apply: 'build',
  writeBundle: { sequential: true, handler: ({ dir = 'dist' }) => writeServiceWorker(dir) },
});
