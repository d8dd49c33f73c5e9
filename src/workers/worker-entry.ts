/** Entry point of the general-purpose web worker. */
import { createWorkerHandler } from './message-handler';
import { WORKER_TASKS } from './task-registry';

const handle = createWorkerHandler((message) => self.postMessage(message), WORKER_TASKS);
self.onmessage = ({ data }) => handle(data);
