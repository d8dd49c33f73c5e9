/** The server's half of `src/site/shell/move-work.ts`, which brings the work saved under localhost to 127.0.0.1. */
import { randomUUID } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import type { HttpRequestHandler } from '../class-server/request-handler';

/** Several times what a browser lets one site store. */
const MAX_WORK_BYTES = 50_000_000;

export function createMoveHandler(port: number): HttpRequestHandler {
  /** The latest work that was posted. Only the page that posted it knows the ticket. */
  let held: { readonly ticket: string; readonly work: Buffer } | undefined;
  return (path, request, response) => {
    const { method, headers, socket } = request;
    if (!/^(?:::ffff:)?127\.0\.0\.1$|^::1$/.test(socket.remoteAddress ?? '')) return false;
    // The cookie tells the page that this server answers under both names. All ports share their cookies.
    response.setHeader('Set-Cookie', `raftarium-${port}=1; Path=/; SameSite=Lax`);
    if (path === `/move/${held?.ticket}`) {
      response.writeHead(200, { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' }).end(held?.work);
      held = undefined;
      return true;
    }
    if (path !== '/move') return false;
    if (method !== 'POST') {
      // The page under another name, because a service worker may answer for `/` with an older build.
      request.url = '/';
      return false;
    }
    if (headers.origin !== `http://localhost:${port}` || !(Number(headers['content-length']) <= MAX_WORK_BYTES))
      response.writeHead(403).end();
    else
      buffer(request).then(
        (work) => {
          held = { ticket: randomUUID(), work };
          response.end(held.ticket);
        },
        () => response.destroy(),
      );
    return true;
  };
}
