/** Calls a user function for the decisions of a server. */
import type { DecisionAnswerOf, DecisionId, DecisionMessage, RaftServer } from '../../engine/raft';
import { compileUserFunction } from './compile';
import { createUserConsole, formatConsoleValue } from './console';
import { UserCodeException } from './errors';
import { userFunctionArguments } from './function-arguments';
import { inspectUserFunctionCall, type RecordedUserFunctionCall } from './inspect-call';
import {
  isValidReturnValue,
  referenceReturnValue,
  USER_FUNCTION_SPECS,
  type UserFunctionSource,
  type UserFunctionSpec,
} from './user-functions';

/**
 * Asks the user's function for a decision. Returns the answer along with the raw return value, or undefined if the
 * function leaves the decision to Raft. Throws a `UserCodeException` if there's no usable answer.
 */
export type UserFunctionCaller = <D extends DecisionId>(
  decision: D,
  server: Readonly<RaftServer>,
  message: DecisionMessage<D>,
) => { readonly answer: DecisionAnswerOf<D>; readonly returned: unknown } | undefined;

/** @param print receives what the function writes to the console */
export function createUserFunctionCaller(
  written: UserFunctionSource,
  print?: (line: string) => void,
): UserFunctionCaller {
  const { id, source } = written;
  const call = compileUserFunction(source, id, { console: createUserConsole(print) });
  const { decides } = USER_FUNCTION_SPECS[id] as UserFunctionSpec<unknown>;
  return (decision, server, message) => {
    const answerOf = decides[decision];
    if (answerOf === undefined) return undefined;
    const { me, request, seed, now } = userFunctionArguments(server, message);
    let returned: unknown;
    try {
      returned = call({ seed, now }, me, request);
    } catch (error) {
      // Inspecting a call repeats it, so don't inspect one that timed out or ran out of memory.
      if (!(error instanceof UserCodeException) || error.fault.type !== 'thrown') throw error;
      throw new UserCodeException(
        error.fault,
        inspectUserFunctionCall(written, recordUserFunctionCall(written, server, message, null)),
      );
    }
    if (!isValidReturnValue(id, returned, server)) {
      const detail = formatConsoleValue(returned);
      const report = inspectUserFunctionCall(written, recordUserFunctionCall(written, server, message, detail));
      throw new UserCodeException({ type: 'answer', line: null, detail: detail.slice(0, 60) }, report);
    }
    const answer = answerOf(returned);
    return answer === undefined ? undefined : { answer, returned };
  };
}

export const recordUserFunctionCall = (
  { id }: UserFunctionSource,
  server: Readonly<RaftServer>,
  message: DecisionMessage<DecisionId>,
  returned: string | null,
): RecordedUserFunctionCall => ({
  given: userFunctionArguments(server, message),
  returned,
  returnedByRaft: formatConsoleValue(referenceReturnValue(id, server, message)),
});
