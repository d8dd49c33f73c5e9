import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import compression from 'compression';
import sirv from 'sirv';

/** Serves a folder's files compressed, because all the phones in a classroom share one Wi-Fi network. */
export function createStaticFileHandler(folder: string): RequestListener {
  const compress = compression() as (request: IncomingMessage, response: ServerResponse, next: () => void) => void;
  const send = sirv(folder, {
    // Without this, sirv lists the files only once and misses a new build.
    dev: true,
    etag: true,
    setHeaders: (response, path) => {
      // The names of assets contain a hash of their content.
      if (path.startsWith('/assets/')) response.setHeader('Cache-Control', 'max-age=31536000, immutable');
      // Sandboxed frames have no origin, but must be able to read the files too.
      response.setHeader('Access-Control-Allow-Origin', '*');
    },
    onNoMatch: (_, response) =>
      response.writeHead(404, { 'Content-Type': 'text/html' }).end('Page not found. <a href="/">Raftarium</a>'),
  });
  return (request, response) => {
    // No page asks for a range, and sirv throws on one that ends before it starts, which would stop a class.
    request.headers.range = undefined;
    compress(request, response, () => send(request, response));
  };
}
