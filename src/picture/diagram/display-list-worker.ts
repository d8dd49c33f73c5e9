/** The worker that draws display lists. If several arrive while it's drawing, it keeps only the latest. */

import { type DisplayList, drawDisplayList } from './display-list';
import { type FontSource, loadWorkerFonts } from './worker-fonts';

export type DisplayListWorkerRequest =
  | { readonly type: 'fonts'; readonly fonts: readonly FontSource[] }
  | { readonly type: 'canvas'; readonly canvas: OffscreenCanvas }
  | { readonly type: 'sketch'; readonly id: number; readonly sketch: DisplayList };

/** The worker sends `ready` once it can draw, and then the ID of each display list that it has drawn. */
export type DisplayListWorkerResponse = 'ready' | number;

const scope = self as unknown as DedicatedWorkerGlobalScope;
const turn = new MessageChannel();
let canvas: OffscreenCanvas | null = null;
let latest: Extract<DisplayListWorkerRequest, { type: 'sketch' }> | null = null;
const postToPage = (message: DisplayListWorkerResponse) => scope.postMessage(message);

turn.port1.onmessage = () => {
  const asked = latest;
  latest = null;
  if (asked === null || canvas === null) return;
  drawDisplayList(canvas, asked.sketch);
  postToPage(asked.id);
};

scope.onmessage = ({ data }: MessageEvent<DisplayListWorkerRequest>) => {
  if (data.type === 'fonts') void loadWorkerFonts(scope, data.fonts).then(() => postToPage('ready'));
  else if (data.type === 'canvas') canvas = data.canvas;
  else {
    if (latest === null) turn.port2.postMessage(null);
    latest = data;
  }
};
