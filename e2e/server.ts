import { type Plugin, preview } from 'vite';
import { axeSource } from './hosts/serve.ts';

/** A sub-path, because the built page must work under any. */
const BASE = '/raftarium/';

/** Lets the browser cache the assets, as real hosts do, because their names change with their content. */
const keepAssets: Plugin = {
  name: 'keep-assets',
  configurePreviewServer: ({ middlewares }) => {
    middlewares.use((request, response, next) => {
      if (request.url?.includes('/assets/')) response.setHeader('Cache-Control', 'max-age=31536000, immutable');
      next();
    });
  },
};

/** Serves axe, which a browser can load in a tenth of the time that it takes to inject it. */
const serveAxe: Plugin = {
  name: 'serve-axe',
  configurePreviewServer: ({ middlewares }) => {
    middlewares.use((request, response, next) => {
      if (!request.url?.endsWith('/axe.js')) return next();
      response.setHeader('Content-Type', 'text/javascript');
      response.setHeader('Cache-Control', 'max-age=31536000, immutable');
      response.end(axeSource());
    });
  },
};

/** `phone.html?URL` shows a page in an iPhone-sized frame, because a WebKitGTK window can't be that small. */
const servePhone: Plugin = {
  name: 'serve-phone',
  configurePreviewServer: ({ middlewares }) => {
    middlewares.use(`${BASE}phone.html`, (_, response) => {
      response.setHeader('Content-Type', 'text/html');
      response.end(`<!doctype html><body style="margin:0"><iframe width="390" height="664" style="border:0"></iframe>
        <script>document.querySelector('iframe').src = './' + decodeURIComponent(location.search.slice(1))</script>`);
    });
  },
};

/** A browser asks the host for an icon when a page names none, and logs a 404 as an error. */
const serveNoIcon: Plugin = {
  name: 'serve-no-icon',
  configurePreviewServer: ({ middlewares }) => {
    middlewares.use('/favicon.ico', (_, response) => response.writeHead(204).end());
  },
};

/** Serves the built page for the browser tests, under a sub-path and with no Content Security Policy but its own. */
export async function serveBuiltSite(): Promise<{ url: string; close: () => Promise<void> }> {
  const server = await preview({
    configFile: false,
    base: BASE,
    logLevel: 'error',
    preview: { host: '127.0.0.1', port: 0 },
    plugins: [keepAssets, serveAxe, servePhone, serveNoIcon],
  });
  const url = server.resolvedUrls?.local[0];
  if (!url) throw new Error('The preview server has no address.');
  return { url, close: () => server.close() };
}
