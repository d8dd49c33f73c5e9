/**
 * Creates the pool in a browser. This is a separate file because its fallback without workers imports every task's
 * code.
 */
import type { WorkerPort } from './message-handler';
import { WORKER_TASKS } from './task-registry';
import { createWorkerPool, type WorkerPool } from './worker-pool';
import { portOfWorker, portOnThisThread } from './worker-ports';

/**
 * Using more workers than this gains nothing. The pool also leaves one core free, so that the page can keep drawing.
 */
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
  return portOfWorker(new Worker(new URL('./worker-entry.ts', import.meta.url), { type: 'module' }));
}

export const createMainThreadWorkerPort = (): WorkerPort => portOnThisThread(WORKER_TASKS);
