/**
 * Serves a folder's files with compression and ETags, because all the phones in a lecture hall share one Wi-Fi network.
 */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.woff2': 'font/woff2',
};

const COMPRESSIBLE = /^text\/|json|xml/;

interface CachedFile {
  /** Changes when the file is built again. */
  readonly stamp: string;
  readonly type: string;
  readonly etag: string;
  readonly bytes: Buffer;
  readonly gzipped: Buffer | null;
}

/** Creates a handler for the folder's files. It takes the request's path, or null if that's invalid. */
export function createStaticFileHandler(folder: string) {
  const cache = new Map<string, CachedFile>();
  const load = (path: string): CachedFile | null => {
    try {
      const name = join(folder, path);
      const { mtimeMs, size } = statSync(name);
      const stamp = `${mtimeMs} ${size}`;
      const cached = cache.get(name);
      const file = cached?.stamp === stamp ? cached : readFile(name, stamp);
      cache.set(name, file);
      return file;
    } catch {
      return null;
    }
  };
  return (path: string | null, { method, headers }: IncomingMessage, response: ServerResponse): void => {
    if (method !== 'GET' && method !== 'HEAD') {
      response.writeHead(405, { Allow: 'GET, HEAD' }).end();
      return;
    }
    const file = path === null ? null : load(path);
    if (file === null) {
      response.writeHead(404, { 'Content-Type': TYPES['.html'] });
      response.end('Page not found. <a href="/">Raftarium</a>');
      return;
    }
    const common = {
      ETag: `W/${file.etag}`,
      Vary: 'Accept-Encoding',
      // The names of assets contain a hash of their content.
      'Cache-Control': path?.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'no-cache',
      // Sandboxed frames have no origin, but must be able to read the files too.
      'Access-Control-Allow-Origin': '*',
    };
    if (headers['if-none-match']?.includes(file.etag)) {
      response.writeHead(304, common).end();
      return;
    }
    const gzipped = acceptsGzip(headers['accept-encoding']) ? file.gzipped : null;
    const body = gzipped ?? file.bytes;
    response.writeHead(200, {
      ...common,
      'Content-Type': file.type,
      'Content-Length': body.length,
      ...(gzipped !== null && { 'Content-Encoding': 'gzip' }),
    });
    response.end(method === 'HEAD' ? undefined : body);
  };
}

function readFile(name: string, stamp: string): CachedFile {
  const bytes = readFileSync(name);
  const type = TYPES[extname(name)] ?? 'application/octet-stream';
  // The ETag is a hash, not the file's date: npm gives the files of all versions the same date.
  const etag = `"${createHash('sha256').update(bytes).digest('base64url').slice(0, 22)}"`;
  return { stamp, type, etag, bytes, gzipped: COMPRESSIBLE.test(type) ? gzipSync(bytes) : null };
}

const acceptsGzip = (header: string | string[] = ''): boolean =>
  /\bgzip\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))/i.test(String(header));
