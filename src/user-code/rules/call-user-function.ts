/** Calls a user function for the decisions of a server. */
import type { DecisionAnswerType, DecisionId, DecisionMessage, RaftServer } from '../../engine/raft';
import { compileUserFunction } from './compile';
import { createUserConsole, formatValue } from './console';
import { CodeFailure } from './errors';
import { userFunctionArguments } from './function-arguments';
import { inspectCall, type RecordedCall } from './inspect-call';
import {
  isValidReturnValue,
  returnedByRaft,
  USER_FUNCTION_SPECS,
  type UserFunctionSource,
  type UserFunctionSpec,
} from './user-functions';

/**
 * The answer, and what the function returned for it; undefined if it leaves the decision to Raft. Throws a `CodeFailure`
 * if it has no usable answer.
 */
export type UserFunctionCaller = <D extends DecisionId>(
  decision: D,
  server: Readonly<RaftServer>,
  message: DecisionMessage<D>,
) => { readonly answer: DecisionAnswerType<D>; readonly returned: unknown } | undefined;

/** @param print gets what the function writes to the console */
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
      // A call that timed out or ran out of memory is not repeated.
      if (!(error instanceof CodeFailure) || error.fault.type !== 'thrown') throw error;
      throw new CodeFailure(error.fault, inspectCall(written, recordCall(written, server, message, null)));
    }
    if (!isValidReturnValue(id, returned, server)) {
      const detail = formatValue(returned);
      const report = inspectCall(written, recordCall(written, server, message, detail));
      throw new CodeFailure({ type: 'answer', line: null, detail: detail.slice(0, 60) }, report);
    }
    const answer = answerOf(returned);
    return answer === undefined ? undefined : { answer, returned };
  };
}

export const recordCall = (
  { id }: UserFunctionSource,
  server: Readonly<RaftServer>,
  message: DecisionMessage<DecisionId>,
  returned: string | null,
): RecordedCall => ({
  given: userFunctionArguments(server, message),
  returned,
  returnedByRaft: formatValue(returnedByRaft(id, server, message)),
});
