import type { WorkerTaskName, WorkerTaskOutput, WorkerTaskProgress } from './task-registry';

export interface WorkerJobOptions<N extends WorkerTaskName> {
  /** Receives the progress of each part, by the index of its input. */
  readonly watch?: (progress: WorkerTaskProgress<N>, share: number) => void;
  /** Receives the output of each finished part, in order of completion. */
  readonly done?: (output: WorkerTaskOutput<N>, share: number) => void;
  /** Whether this output makes the later parts unnecessary. */
  readonly enough?: (output: WorkerTaskOutput<N>) => boolean;
}

/** The job was canceled by its owner. */
export class JobCanceledError extends Error {
  override readonly name = 'Canceled';
}

/** Keeps track of a job's parts: waiting, in progress, finished. Knows nothing about workers. */
export class WorkerJob {
  paused = false;
  ended = false;
  readonly result: Promise<readonly unknown[]>;
  readonly task: WorkerTaskName;
  private readonly inputs: readonly unknown[];
  private readonly options: WorkerJobOptions<WorkerTaskName>;
  private readonly outputs: unknown[] = [];
  private readonly isFinished: boolean[] = [];
  private readonly attempts: number[] = [];
  /** The indexes of the parts that are waiting to start, in order. */
  private readonly waiting: number[];
  /** The index of each part that has been started, by its `share` number. */
  private readonly places = new Map<number, number>();
  /** How many parts are needed. It drops when `enough` accepts an output. */
  private needed: number;
  private resolve: (outputs: readonly unknown[]) => void = () => {};
  private reject: (error: Error) => void = () => {};

  constructor(task: WorkerTaskName, inputs: readonly unknown[], options: WorkerJobOptions<WorkerTaskName>) {
    this.task = task;
    this.inputs = inputs;
    this.options = options;
    this.waiting = inputs.map((_, place) => place);
    this.needed = inputs.length;
    this.result = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    // If no one awaits the result, a failure must not count as an unhandled rejection.
    this.result.catch(() => {});
    this.endIfDone();
  }

  hasMore(): boolean {
    return !this.ended && this.waiting.length > 0;
  }

  /** Starts the next part under the number `share`, and returns its input. */
  take(share: number): unknown {
    const place = this.waiting.shift() as number;
    this.places.set(share, place);
    this.attempts[place] = (this.attempts[place] ?? 0) + 1;
    return this.inputs[place];
  }

  placeOf(share: number): number {
    return this.places.get(share) ?? -1;
  }

  /** Whether this part is no longer needed: the job has ended, or an earlier part was enough. */
  isDone(share: number): boolean {
    return this.ended || this.placeOf(share) >= this.needed;
  }

  watch(progress: unknown, place: number): void {
    this.options.watch?.(progress as never, place);
  }

  finish(share: number, output: unknown): void {
    const place = this.placeOf(share);
    if (this.isDone(share) || this.isFinished[place]) return;
    this.outputs[place] = output;
    this.isFinished[place] = true;
    this.options.done?.(output as never, place);
    if (this.options.enough?.(output as never)) this.needed = place + 1;
    while (this.waiting.length > 0 && (this.waiting.at(-1) as number) >= this.needed) this.waiting.pop();
    this.endIfDone();
  }

  /** Puts a part back in the queue if it's still needed. Returns how many times it has been started. */
  requeue(share: number): number {
    const place = this.placeOf(share);
    if (!this.isDone(share)) this.waiting.unshift(place);
    return this.attempts[place] ?? 0;
  }

  fail(error: Error): void {
    this.ended = true;
    this.reject(error);
  }

  cancel(): void {
    this.fail(new JobCanceledError('canceled'));
  }

  private endIfDone(): void {
    for (let place = 0; place < this.needed; place++) if (!this.isFinished[place]) return;
    this.ended = true;
    this.resolve(this.outputs.slice(0, this.needed));
  }
}
