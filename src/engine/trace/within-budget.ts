/** Simulates to a time that came from a user, and so may be beyond the simulator's budget. */
import {
  type AnyRun,
  type BudgetLimit,
  type Microseconds,
  type ProtocolTypes,
  SIMULATOR_BUDGET,
  SLICE_EVENTS,
} from '../sim';
import { createTrace, extendTrace } from './trace-operations';
import type { Trace } from './trace-types';

const COUNTED: Record<BudgetLimit, string> = {
  events: 'events',
  messages: 'messages in flight',
  waiting: 'messages waiting to be handled',
};

/** Like `extendTrace`, but throws a RangeError if the time is beyond the budget. */
export function extendOrThrow<P extends ProtocolTypes>(trace: Trace<P>, time: Microseconds): void {
  const limit = extendTrace(trace, time);
  if (limit === null) return;
  const most = `${SIMULATOR_BUDGET[limit].toLocaleString('en-US')} ${COUNTED[limit]}`;
  throw new RangeError(`this run would pass the simulator's limit of ${most}; choose an earlier time`);
}

/** Throws a RangeError if the time is beyond the budget. Call it before writing output that mustn't be cut short. */
export const checkBudget = (run: AnyRun, time: Microseconds): void => extendOrThrow(createTrace(run), time);

/** Like `extendTrace`, but awaits `pause` before each slice, so that the page stays responsive. */
export async function extendInSlices(
  trace: Trace,
  time: Microseconds,
  pause: () => Promise<unknown>,
): Promise<BudgetLimit | null> {
  let limit: BudgetLimit | null = null;
  while (limit === null && !isSimulated(trace, time)) {
    await pause();
    limit = extendTrace(trace, time, SLICE_EVENTS);
  }
  return limit;
}

export const isSimulated = ({ horizon, source }: Trace, time: Microseconds): boolean =>
  horizon >= Math.min(time, source.end, source.known);
