/** The user's exact position in a trace. The React state catches up with it a few times a second. */

import { RUN_LIMITS } from '../../engine/share/run-limits';
import { type BudgetLimit, type Microseconds, SLICE_EVENTS } from '../../engine/sim';
import { extendTrace, transitionAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';

/** The latest time that a link can hold. */
export const MAX_PLAYHEAD_TIME: Microseconds = RUN_LIMITS.time;

/** A seek that goes further than this beyond the simulated part is left to later frames. */
const NEAR: Microseconds = 5_000_000;
/** Transitions to simulate before checking the real time again. */
const BATCH = SLICE_EVENTS / 20;
/** The budget per frame for simulating toward a distant goal, in real milliseconds. */
const FRAME_BUDGET_MS = 12;

export interface Playhead {
  trace: Trace;
  time: Microseconds;
  /**
   * Time that has passed but isn't in `time` yet: fractions of a microsecond or, with reduced motion, the time since
   * the last event.
   */
  carry: number;
  /** Virtual time per real time in the last frame of playback. */
  speed: number;
  /** The target of a long seek that's being simulated over several frames, or null. */
  goal: Microseconds | null;
}

/**
 * Advances the play head by `length` virtual microseconds, or by one slice if the run is too busy for that. With
 * `byEvents`, it only jumps from event to event.
 */
export function advancePlayhead(playhead: Playhead, length: number, byEvents: boolean): void {
  const { trace } = playhead;
  const { end, known } = trace.source;
  const wanted = Math.min(
    MAX_PLAYHEAD_TIME,
    end,
    Math.max(playhead.time, known),
    playhead.time + playhead.carry + length,
  );
  const limit = extendTrace(trace, Math.floor(wanted), SLICE_EVENTS);
  // A leap becomes a seek, which also tells the reader if it's out of reach.
  if (limit !== null || wanted > trace.horizon + NEAR) playhead.goal = Math.floor(wanted);
  const exact = Math.floor(wanted) <= trace.horizon ? wanted : Math.max(playhead.time, trace.horizon);
  const whole = Math.floor(exact);
  playhead.time = byEvents ? Math.max(playhead.time, transitionAt(trace, whole)?.at ?? 0) : whole;
  playhead.carry = exact - playhead.time;
}

/** Moves the play head. A time far beyond the simulated part becomes the `goal`, which later frames work toward. */
export function movePlayheadTo(playhead: Playhead, time: Microseconds): void {
  const { end, known } = playhead.trace.source;
  const target = Math.round(clamp(time, 0, Math.min(MAX_PLAYHEAD_TIME, end)));
  playhead.carry = 0;
  playhead.goal = null;
  if (target <= Math.min(playhead.trace.horizon + NEAR, known)) extendTrace(playhead.trace, target, SLICE_EVENTS);
  if (target <= Math.min(playhead.trace.horizon, known)) playhead.time = target;
  else playhead.goal = target;
}

/**
 * Simulates toward the goal for part of a frame, moving the play head along with it. Returns the limit that puts the
 * goal out of reach, or null.
 */
export function simulateTowardSeekTarget(playhead: Playhead, now: () => number): BudgetLimit | null {
  const { goal, trace } = playhead;
  if (goal === null) return null;
  const until = now() + FRAME_BUDGET_MS;
  let limit: BudgetLimit | null;
  do limit = extendTrace(trace, goal, BATCH);
  while (limit === null && trace.horizon < Math.min(goal, trace.source.known) && now() < until);
  playhead.time = Math.min(goal, trace.horizon);
  if (trace.horizon >= goal) playhead.goal = null;
  return limit;
}
