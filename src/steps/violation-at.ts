import { createSafetyMonitor } from '../engine/invariants/safety-monitor';
import type { Microseconds } from '../engine/sim';
import { attachTraceObserver, extendTrace } from '../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../engine/trace/trace-types';
import { latestViolationAt } from './safety-status';

/** The latest safety violation by a given time, or null if there's none. */
export function violationAt(trace: Trace, time: Microseconds) {
  if (trace.companion === null) attachTraceObserver(trace as RaftTrace, createSafetyMonitor);
  extendTrace(trace, time);
  return latestViolationAt(trace, time);
}
