import type { Microseconds, Run } from '../../engine/sim';
import type { UserFunctionCallReport } from './call-report';
import type { ConsoleLine } from './console';
import { catchUserCodeException, type UserCodeFailedResult } from './errors';
import { inspectUserFunctionCall } from './inspect-call';
import { simulateUserFunction } from './run-user-function';
import type { UserFunctionSource } from './user-functions';

/** A run to play with a reader's function, up to a time. */
export interface UserFunctionRecordingInput extends UserFunctionSource {
  readonly run: Run;
  readonly until: Microseconds;
}

export type UserFunctionRecording =
  | {
      readonly type: 'played';
      /** The run, with the function's answers as actions. */
      readonly run: Run;
      readonly printed: readonly ConsoleLine[];
      /** The first call that deviates from Raft, or else the very first call. Null if there were no calls. */
      readonly call: UserFunctionCallReport | null;
    }
  | UserCodeFailedResult;

/**
 * Once more than twice this many lines are stored, this many are dropped. The latest are kept, because the playhead is
 * near the end of the recording.
 */
const MAX_PRINTED_LINES = 20_000;

/** A worker task that records the run with the function's answers. */
export const recordUserFunction = (
  telling: UserFunctionRecordingInput,
): Generator<never, UserFunctionRecording, void> => catchUserCodeException(play(telling));

function* play({ run, until, ...written }: UserFunctionRecordingInput): Generator<never, UserFunctionRecording, void> {
  const printed: ConsoleLine[] = [];
  const print = (line: ConsoleLine) => {
    if (printed.push(line) > 2 * MAX_PRINTED_LINES) printed.splice(0, MAX_PRINTED_LINES);
  };
  const played = simulateUserFunction(run, until, written, { print });
  const [first, ...others] = [...played.differences.slice(0, 1).map(({ call }) => call), ...played.samples.values()];
  return {
    type: 'played',
    run: played.run,
    printed,
    call: first === undefined ? null : inspectUserFunctionCall(written, first, others),
  };
}
