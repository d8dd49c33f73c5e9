/**
 * The progress of an event's effect, such as an entry that turns solid, and the level of detail for a playback speed.
 */

import { easeSinInOut } from 'd3';
import { latencyAcross, MILLISECOND, type Microseconds, meanOf } from '../../../engine/sim';
import { clusterAt } from '../../../engine/trace/trace-operations';
import type { Trace } from '../../../engine/trace/trace-types';
import { clamp } from '../../../engine/utils';
import type { Hold } from '../stage-view';

/** How long an effect takes in virtual time, which is a quarter of a second at 1/50 speed. */
export const EFFECT: Microseconds = 5 * MILLISECOND;
/** How long the explanation of a decision stays visible. Other durations, such as a lost message's, are based on it. */
export const LINGER: Microseconds = 15 * MILLISECOND;
/** How long a new value is highlighted, and how long an overwritten entry stays visible in the sandbox. */
export const CHANGE_STAYS: Microseconds = 2 * LINGER;

/** The shortest effect and the shortest flight that a reader can follow, in real milliseconds. */
const LEAST_EFFECT_MS = 90;
const LEAST_FLIGHT_MS = 140;

/**
 * The level of detail. With `messages`, messages move, but there are no effects or explanations of decisions. With
 * `states`, individual messages aren't drawn either.
 */
export type Detail = 'all' | 'messages' | 'states';

/** @param speed virtual time divided by real time */
export function detailAt(trace: Trace, time: Microseconds, speed: number): Detail {
  const latency = meanOf(latencyAcross(clusterAt(trace, time).network));
  const realMs = (length: Microseconds) => length / MILLISECOND / speed;
  if (realMs(EFFECT) >= LEAST_EFFECT_MS) return 'all';
  return realMs(latency) >= LEAST_FLIGHT_MS ? 'messages' : 'states';
}

/** The progress of an animation toward its step's final picture. */
export interface SceneProgress {
  /** The effects of events up to this time are finished. */
  readonly since: Microseconds;
  /** The time of the final picture, or null if the run keeps playing. */
  readonly until: Microseconds | null;
  /** The progress of the animation's last phase, after virtual time has stopped, from 0 to 1. */
  readonly settle: number;
  /** The opacity of the tallies or comparisons that the step asks for (its `claim`), from 0 to 1. */
  readonly claimed: number;
  /**
   * If this step is the first to show the state machines, how far along they are in receiving their values, from 0 to
   * 1.
   */
  readonly revealed?: number;
  readonly hold?: Hold;
  /** Whether a message was in the picture before the animation. If it wasn't, it starts at its sender. */
  wasDrawn?(flight: number): boolean;
}

export const atRest = (time: Microseconds): SceneProgress => ({ since: time, until: time, settle: 1, claimed: 1 });

/**
 * A leader appends its own new entry at the same time as the win or commit that causes it. Dating the entry this much
 * later makes it wait until the pause for that change is over.
 */
export const AFTER_CHANGE: Microseconds = 0.5;

/** The progress of the effect of an event that happened at `at`, from 0 to 1. */
export function effectAt(
  at: Microseconds,
  time: Microseconds,
  { since, settle, hold }: SceneProgress,
  length = EFFECT,
): number {
  const instant = Math.floor(at);
  if (instant > time) return 0;
  if (instant <= since || (hold !== undefined && at <= hold.before)) return 1;
  const held = hold !== undefined && at <= hold.at ? hold.done : 0;
  return easeSinInOut(clamp((time - instant) / length + settle + held));
}
