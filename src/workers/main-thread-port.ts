/** Runs the tasks without a worker. It's not in the index, because a page would then download every task twice. */
import type { WorkerPort } from './message-handler';
import { WORKER_TASKS } from './task-registry';
import { portOnThisThread } from './worker-ports';

export const createMainThreadWorkerPort = (): WorkerPort => portOnThisThread(WORKER_TASKS);
