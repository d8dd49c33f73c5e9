/**
 * The progress of an event's effect, such as an entry that turns solid, and the level of detail for a playback speed.
 */

import { easeSinInOut } from 'd3';
import { MILLISECOND, type Microseconds } from '../../../engine/sim';
import { clusterAt } from '../../../engine/trace/trace-operations';
import type { Trace } from '../../../engine/trace/trace-types';
import { clamp } from '../../../engine/utils';
import type { Hold } from '../stage-view';

/** How long an effect takes in virtual time: about a quarter of a second at the speed of a chapter. */
const EFFECT: Microseconds = 5 * MILLISECOND;
/** How long a verdict, a refused entry or a lost message stays. */
export const LINGER: Microseconds = 15 * MILLISECOND;
/** How long a new value is marked, and an overwritten entry stays. */
export const CHANGE_STAYS: Microseconds = 2 * LINGER;

/** Nobody can follow a shorter effect, or a shorter flight. In real milliseconds. */
const LEAST_EFFECT_MS = 90;
const LEAST_FLIGHT_MS = 140;

/** `messages`: messages move, but there are no effects or verdicts. `states`: only the servers' states and logs. */
export type Detail = 'all' | 'messages' | 'states';

/** @param speed virtual time per real time */
export function detailAt(trace: Trace, time: Microseconds, speed: number): Detail {
  const { min, max } = clusterAt(trace, time).network.quality.latency;
  const realMs = (length: Microseconds) => length / MILLISECOND / speed;
  if (realMs(EFFECT) >= LEAST_EFFECT_MS) return 'all';
  return realMs((min + max) / 2) >= LEAST_FLIGHT_MS ? 'messages' : 'states';
}

/** The progress of an animation towards the still picture of its step. */
export interface SceneProgress {
  /** The effects of events up to this time are finished. */
  readonly since: Microseconds;
  /** The instant of the still; null if the run plays on. */
  readonly until: Microseconds | null;
  /** 0 to 1, after time has stopped. */
  readonly settle: number;
  /** How far the claim of the step is drawn, 0 to 1. */
  readonly claimed: number;
  /** How far the state machines that the step is the first to show have taken their words, 0 to 1. */
  readonly revealed?: number;
  readonly hold?: Hold;
  /** Whether the picture before the animation showed a message. One that it did not show starts at its sender. */
  wasDrawn?(flight: number): boolean;
}

export const atRest = (time: Microseconds): SceneProgress => ({ since: time, until: time, settle: 1, claimed: 1 });

/**
 * A leader's own new entry follows from its win or its commit, in the same instant. Dated this much later, it waits
 * until the beat is over.
 */
export const AFTER_BEAT: Microseconds = 0.5;

/** How far the effect of an event at `at` has come, from 0 to 1. */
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
