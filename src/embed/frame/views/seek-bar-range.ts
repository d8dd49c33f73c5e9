/** The time range of the embed's slider, and the moments on it. */
import { type AnyRun, MILLISECOND, type Microseconds, PREVIEW_EVENTS, SECOND, SLICE_EVENTS } from '../../../engine/sim';
import { extendTrace, forkTrace } from '../../../engine/trace/trace-operations';
import type { KeyMoment, Trace } from '../../../engine/trace/trace-types';

/** How much of an endless run to show after its last action. */
const AFTER: Microseconds = 600 * MILLISECOND;
const MIN_DURATION: Microseconds = SECOND;

/** Key moments are only computed ahead for ranges up to this long, so that the reader doesn't have to wait. */
const AHEAD_MOST: Microseconds = 60 * SECOND;

/** The time at the right end of the slider. */
export function seekBarEndTime(
  run: AnyRun,
  until: Microseconds | null,
  horizon: Microseconds,
  from: Microseconds = 0,
): Microseconds {
  if (until !== null) return until;
  const last = run.actions.at(-1)?.at ?? 0;
  return Math.max(from + MIN_DURATION, last + AFTER, horizon);
}

/**
 * Key moments up to `end`. Simulates ahead to find them, unless that would take more than `AHEAD_MOST` of virtual time.
 */
export function keyMomentsUntil(trace: Trace, end: Microseconds): readonly KeyMoment[] {
  if (!isAhead(trace, end)) return trace.marks.filter(({ at }) => at <= end);
  const ahead = forkTrace(trace, trace.run);
  extendTrace(ahead, end, PREVIEW_EVENTS);
  return ahead.marks;
}

/** How much virtual time to simulate in one task. */
const STRETCH: Microseconds = 200 * MILLISECOND;

/**
 * Like `keyMomentsUntil`, but simulates ahead in short tasks, and calls `onFound` only if it did. Returns a function
 * that cancels it.
 */
export function simulateAhead(trace: Trace, end: Microseconds, onFound: (ahead: Trace) => void): () => void {
  if (!isAhead(trace, end)) return () => undefined;
  const ahead = forkTrace(trace, trace.run);
  const goOn = () => {
    const before = ahead.horizon;
    extendTrace(ahead, Math.min(end, before + STRETCH), SLICE_EVENTS);
    if (before < ahead.horizon && ahead.horizon < end) timer = setTimeout(goOn);
    else onFound(ahead);
  };
  let timer = setTimeout(goOn);
  return () => clearTimeout(timer);
}

const isAhead = ({ horizon }: Trace, end: Microseconds) => horizon < end && end - horizon <= AHEAD_MOST;
