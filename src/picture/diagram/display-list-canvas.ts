import { startCanvasWorker } from '../timeline/offscreen-canvas';
import { type DisplayList, drawDisplayList } from './display-list';
import type { DisplayListWorkerRequest, DisplayListWorkerResponse } from './display-list-worker';
import { pageFontSources } from './worker-fonts';

/** The worker replies after drawing. Only its reply to the next display list proves that this one is on screen. */
const REPLIES_UNTIL_VISIBLE = 2;

/** The parts of the `Worker` interface that this file uses. */
export interface DisplayListWorkerHandle {
  postMessage(message: DisplayListWorkerRequest, transfer?: Transferable[]): void;
  onmessage: ((event: MessageEvent<DisplayListWorkerResponse>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  terminate(): void;
}

/** Shows display lists in an element. A worker draws them once it is ready; until then, the main thread does. */
export class DisplayListCanvas {
  private readonly host: HTMLElement;
  private thread: DisplayListWorkerHandle | null;
  /** The canvas that the main thread draws on, or null once the worker's canvas has replaced it. */
  private near: HTMLCanvasElement | null = null;
  private far: HTMLCanvasElement | null = null;
  private missing = REPLIES_UNTIL_VISIBLE;
  private latest: DisplayList | null = null;
  private id = 0;
  /** The callbacks that are waiting for a display list to become visible, each with that list's ID. */
  private waiting: { readonly id: number; readonly seen: () => void }[] = [];

  /** @param open starts the worker; returns null if that is not possible */
  constructor(host: HTMLElement, open: () => DisplayListWorkerHandle | null = openSketcher) {
    this.host = host;
    this.drawOnMainThread();
    this.thread = open();
    if (this.thread === null) return;
    this.thread.onmessage = ({ data }) => (data === 'ready' ? this.handOver() : this.handleFrameDrawn(data));
    this.thread.onerror = (event) => {
      event.preventDefault();
      this.end();
      this.drawOnMainThread();
    };
    this.thread.postMessage({ type: 'fonts', fonts: pageFontSources(document) });
  }

  /** @param seen called when the display list is visible, unless a later one has replaced it */
  show(sketch: DisplayList, seen: () => void = () => {}): void {
    this.latest = sketch;
    if (this.far !== null) this.ask();
    if (this.near === null) this.waiting.push({ id: this.id, seen });
    else {
      drawDisplayList(this.near, sketch);
      seen();
    }
  }

  /** Stops the worker, leaving the last picture on screen. */
  end(): void {
    this.thread?.terminate();
    this.thread = null;
  }

  private drawOnMainThread(): void {
    this.far = null;
    this.waiting = [];
    this.near = document.createElement('canvas');
    this.host.replaceChildren(this.near);
    if (this.latest !== null) this.show(this.latest);
  }

  private handOver(): void {
    this.far = document.createElement('canvas');
    // Hide this canvas until it replaces the main thread's, because two copies of a translucent line would look darker.
    this.far.style.visibility = 'hidden';
    const canvas = this.far.transferControlToOffscreen();
    this.host.prepend(this.far);
    this.thread?.postMessage({ type: 'canvas', canvas }, [canvas]);
    this.ask();
  }

  private handleFrameDrawn(id: number): void {
    this.waiting.find((one) => one.id === id)?.seen();
    this.waiting = this.waiting.filter((one) => one.id > id);
    if (this.near === null || this.far === null) return;
    if (--this.missing > 0) this.ask();
    else {
      this.far.style.visibility = '';
      this.near.remove();
      this.near = null;
    }
  }

  /** Sends the latest display list to the worker. */
  private ask(): void {
    if (this.latest !== null) this.thread?.postMessage({ type: 'sketch', id: ++this.id, sketch: this.latest });
  }
}

const openSketcher = (): DisplayListWorkerHandle | null =>
  startCanvasWorker(() => new Worker(new URL('./display-list-worker.ts', import.meta.url), { type: 'module' }));
