import type { Microseconds, Run } from '../../engine/sim';
import type { CallReport } from './call-report';
import type { PrintedLine } from './console';
import { type CodeFailureResult, catchCodeFailure } from './errors';
import { inspectCall } from './inspect-call';
import { simulateUserFunction } from './run-user-function';
import type { UserFunctionSource } from './user-functions';

/** A run to play with a reader's function, up to a time. */
export interface FunctionRecordingInput extends UserFunctionSource {
  readonly run: Run;
  readonly until: Microseconds;
}

export type FunctionRecording =
  | {
      readonly type: 'played';
      /** With the function's answers as actions. */
      readonly run: Run;
      readonly printed: readonly PrintedLine[];
      /** The first call that deviates from Raft, or else the very first call. */
      readonly call: CallReport | null;
    }
  | CodeFailureResult;

/** Maximum number of printed lines. The latest are kept, because the playhead is near the end of the recording. */
const MAX_PRINTED_LINES = 20_000;

/** The same run with the function's answers, as a task for a thread. */
export const recordUserFunction = (telling: FunctionRecordingInput): Generator<never, FunctionRecording, void> =>
  catchCodeFailure(play(telling));

function* play({ run, until, ...written }: FunctionRecordingInput): Generator<never, FunctionRecording, void> {
  const printed: PrintedLine[] = [];
  const print = (line: PrintedLine) => {
    if (printed.push(line) > 2 * MAX_PRINTED_LINES) printed.splice(0, MAX_PRINTED_LINES);
  };
  const played = simulateUserFunction(run, until, written, { print });
  const [first, ...others] = [...played.differences.slice(0, 1).map(({ call }) => call), ...played.samples.values()];
  return {
    type: 'played',
    run: played.run,
    printed,
    call: first === undefined ? null : inspectCall(written, first, others),
  };
}
