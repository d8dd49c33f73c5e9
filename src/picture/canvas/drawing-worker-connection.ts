/** The page's side of the drawing worker. Loaded when the worker starts. */
import type { AnyRun } from '../../engine/sim';
import type { NamedCanvasStyles } from './canvas-styles';
import type {
  DrawingWorkerRequest,
  DrawingWorkerResponse,
  InstantToDraw,
  WorkerPictureKind,
} from './drawing-worker-messages';
import { startCanvasWorker } from './offscreen-canvas';
import { WorkerCanvas } from './worker-canvas';
import { pageFontSources } from './worker-fonts';

/** After this many frames without an answer, the worker counts as failed. */
const MAX_UNANSWERED_FRAMES = 600;
/** How often the worker is asked for a reply, to detect that it has failed. */
const PING_INTERVAL_FRAMES = 60;

/** Called when the worker is ready, and when it has ended. */
type ThreadListener = (state: 'ready' | 'failed') => void;

/** Starts a worker; null if that is not possible. */
export type DrawingWorkerFactory = (listener: ThreadListener) => DrawingWorkerConnection | null;

/** The parts of Worker that are used. */
export interface DrawingWorkerHandle {
  postMessage(message: DrawingWorkerRequest, transfer?: Transferable[]): void;
  onmessage: ((event: MessageEvent<DrawingWorkerResponse>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  onmessageerror: ((event: MessageEvent) => void) | null;
  terminate(): void;
}

export class DrawingWorkerConnection {
  private readonly handle: DrawingWorkerHandle;
  private readonly listener: ThreadListener;
  private readonly pictures = new Map<number, WorkerCanvas>();
  private run: AnyRun | null = null;
  private frames = 0;
  private answered = 0;
  private count = 0;

  constructor(handle: DrawingWorkerHandle, listener: ThreadListener) {
    this.handle = handle;
    this.listener = listener;
    handle.onmessage = ({ data }) => this.receive(data);
    handle.onerror = (event) => {
      event.preventDefault();
      this.end();
    };
    handle.onmessageerror = () => this.end();
    handle.postMessage({ type: 'fonts', fonts: pageFontSources(document) });
  }

  /** Sends the instant of a frame, and the run if it has changed. */
  follow(run: AnyRun, instant: InstantToDraw): void {
    this.frames++;
    if (run !== this.run) this.handle.postMessage({ type: 'run', run });
    this.run = run;
    this.handle.postMessage({ type: 'at', ...instant, reply: this.isAnswerDue() });
    if (this.frames - this.answered > MAX_UNANSWERED_FRAMES) this.end();
  }

  /** Adds a picture to an element of the page. */
  attach(picture: WorkerPictureKind, host: HTMLElement): WorkerCanvas {
    const id = ++this.count;
    const canvas = document.createElement('canvas');
    const offscreen = canvas.transferControlToOffscreen();
    host.replaceChildren(canvas);
    this.handle.postMessage({ type: 'attach', id, picture, canvas: offscreen }, [offscreen]);
    const attached = new WorkerCanvas(id, {
      post: (message) => this.handle.postMessage(message),
      end: () => {
        this.pictures.delete(id);
        canvas.remove();
        this.handle.postMessage({ type: 'detach', id });
      },
    });
    this.pictures.set(id, attached);
    return attached;
  }

  private end(): void {
    this.handle.terminate();
    this.listener('failed');
  }

  private isAnswerDue(): boolean {
    if (this.frames % PING_INTERVAL_FRAMES === 0) return true;
    for (const picture of this.pictures.values()) if (picture.waits) return true;
    return false;
  }

  private receive(message: DrawingWorkerResponse): void {
    this.answered = this.frames;
    if (message.type === 'ready') this.listener('ready');
    else if (message.type === 'drew') for (const picture of this.pictures.values()) picture.handleFrameDrawn();
    else this.sendStyles(message.names);
  }

  /** Sends the styles that the worker asks for. */
  private sendStyles(names: readonly string[]): void {
    for (const picture of this.pictures.values()) {
      const styles: NamedCanvasStyles | null = picture.resolveStyles?.(names) ?? null;
      if (styles === null) continue;
      this.handle.postMessage({ type: 'looks', styles });
      return;
    }
  }
}

export const openDrawingWorker: DrawingWorkerFactory = (listener) =>
  startCanvasWorker(
    () =>
      new DrawingWorkerConnection(
        new Worker(new URL('./drawing-worker-entry.ts', import.meta.url), { type: 'module' }),
        listener,
      ),
  );
