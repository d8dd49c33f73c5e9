/**
 * A long computation as a generator. It yields its progress every few milliseconds, so that the caller can pause or
 * stop it, and returns its output. The same input gives the same output. Inputs, progress and outputs are plain data,
 * because they may be sent between threads.
 */
type LongTask<Input, Progress, Output> = (input: Input) => Generator<Progress, Output, void>;

/** Runs a task to its end and returns its output. */
export function runGeneratorToEnd<Input, Progress, Output>(
  task: LongTask<Input, Progress, Output>,
  input: Input,
): Output {
  const steps = task(input);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** Runs a task inside another one, yielding the outer task's `progress` at each step. */
export function* runNestedGeneratorTask<Step, Output, Progress>(
  steps: Generator<Step, Output, void>,
  progress: Progress,
): Generator<Progress, Output, void> {
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
    yield progress;
  }
}
