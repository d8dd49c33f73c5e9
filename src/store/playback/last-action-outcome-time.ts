import type { Microseconds } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import { actionOutcomeTime } from './action-outcome-time';

/**
 * The best guess at where to open a saved file, since its contents don't include the play head's time. It's the time of
 * the last action's outcome, or of the action itself if it has none. With no actions, it's typically just after the
 * first election.
 */
export function lastActionOutcomeTime(trace: Trace): Microseconds {
  const last = trace.run.actions.at(-1)?.at;
  const outcome = actionOutcomeTime(trace, last ?? 0);
  if (outcome < Number.POSITIVE_INFINITY) return outcome;
  return last ?? trace.marks.find(({ type }) => type === 'leader')?.at ?? 0;
}
