import type { NamedCanvasStyles } from './canvas-styles';
import type { StageDrawOptions } from './draw-animated-stage-layer';
import type { DrawingWorkerRequest } from './drawing-worker-messages';
import type { TimelineDrawOptions } from './timeline-draw-options';

interface WorkerPort {
  post(message: DrawingWorkerRequest): void;
  end(): void;
}

/** The worker answers after drawing. Only its answer to the next frame proves that the browser has shown this one. */
const REPLIES_UNTIL_VISIBLE = 2;

/** A canvas of the page that the drawing worker draws on. */
export class WorkerCanvas {
  /** Returns the page's styles by name, for marks that are new to the worker. */
  resolveStyles: ((names: readonly string[]) => NamedCanvasStyles | null) | null = null;
  private readonly id: number;
  private readonly port: WorkerPort;
  private missing = 0;
  private done: (() => void) | null = null;

  constructor(id: number, port: WorkerPort) {
    this.id = id;
    this.port = port;
  }

  /** Whether a `whenPainted` callback is pending. */
  get waits(): boolean {
    return this.done !== null;
  }

  motion(plan: StageDrawOptions | null): void {
    this.port.post({ type: 'motion', id: this.id, plan });
  }

  timeline(plan: TimelineDrawOptions): void {
    this.port.post({ type: 'timeline', id: this.id, plan });
  }

  sendStyles(styles: NamedCanvasStyles): void {
    this.port.post({ type: 'looks', styles });
  }

  /** Calls back once the canvas shows these frames; null cancels. */
  whenPainted(done: (() => void) | null): void {
    this.done = done;
    this.missing = REPLIES_UNTIL_VISIBLE;
  }

  /** Handles an answer of the worker. */
  handleFrameDrawn(): void {
    const { done } = this;
    if (done === null || --this.missing > 0) return;
    this.done = null;
    done();
  }

  end(): void {
    this.done = null;
    this.port.end();
  }
}
