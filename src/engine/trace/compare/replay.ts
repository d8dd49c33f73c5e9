/** Simulates the part of a run that a comparison looks at. */
import { type Microseconds, SECOND } from '../../sim';
import { clusterAt, extendTrace } from '../trace-operations';
import type { Trace } from '../trace-types';

/** The most transitions that are compared. That's over a minute of a calm cluster, or 20 seconds of a busy one. */
export const MAX_COMPARED_TRANSITIONS = 10_000;

const SLICE: Microseconds = SECOND / 4;

/** The longest election timeout at a time, which is how long the cluster takes to react to a failure. */
export const timeoutAt = (trace: Trace, time: Microseconds): Microseconds => clusterAt(trace, time).timing.electionMax;

/** How long it can take for an event's consequences to show: enough for several elections and a repair. */
export const aftermathOf = (trace: Trace): Microseconds => 8 * timeoutAt(trace, trace.horizon);

/** Simulates up to `until`, or up to the limit on transitions since `from`, and returns how far it got. */
export function replay(trace: Trace, from: Microseconds, until: Microseconds): Microseconds {
  const limit = clusterAt(trace, from).transitions + MAX_COMPARED_TRANSITIONS;
  const end = Math.min(until, trace.source.known);
  while (trace.horizon < end && trace.head.transitions < limit)
    if (extendTrace(trace, Math.min(end, trace.horizon + SLICE)) !== null) break;
  return Math.min(end, trace.horizon);
}
