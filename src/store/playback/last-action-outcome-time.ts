import type { Microseconds } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import { actionOutcomeTime } from './action-outcome-time';

/**
 * When the outcome of the last action is visible; without actions, when the first leader is elected. Files do not
 * record the instant at which they were saved, and this is the best guess.
 */
export function lastActionOutcomeTime(trace: Trace): Microseconds {
  const last = trace.run.actions.at(-1)?.at;
  const outcome = actionOutcomeTime(trace, last ?? 0);
  if (outcome < Number.POSITIVE_INFINITY) return outcome;
  return last ?? trace.marks.find(({ type }) => type === 'leader')?.at ?? 0;
}
