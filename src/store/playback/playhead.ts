/** The user's exact position in a trace. The React state catches up with it a few times a second. */

import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { Microseconds } from '../../engine/sim';
import { extendTrace, transitionAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';

/** The latest time that a link can hold. */
export const MAX_PLAYHEAD_TIME: Microseconds = RUN_LIMITS.time;

/** Virtual time to simulate before checking the real time again. */
const SLICE: Microseconds = 250_000;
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

/** Advances the play head by `length` virtual microseconds. With `byEvents`, it only jumps from event to event. */
export function advancePlayhead(playhead: Playhead, length: number, byEvents: boolean): void {
  const { end, known } = playhead.trace.source;
  const exact = Math.min(
    MAX_PLAYHEAD_TIME,
    end,
    Math.max(playhead.time, known),
    playhead.time + playhead.carry + length,
  );
  const whole = Math.floor(exact);
  extendTrace(playhead.trace, whole);
  playhead.time = byEvents ? Math.max(playhead.time, transitionAt(playhead.trace, whole)?.at ?? 0) : whole;
  playhead.carry = exact - playhead.time;
}

/** Moves the play head. A time far beyond the simulated part becomes the `goal`, which later frames work toward. */
export function movePlayheadTo(playhead: Playhead, time: Microseconds): void {
  const { end, known } = playhead.trace.source;
  const target = Math.round(clamp(time, 0, Math.min(MAX_PLAYHEAD_TIME, end)));
  playhead.carry = 0;
  playhead.goal = null;
  if (target > playhead.trace.horizon + 20 * SLICE || target > known) {
    playhead.goal = target;
  } else {
    extendTrace(playhead.trace, target);
    playhead.time = target;
  }
}

/** Simulates toward the goal for part of a frame, moving the play head along with it. */
export function simulateTowardSeekTarget(playhead: Playhead, now: () => number): void {
  const { goal, trace } = playhead;
  if (goal === null) return;
  const until = now() + FRAME_BUDGET_MS;
  do extendTrace(trace, Math.min(goal, trace.horizon + SLICE));
  while (trace.horizon < Math.min(goal, trace.source.known) && now() < until);
  playhead.time = Math.min(goal, trace.horizon);
  if (trace.horizon >= goal) playhead.goal = null;
}
