/**
 * A pool of workers and their jobs. A job is one task with several inputs, called parts. If a worker fails it is
 * replaced and its part starts again, which does not change the output because tasks are pure.
 */

import type { WorkerPort, WorkerResponse } from './message-handler';
import type { WorkerTaskInput, WorkerTaskName, WorkerTaskOutput } from './task-registry';
import { WorkerJob, type WorkerJobOptions } from './worker-job';

/** How long a worker computes before it checks for messages, so that pause and cancel take effect quickly. */
const SLICE_MS = 60;

/** The default limit on attempts per part. A part that has crashed three workers would crash a fourth too. */
const ATTEMPTS = 3;

export interface RunningJob<O> {
  /**
   * The outputs in the order of the inputs, up to the first one that's `enough`, regardless of the number of workers.
   * Rejects if the task fails or keeps crashing its workers, or with `JobCanceledError` if it's canceled.
   */
  readonly result: Promise<readonly O[]>;
  pause(): void;
  resume(): void;
  cancel(): void;
}

export interface WorkerPool {
  /** Maximum number of workers. */
  readonly size: number;
  start<N extends WorkerTaskName>(
    task: N,
    inputs: readonly WorkerTaskInput<N>[],
    options?: WorkerJobOptions<N>,
  ): RunningJob<WorkerTaskOutput<N>>;
  /** Stops all workers and cancels running jobs. */
  close(): void;
}

interface Worker {
  readonly port: WorkerPort;
  job: WorkerJob | null;
  share: number;
  /** Whether the worker is waiting for a `go` that a pause has delayed. */
  waits: boolean;
}

/**
 * @param spawn creates a worker. If it throws, the jobs that need one fail.
 * @param attempts how many times a part may be started
 */
export function createWorkerPool(size: number, spawn: () => WorkerPort, attempts = ATTEMPTS): WorkerPool {
  const workers = new Set<Worker>();
  let jobs: WorkerJob[] = [];
  /**
   * The last number given to a part in progress. Numbers are never reused, so late messages about a part are ignored.
   */
  let shares = 0;

  const drop = (worker: Worker): void => {
    workers.delete(worker);
    worker.job = null;
    worker.port.end();
  };

  const hire = (): Worker => {
    const port = spawn();
    const worker: Worker = { port, job: null, share: 0, waits: false };
    port.listen(
      (message) => hear(worker, message),
      (reason) => bury(worker, reason),
    );
    workers.add(worker);
    return worker;
  };

  const go = (worker: Worker): void => {
    worker.waits = worker.job?.paused ?? false;
    if (!worker.waits) worker.port.post({ type: 'go', share: worker.share, milliseconds: SLICE_MS });
  };

  const hear = (worker: Worker, message: WorkerResponse): void => {
    const { job } = worker;
    if (job === null || message.share !== worker.share) return;
    const at = job.placeOf(worker.share);
    if (message.type === 'progress') {
      job.watch(message.progress, at);
      go(worker);
      return;
    }
    worker.job = null;
    if (message.type === 'done') job.finish(worker.share, message.output);
    else job.fail(new Error(message.error));
    work();
  };

  const bury = (worker: Worker, reason: string): void => {
    const { job, share } = worker;
    drop(worker);
    if (job !== null && job.requeue(share) >= attempts) job.fail(new Error(reason));
    work();
  };

  /** Assigns waiting parts to workers until it runs out of either. */
  const work = (): void => {
    jobs = jobs.filter((job) => !job.ended);
    for (const worker of workers) if (worker.job?.isDone(worker.share)) drop(worker);
    for (const job of jobs) {
      while (!job.paused && job.hasMore()) {
        const worker = [...workers].find((other) => other.job === null) ?? (workers.size < size ? hireFor(job) : null);
        if (worker === null) return;
        begin(worker, job);
      }
    }
  };

  const hireFor = (job: WorkerJob): Worker | null => {
    try {
      return hire();
    } catch (error) {
      job.fail(error instanceof Error ? error : new Error(String(error)));
      return null;
    }
  };

  const begin = (worker: Worker, job: WorkerJob): void => {
    worker.job = job;
    worker.share = ++shares;
    const input = job.take(worker.share);
    worker.port.post({ type: 'begin', share: worker.share, task: job.task, input });
    go(worker);
  };

  const hold = (job: WorkerJob, paused: boolean): void => {
    job.paused = paused;
    if (paused) return;
    for (const worker of workers) if (worker.job === job && worker.waits) go(worker);
    work();
  };

  return {
    size,
    start(task, inputs, options = {}) {
      const job = new WorkerJob(task, inputs, options as WorkerJobOptions<WorkerTaskName>);
      jobs.push(job);
      work();
      return {
        result: job.result as Promise<readonly WorkerTaskOutput<typeof task>[]>,
        pause: () => hold(job, true),
        resume: () => hold(job, false),
        cancel: () => {
          job.cancel();
          work();
        },
      };
    },
    close() {
      for (const job of jobs) job.cancel();
      for (const worker of workers) drop(worker);
    },
  };
}
