import { createSafetyMonitor } from '../engine/invariants/safety-monitor';
import type { Microseconds } from '../engine/sim';
import { attachTraceObserver, extendTrace } from '../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../engine/trace/trace-types';
import { latestViolationAt } from './safety-status';

/** Makes sure that the trace has a safety monitor. It's cheapest before anything has been simulated. */
export function watchSafety(trace: Trace): void {
  if (trace.companion === null) attachTraceObserver(trace as RaftTrace, createSafetyMonitor);
}

/** The latest safety violation by a given time, or null if there's none. */
export function violationAt(trace: Trace, time: Microseconds) {
  watchSafety(trace);
  extendTrace(trace, time);
  return latestViolationAt(trace, time);
}
