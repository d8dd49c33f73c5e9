import type { Microseconds } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import { actionOutcomeTime } from './action-outcome-time';

/**
 * The time when the last action's outcome becomes visible or, if there are no actions, when the first leader is
 * elected. It's the best guess at where to open a saved file, since its contents don't include the play head's time.
 */
export function lastActionOutcomeTime(trace: Trace): Microseconds {
  const last = trace.run.actions.at(-1)?.at;
  const outcome = actionOutcomeTime(trace, last ?? 0);
  if (outcome < Number.POSITIVE_INFINITY) return outcome;
  return last ?? trace.marks.find(({ type }) => type === 'leader')?.at ?? 0;
}
