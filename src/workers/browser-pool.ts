/**
 * Creates the pool in a browser. This is a separate file because its fallback without workers imports every task's
 * code.
 */
import { createWorkerHandler, type WorkerPort, type WorkerRequest, type WorkerResponse } from './message-handler';
import { WORKER_TASKS } from './task-registry';
import { createWorkerPool, type WorkerPool } from './worker-pool';

/** Leaves one core for the page, which keeps drawing. More workers than this gain nothing. */
const MAX_WORKERS = 8;

/** A pool of web workers. If the browser has none, the work runs on the page's own thread. */
export function createBrowserWorkerPool(): WorkerPool {
  const cores = navigator.hardwareConcurrency || 1;
  const hasWorkers = typeof Worker !== 'undefined';
  return createWorkerPool(
    hasWorkers ? Math.min(MAX_WORKERS, Math.max(1, cores - 1)) : 1,
    hasWorkers ? webPort : createMainThreadWorkerPort,
  );
}

function webPort(): WorkerPort {
  // The bundler recognizes this exact expression.
  const worker = new Worker(new URL('./worker-entry.ts', import.meta.url), { type: 'module' });
  return {
    post: (message: WorkerRequest) => worker.postMessage(message),
    listen(hear, die) {
      const end = (reason: string) => {
        worker.terminate();
        die(reason);
      };
      worker.onmessage = ({ data }: MessageEvent<WorkerResponse>) => hear(data);
      worker.onerror = (event) => end(event.message || 'the worker could not be started');
      worker.onmessageerror = () => end('an answer could not be read');
    },
    end: () => worker.terminate(),
  };
}

/** A substitute for a worker that runs on this thread and yields between slices. */
export function createMainThreadWorkerPort(): WorkerPort {
  let hear: (message: WorkerResponse) => void = () => {};
  let isOpen = true;
  const handle = createWorkerHandler((message) => {
    if (isOpen) hear(message);
  }, WORKER_TASKS);
  return {
    post: (message) => {
      setTimeout(() => {
        if (isOpen) handle(message);
      }, 0);
    },
    listen: (listener) => {
      hear = listener;
    },
    end: () => {
      isOpen = false;
    },
  };
}
