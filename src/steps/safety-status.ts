/** The verdict of the safety monitor at an instant of a run. */
import type { SafetyCheckCounts, Violation } from '../engine/invariants/safety-property';
import type { Microseconds } from '../engine/sim';
import type { AnySafetyMonitor } from '../engine/trace/protocol-kit';
import { traceObserverAt } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';

/** The state of the safety properties at an instant. */
export interface SafetyStatus {
  /** The first violation of each property up to this instant, in order of time. */
  readonly violations: readonly Violation<string>[];
  /** How many checks have run, or null if the monitor doesn't count them. */
  readonly counts: SafetyCheckCounts | null;
  /** Violations already seen after this instant. They do not affect the verdict but remain reachable. */
  readonly ahead: readonly Violation<string>[];
}

/** The verdict at an instant; depends only on run and time. Null before the monitor is loaded. */
export function safetyStatusAt(trace: Trace, time: Microseconds): SafetyStatus | null {
  const now = (traceObserverAt(trace, time) ?? trace.companion) as AnySafetyMonitor | null;
  if (now === null) return null;
  const ahead = violationsOf(trace).filter(({ at }) => at > time);
  const violations = now.violations().filter(({ at }) => at <= time);
  return { violations, counts: now.counts?.() ?? null, ahead };
}

/** The first violation after one instant, up to another that has been simulated; null if there is none. */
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

/** The violation to explain at an instant: the latest one so far, else the first known to follow. */
export function violationToExplainAt(trace: Trace, time: Microseconds): Violation<string> | null {
  return latestViolationAt(trace, time) ?? violationsOf(trace)[0] ?? null;
}

/** The first violation of each property in the simulated part of a run. */
export function violationsOf({ companion }: Trace): readonly Violation<string>[] {
  return (companion as AnySafetyMonitor | null)?.violations() ?? [];
}
