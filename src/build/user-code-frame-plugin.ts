/**
 * Builds the sandboxed iframe that runs user code. It has no origin and therefore no storage, its CSP blocks the
 * network, and the code runs in a worker so that it can be terminated.
 *
 * A sandboxed iframe with `src` bypasses the service worker, and one with `srcdoc` inherits the surrounding CSP, which
 * forbids `eval`. So `own-code.html` sits between the page and the iframe.
 */

import type { Plugin } from 'vite';
import { escapeHtml } from '../engine/share/text-encoding.ts';
import { bundleScript, scriptText } from './bundle-script.ts';
import { USER_CODE_CSP, withCspMeta } from './content-security-policy.ts';
import { serveGenerated } from './serve-generated.ts';

const NAME = 'own-code.html';

/** Relays messages between the parent page and the worker. */
export const USER_CODE_FRAME_RELAY_SCRIPT = `
if (self.origin !== 'null') throw new Error('This page runs only in a sandboxed frame.');
const text = document.getElementById('thread').textContent;
const thread = new Worker(URL.createObjectURL(new Blob([text], { type: 'text/javascript' })));
thread.onmessage = ({ data }) => parent.postMessage(data, '*');
thread.onerror = ({ message }) => parent.postMessage({ type: 'died', reason: message }, '*');
onmessage = ({ data, source }) => source === parent && thread.postMessage(data);
parent.postMessage({ type: 'ready' }, '*');
`;

/** Passes messages on between the page and the sandboxed frame. */
const FORWARD = `
onmessage = ({ data, source }) => {
  if (source === frames[0]) parent.postMessage(data, '*');
  else if (source === parent) frames[0].postMessage(data, '*');
};
`;

/** User code needs only Raft and the user protocol kit, so the other protocols are left out of the bundle. */
const withoutOthers: Plugin = {
  name: 'raftarium:without-others',
  resolveDynamicImport: (module, importer) =>
    importer?.endsWith('/engine/protocols/protocol-registry.ts') && module !== './user-defined' ? false : null,
};

const documentOf = (body: string): string =>
  withCspMeta(
    `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <title>Own code</title>
  </head>
  <body>${body}</body>
</html>
`,
    USER_CODE_CSP,
  );

/** The sandboxed `<iframe>`, with the worker's code inlined. */
export async function sandboxedFrameHtml(): Promise<string> {
  const code = await bundleScript('src/workers/user-code-entry.ts', undefined, [withoutOthers]);
  const inner = documentOf(
    `<script type="text/plain" id="thread">${scriptText(code)}</script><script>${USER_CODE_FRAME_RELAY_SCRIPT}</script>`,
  );
  return `<iframe sandbox="allow-scripts" title="" hidden srcdoc="${escapeHtml(inner)}"></iframe>`;
}

const page = async (): Promise<string> => documentOf(`<script>${FORWARD}</script>${await sandboxedFrameHtml()}`);

export function userCodeFramePlugin(): Plugin {
  return {
    name: 'raftarium:own-code',
    configureServer(server) {
      serveGenerated(server, (name) => name === NAME, page);
    },
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: NAME, source: await page() });
    },
  };
}
