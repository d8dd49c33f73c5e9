/** When the election timer restarts, and for how long (Figure 2, Followers; §5.2). */
import { isCurrentTermMessage, isInputMessageOfType, type TraceCheckContext } from './check-context';
import { inputStartsElection } from './election-checks';
import { type JsonLine, stringField } from './trace-line-fields';
import type { TracedInput, TracedServer } from './traced-server';
import type { TracedState } from './traced-state';

/**
 * Checks that the timer restarted for a valid reason: hearing from the term's leader, granting a vote, starting an
 * election or pre-vote, or losing leadership.
 */
export function checkElectionTimerReset(
  server: TracedServer,
  before: TracedState,
  input: TracedInput,
  around: TraceCheckContext,
): void {
  const { id, state } = server;
  const { report, time } = around;
  if (state.deadline === before.deadline) return;
  // A deadline that appears for the first time may have been set earlier.
  if (before.deadline === null || input.kind === 'restart') return;
  if (state.deadline !== null) checkTimeoutLength(id, state.deadline, around);
  const canvasses = state.role === 'candidate' || state.role === 'precandidate';
  const begins = canvasses && (input.kind === 'timeout' || inputStartsElection(server, input));
  const heard = isInputMessageOfType(input, 'AppendEntries', 'InstallSnapshot') && isCurrentTermMessage(input, state);
  const granted =
    isInputMessageOfType(input, 'RequestVote') &&
    isCurrentTermMessage(input, state) &&
    state.votedFor === stringField(input.message as JsonLine, 'from');
  const deposed = before.role === 'leader' && state.role !== 'leader';
  if (!begins && !heard && !granted && !deposed) {
    report('timer', `${id} starts its election timer anew without a reason at ${time}`);
  }
}

export function checkTimeoutLength(id: string, deadline: number, { report, time, timeout }: TraceCheckContext): void {
  const length = deadline - time;
  if (length <= 0) report('timer', `${id}: its deadline has passed already`);
  else if (timeout !== null && (length < timeout.min - 1e-6 || length > timeout.max + 1e-6)) {
    report('timer', `${id} waits ${length} ms, outside of ${timeout.min} to ${timeout.max}`);
  }
}
