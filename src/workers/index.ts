export { createBrowserWorkerPool } from './browser-pool';
export type { WorkerPort, WorkerRequest, WorkerResponse } from './message-handler';
export { createWorkerHandler } from './message-handler';
export { JobCanceledError } from './worker-job';
export {
  createWorkerPool,
  type RunningJob,
  type WorkerPool,
} from './worker-pool';
