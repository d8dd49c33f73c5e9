/** Ports for a web worker and for its substitute on the main thread. */
import { createWorkerHandler, type WorkerPort, type WorkerRequest, type WorkerResponse } from './message-handler';

export const portOfWorker = (worker: Worker): WorkerPort => ({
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
});

/** A substitute for a worker that runs on this thread and yields between slices. */
export function portOnThisThread(tasks: object): WorkerPort {
  let hear: (message: WorkerResponse) => void = () => {};
  let isOpen = true;
  const handle = createWorkerHandler((message) => {
    if (isOpen) hear(message);
  }, tasks);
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
