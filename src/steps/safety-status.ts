/** The safety monitor's verdict at a given time in a run. */
import type { SafetyCheckCounts, SafetyCheckGaps, Violation } from '../engine/invariants/safety-property';
import type { Microseconds } from '../engine/sim';
import type { AnySafetyMonitor } from '../engine/trace/protocol-kit';
import { traceObserverAt } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';
import { violationsOf } from '../engine/trace/trace-violations';

export { violationsOf };

/** The state of the safety properties at a given time. */
export interface SafetyStatus {
  /** The first violation of each property up to this time, in order. */
  readonly violations: readonly Violation<string>[];
  /** How many checks have run, or null if the monitor doesn't count them. */
  readonly counts: SafetyCheckCounts | null;
  readonly gaps?: SafetyCheckGaps;
  /**
   * Violations that are already known to come later. They don't affect the verdict, but the reader can still go to
   * them.
   */
  readonly ahead: readonly Violation<string>[];
}

/** The verdict at a given time, which depends only on the run and the time. Null until the monitor has loaded. */
export function safetyStatusAt(trace: Trace, time: Microseconds): SafetyStatus | null {
  const now = (traceObserverAt(trace, time) ?? trace.companion) as AnySafetyMonitor | null;
  if (now === null) return null;
  const ahead = violationsOf(trace).filter(({ at }) => at > time);
  const violations = now.violations().filter(({ at }) => at <= time);
  return { violations, counts: now.counts?.() ?? null, gaps: now.gaps?.(), ahead };
}

/** The first violation after `after` and up to `upTo`, which must already have been simulated. Null if there's none. */
export function violationBetween(trace: Trace, after: Microseconds, upTo: Microseconds): Violation<string> | null {
  return violationsOf(trace).find(({ at }) => at > after && at <= upTo) ?? null;
}

export const latestViolationAt = (trace: Trace, time: Microseconds) => latestViolationOf(violationsOf(trace), time);

/**
 * The most recent violation by this time. If several happened at once, returns the first, which is where playback
 * stops.
 */
export function latestViolationOf(all: readonly Violation<string>[], time: Microseconds): Violation<string> | null {
  const latest = all.findLast(({ at }) => at <= time);
  return all.find(({ at }) => at === latest?.at) ?? null;
}

/** The violation to explain at a given time, which is the latest one so far, or else the first one known to follow. */
export function violationToExplainAt(trace: Trace, time: Microseconds): Violation<string> | null {
  return latestViolationAt(trace, time) ?? violationsOf(trace)[0] ?? null;
}
