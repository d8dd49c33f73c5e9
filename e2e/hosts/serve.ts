/** Serves third-party pages that contain embeds, from a different site than the built page. */
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { createRequire } from 'node:module';
import { extname, join, normalize } from 'node:path';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.mjs': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

/** The strictest policy: no inline style or script, no eval, nothing from other origins. */
const STRICT = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data:",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

export interface ServedSite {
  /** With a trailing slash. */
  readonly url: string;
  close(): void;
}

/** The source of axe, which a page can load faster than a test can inject it. */
export function axeSource(): string {
  return readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
}

/**
 * Serves the built page under a sub-path, with a strict Content Security Policy, and without the CORS headers that
 * module scripts need in sandboxed frames.
 */
export function serveBuild(): Promise<ServedSite> {
  return listen('raftarium/', async (path) => ({
    body: await readFile(join('dist', path === '' ? 'index.html' : path)),
    policy: STRICT,
  }));
}

/** Serves this folder and the given pages. `{{base}}` in them becomes `base`, the URL of the built site. */
export async function serveHosts(base: string, pages: Readonly<Record<string, string>>): Promise<ServedSite> {
  const site = await listen('', async (path) => {
    if (path.startsWith('reveal/')) return { body: await readFile(join('node_modules/reveal.js/dist', path.slice(7))) };
    if (path.endsWith('axe.js')) return { body: axeSource() };
    const text = pages[path] ?? (await readFile(join('e2e/hosts', path), 'utf8'));
    return { body: text.replaceAll('{{base}}', base) };
  });
  return { ...site, url: site.url.replace('127.0.0.1', 'localhost') };
}

type HttpAnswer = { readonly body: string | Buffer; readonly policy?: string };

async function listen(prefix: string, answer: (path: string) => Promise<HttpAnswer>): Promise<ServedSite> {
  const server: Server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://host');
    const path = normalize(decodeURIComponent(pathname.slice(1)));
    const inside = path.startsWith(prefix) && !path.includes('..') ? path.slice(prefix.length) : null;
    (inside === null ? Promise.reject(new Error('not here')) : answer(inside)).then(
      ({ body, policy }) => {
        response.setHeader('Content-Type', TYPES[extname(path)] ?? (path === prefix ? TYPES['.html'] : 'text/plain'));
        // These files have hashed names, so real hosts let browsers cache them.
        if (/^(assets|embed)\//.test(inside ?? '')) response.setHeader('Cache-Control', 'max-age=31536000, immutable');
        if (policy !== undefined) response.setHeader('Content-Security-Policy', policy);
        response.end(body);
      },
      () => {
        response.statusCode = 404;
        response.end();
      },
    );
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  return { url: `http://127.0.0.1:${port}/${prefix}`, close: () => server.close() };
}
