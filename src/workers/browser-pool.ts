/** Creates the pool in a browser. */
import type { WorkerPort } from './message-handler';
import { createWorkerPool, type WorkerPool } from './worker-pool';
import { portOfWorker } from './worker-ports';

/**
 * Using more workers than this gains nothing. The pool also leaves one core free, so that the page can keep drawing.
 */
const MAX_WORKERS = 8;

export function createBrowserWorkerPool(): WorkerPool {
  const cores = navigator.hardwareConcurrency || 1;
  return createWorkerPool(Math.min(MAX_WORKERS, Math.max(1, cores - 1)), webPort);
}

function webPort(): WorkerPort {
  // The bundler recognizes this exact expression.
  return portOfWorker(new Worker(new URL('./worker-entry.ts', import.meta.url), { type: 'module' }));
}
