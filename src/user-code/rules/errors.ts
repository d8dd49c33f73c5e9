/** Errors in user code. This is a separate file so that pages that only display them don't have to load the parser. */
import type { UserFunctionCallReport } from './call-report';

export const USER_CODE_ERROR_TYPES = [
  'syntax',
  'missing',
  'endless',
  'thrown',
  'answer',
  'memory',
  'stuck',
  'unloaded',
] as const;

/** A compile-time or run-time error in user code. */
export interface UserCodeError {
  /** The line number, counting from 1, or null if it's unknown. */
  readonly line: number | null;
  readonly type: (typeof USER_CODE_ERROR_TYPES)[number];
  /** The text of the thrown error, the invalid return value, or the name of the missing function. It may be empty. */
  readonly detail: string;
}

/** An error in the user's code, not in ours. */
export class UserCodeException extends Error {
  readonly fault: UserCodeError;
  /** A report on the call that failed. */
  readonly call: UserFunctionCallReport | undefined;

  constructor(fault: UserCodeError, call?: UserFunctionCallReport) {
    super(fault.detail);
    this.fault = fault;
    this.call = call;
  }
}

export type UserCodeFailedResult = {
  readonly type: 'failed';
  readonly error: UserCodeError;
  readonly call?: UserFunctionCallReport;
};

/** Runs a task on user code, and returns a `UserCodeException` as a result instead of throwing it. */
export function* catchUserCodeException<Progress, Output>(
  task: Generator<Progress, Output, void>,
): Generator<Progress, Output | UserCodeFailedResult, void> {
  try {
    return yield* task;
  } catch (error) {
    if (!(error instanceof UserCodeException)) throw error;
    return { type: 'failed', error: error.fault, ...(error.call === undefined ? {} : { call: error.call }) };
  }
}
