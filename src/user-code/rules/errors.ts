/** Errors in user code. A separate file, so that pages that only display them need not load the parser. */
import type { CallReport } from './call-report';

export const CODE_ERRORS = ['syntax', 'missing', 'endless', 'thrown', 'answer', 'memory', 'stuck', 'unloaded'] as const;

/** A compile-time or run-time error in user code. */
export interface CodeError {
  /** From 1; null if unknown. */
  readonly line: number | null;
  readonly type: (typeof CODE_ERRORS)[number];
  /** The browser's error message, or the invalid return value. */
  readonly detail: string;
}

/** An error in the user's code, not in ours. */
export class CodeFailure extends Error {
  readonly fault: CodeError;
  /** The call of a server's function that failed. */
  readonly call: CallReport | undefined;

  constructor(fault: CodeError, call?: CallReport) {
    super(fault.detail);
    this.fault = fault;
    this.call = call;
  }
}

export type CodeFailureResult = { readonly type: 'failed'; readonly error: CodeError; readonly call?: CallReport };

/** Runs a task on user code, and returns a `CodeFailure` as a result instead of throwing it. */
export function* catchCodeFailure<Progress, Output>(
  task: Generator<Progress, Output, void>,
): Generator<Progress, Output | CodeFailureResult, void> {
  try {
    return yield* task;
  } catch (error) {
    if (!(error instanceof CodeFailure)) throw error;
    return { type: 'failed', error: error.fault, ...(error.call === undefined ? {} : { call: error.call }) };
  }
}
