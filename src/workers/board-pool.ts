/** The board has a worker of its own, so that a hint does not wait for the lab's code, and embeds do without it. */
import { BOARD_TASKS } from '../engine/board/search/board-tasks';
import type { WorkerPort } from './message-handler';
import { createWorkerPool, type WorkerPool } from './worker-pool';
import { portOfWorker, portOnThisThread } from './worker-ports';

/** A sandboxed frame and a page that was opened as a file may start no worker. There the page searches in slices. */
export function createBoardPool(): WorkerPool {
  let hasFailed = false;
  const inWorker = (): WorkerPort => {
    // The bundler recognizes this exact expression.
    const worker = new Worker(new URL('./board-entry.ts', import.meta.url), { type: 'module' });
    worker.addEventListener('error', () => {
      hasFailed = true;
    });
    return portOfWorker(worker);
  };
  return createWorkerPool(1, () => {
    try {
      return hasFailed ? portOnThisThread(BOARD_TASKS) : inWorker();
    } catch {
      return portOnThisThread(BOARD_TASKS);
    }
  });
}
