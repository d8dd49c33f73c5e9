import { fileURLToPath } from 'node:url';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { fuzzUntilStall } from '../lab/recovery/check-recovery';
import { createWorkerHandler, createWorkerPool, type WorkerPool, type WorkerPort } from '../workers';
import { type CommandLineTasks, WORKER_TASKS } from '../workers/task-registry';
import { portOnThisThread } from '../workers/worker-ports';

const TASKS: typeof WORKER_TASKS & CommandLineTasks = { ...WORKER_TASKS, tryRecoveries: fuzzUntilStall };

/** A pool of `jobs` threads. With one job, the work runs on this thread. Close the pool, or the program won't exit. */
export function createNodeWorkerPool(jobs: number): WorkerPool {
  return createWorkerPool(jobs, jobs === 1 ? () => portOnThisThread(TASKS) : threadPort);
}

if (!isMainThread && parentPort !== null) {
  const port = parentPort;
  port.on(
    'message',
    createWorkerHandler((message) => port.postMessage(message), TASKS),
  );
}

function threadPort(): WorkerPort {
  const worker = new Worker(fileURLToPath(import.meta.url));
  let isOpen = true;
  return {
    post: (message) => worker.postMessage(message),
    listen(hear, die) {
      const end = (reason: string) => {
        if (isOpen) die(reason);
        isOpen = false;
      };
      worker.on('message', hear);
      worker.on('error', (error) => end(error instanceof Error ? error.message : String(error)));
      worker.on('messageerror', () => end('could not read a reply from a worker thread'));
      worker.on('exit', (code) => end(`a worker thread exited with code ${code}`));
    },
    end() {
      isOpen = false;
      void worker.terminate();
    },
  };
}
