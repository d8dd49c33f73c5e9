/**
 * The puzzle board has its own worker, so that hints don't wait for the lab's code to load and embeds don't have to
 * include that code.
 */
import { BOARD_TASKS } from '../engine/board/search/board-tasks';
import type { WorkerPort } from './message-handler';
import { createWorkerPool, type WorkerPool } from './worker-pool';
import { portOfWorker, portOnThisThread } from './worker-ports';

/**
 * A sandboxed frame or a page opened from a file may be unable to start a worker. In that case, the search runs in
 * slices on the main thread.
 */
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
