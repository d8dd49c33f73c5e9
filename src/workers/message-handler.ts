import type { WorkerTaskName } from './task-registry';

type Steps = Generator<unknown, unknown, void>;

/** Creates the handler for the messages that a worker receives. The handler never throws. */
export function createWorkerHandler(
  answer: (message: WorkerResponse) => void,
  tasks: object,
): (message: WorkerRequest) => void {
  let steps: Steps | null = null;
  return (message) => {
    const { share } = message;
    try {
      if (message.type === 'begin') steps = begin(message, tasks);
      else if (steps !== null) answer({ share, ...workOn(steps, message.milliseconds) });
    } catch (error) {
      steps = null;
      answer({ type: 'failed', share, error: error instanceof Error ? error.message : String(error) });
    }
  };
}

function begin({ task, input }: Extract<WorkerRequest, { type: 'begin' }>, tasks: object): Steps {
  return (tasks as Record<WorkerTaskName, (input: unknown) => Steps>)[task](input);
}

function workOn(steps: Steps, milliseconds: number) {
  const until = performance.now() + milliseconds;
  for (;;) {
    const { done, value } = steps.next();
    if (done) return { type: 'done', output: value } as const;
    if (performance.now() >= until) return { type: 'progress', progress: value } as const;
  }
}

// Messages between the page and a worker. A worker has one part of a job at a time, and acts only on request.

export type WorkerRequest =
  /** Start this part, dropping any earlier one. The worker waits for the first `go`. */
  | { readonly type: 'begin'; readonly share: number; readonly task: WorkerTaskName; readonly input: unknown }
  /** Continue for about this many real milliseconds, then report progress. */
  | { readonly type: 'go'; readonly share: number; readonly milliseconds: number };

export type WorkerResponse =
  | { readonly type: 'progress'; readonly share: number; readonly progress: unknown }
  | { readonly type: 'done'; readonly share: number; readonly output: unknown }
  /** The task threw an error, because of a bug or an input that it rejects. */
  | { readonly type: 'failed'; readonly share: number; readonly error: string };

/** A connection to a worker of any kind. */
export interface WorkerPort {
  post(message: WorkerRequest): void;
  /** Called once, before anything is posted. `die` is called at most once, and nothing after it. */
  listen(hear: (message: WorkerResponse) => void, die: (reason: string) => void): void;
  /** Terminates the worker at once. */
  end(): void;
}
