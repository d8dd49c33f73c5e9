import type { Microseconds } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import { actionOutcomeTime } from './action-outcome-time';

/**
 * When the last action has shown what it does: files do not say where they were saved, but probably there. If nobody did
 * anything, when the first leader leads.
 */
export function lastActionOutcomeTime(trace: Trace): Microseconds {
  const last = trace.run.actions.at(-1)?.at;
  const outcome = actionOutcomeTime(trace, last ?? 0);
  if (outcome < Number.POSITIVE_INFINITY) return outcome;
  return last ?? trace.marks.find(({ type }) => type === 'leader')?.at ?? 0;
}
