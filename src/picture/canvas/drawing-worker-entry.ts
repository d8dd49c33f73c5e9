/** The entry of the drawing worker. It requests no frames: the page's clock sends each instant to draw. */

import type { DrawingWorkerRequest } from './drawing-worker-messages';
import { DrawingWorkerRenderer } from './drawing-worker-renderer';
import { loadWorkerFonts } from './worker-fonts';

const scope = self as unknown as DedicatedWorkerGlobalScope;

const drawing = new DrawingWorkerRenderer({
  post: (message) => scope.postMessage(message),
  schedule: (callback, delay) => setTimeout(callback, delay),
  loadFonts: (fonts) => loadWorkerFonts(scope, fonts),
});

// Safari may run this module again when the chunk of a protocol imports it.
scope.onmessage ??= ({ data }: MessageEvent<DrawingWorkerRequest>) => drawing.receive(data);
