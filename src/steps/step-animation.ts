/**
 * The animation from one step to another, as a function of real time. It has three phases. In the lead, the picture
 * turns to the new subject. The motion plays the run and holds (pauses) it at a few key changes. In the settle, the
 * last effects finish.
 */
import type { Microseconds } from '../engine/sim';
import { clamp } from '../engine/utils';
import { roleChangesBetween } from '../picture/roles/role-changes';
import {
  isDecisive,
  type LabeledChange,
  labeledChangesBetween,
  SAME_EVENT,
} from '../picture/stage/scene/labeled-changes';
import { revealsMachines, showsMachines } from '../picture/stage/servers/machine-marks';
import type { Hold } from '../picture/stage/stage-view';
import { AN_INSTANT, type PacingSegment, pacingSegmentsOf } from './pacing';
import { type Step, type StepProgress, showsStage } from './step';
import { isLeap, isNewCluster, traceOfStep } from './step-stage';

/** The default lengths of the lead and the settle, in real milliseconds. */
const FORWARD = { leadMs: 400, settleMs: 300 };
/** This settle is long enough to see messages leave their sender. */
const TO_DEPARTURE = { leadMs: 400, settleMs: 750 };
/** This settle is long enough to see that a client is left waiting. */
const TO_HARM = { leadMs: 400, settleMs: 1400 };
/** This settle is long enough to see an entry applied. */
const TO_MACHINES = { leadMs: 400, settleMs: 900 };
/** This lead is long enough to read the notice that a different cluster follows. */
const TO_NEW_CLUSTER = { leadMs: 1300, settleMs: 200 };
/** This lead is long enough to see the cluster go back to an earlier state. */
const TO_RETRY = { leadMs: 1000, settleMs: 300 };
const BACKWARD = { leadMs: 200, settleMs: 200 };
const REWIND_MS = 500;
/**
 * How long to pause on a labeled change. Deleting or applying an entry and moving in the state diagram take longer,
 * because a mark has to move.
 */
const HOLD_MS = { usual: 500, long: 900, role: 1400 };
/** The last part of a hold, when the change is complete and the picture is still. */
const STILL_MS = 200;
/** If a step has more labeled changes than this, only the last ones get a pause. */
const MAX_HOLDS = { usual: 3, roles: 8 };

/** A hold, in which virtual time stops at `to`. It starts `begins` real milliseconds into the animation. */
interface Pause extends PacingSegment {
  readonly begins: number;
}

export interface StepAnimation<S extends Step = Step> {
  readonly from: S;
  readonly to: S;
  /** The playhead's position during the lead phase. */
  readonly start: Microseconds;
  /** The motion, without its holds. Empty if the animation is a cut, with only a lead and a settle. */
  readonly segments: readonly PacingSegment[];
  readonly holds: readonly Pause[];
  /**
   * Phase boundaries, in real milliseconds from the start: when the motion starts and stops, and when the settle starts
   * and ends.
   */
  readonly departure: number;
  readonly arrival: number;
  readonly settling: number;
  readonly duration: number;
}

const totalOf = (parts: readonly PacingSegment[]) => parts.reduce((sum, { lasts }) => sum + lasts, 0);

function animationOf<S extends Step>(
  from: S,
  to: S,
  start: Microseconds,
  segments: readonly PacingSegment[],
  { leadMs, settleMs }: typeof FORWARD,
  changes: readonly PacingSegment[] = [],
): StepAnimation<S> {
  const plain = { start, segments, departure: leadMs };
  const holds = changes.map((change, i) => ({
    ...change,
    begins: playedUntil(plain, change.to) + totalOf(changes.slice(0, i)),
  }));
  const settling = leadMs + totalOf(segments) + totalOf(holds);
  const arrival = settling - totalOf(holds.filter((hold) => hold.to === to.time));
  return { ...plain, from, to, holds, arrival, settling, duration: settling + settleMs };
}

/** Whether a step ends with messages that have just been sent. */
const endsInDeparture = ({ about: { since = Infinity } = {}, time }: Step) =>
  since <= time && time - since < AN_INSTANT;

function timingOf(from: Step, to: Step) {
  if (to.picture?.isHarm) return TO_HARM;
  if (from.picture && to.picture && revealsMachines(from.picture, to.picture)) return TO_MACHINES;
  return endsInDeparture(to) ? TO_DEPARTURE : FORWARD;
}

/** Jumps straight to the new step without playing the run. */
export function planCut<S extends Step>(from: S, to: S): StepAnimation<S> {
  if (showsStage(from) && showsStage(to) && isNewCluster(from, to) && to.question === undefined)
    return animationOf(from, to, to.time, [], TO_NEW_CLUSTER);
  return animationOf(from, to, to.time, [], timingOf(from, to));
}

/** The time to start playing from in order to reach `to`, or null if it can only be jumped to. */
const startOf = (from: Step, to: Step) => (from.run === to.run ? from.time : null);

/** Where changes follow each other closely, this keeps only the last, so that they share one hold. */
const lastOfEach = (changes: readonly { readonly at: Microseconds }[]) =>
  changes.filter(({ at }, i) => (changes[i + 1]?.at ?? Infinity) > at + SAME_EVENT);

/** The times at which the animation pauses to show a change. */
function holdsOf(step: Step, start: Microseconds): PacingSegment[] {
  if (step.picture?.arrangement === 'roles')
    return lastOfEach(roleChangesBetween(traceOfStep(step), start, step.time))
      .slice(-MAX_HOLDS.roles)
      .map(({ at }) => ({ to: at, lasts: HOLD_MS.role }));
  const isApplied = ({ kind }: LabeledChange) =>
    (kind === 'learned' || kind === 'committed') && !!step.picture && showsMachines(step.picture);
  const changes = showsStage(step)
    ? labeledChangesBetween(traceOfStep(step), start, step.time, step.picture ?? {}).filter(
        (change) => isDecisive(change) || isApplied(change),
      )
    : [];
  return lastOfEach(changes)
    .slice(-MAX_HOLDS.usual)
    .map(({ at }) => {
      const isLong = changes.some(
        (change) => (change.kind === 'deleted' || isApplied(change)) && Math.abs(change.at - at) <= SAME_EVENT,
      );
      return { to: at, lasts: isLong ? HOLD_MS.long : HOLD_MS.usual };
    });
}

const hasFigure = (...steps: Step[]) => steps.some(({ figure }) => figure != null);

/**
 * Plays forward to a step, or cuts to it if there's nothing to play.
 *
 * @param start the play head's time, or null if a different run is on the stage
 */
export function planAnimation<S extends Step>(
  from: S,
  to: S,
  start = startOf(from, to) ?? to.playsFrom ?? null,
): StepAnimation<S> {
  if (start === null || start >= to.time || isLeap(start, to.time) || hasFigure(from, to)) return planCut(from, to);
  const segments = pacingSegmentsOf(to.run, to.group ?? 1, start, to.time, to.about);
  const timing = from.run !== to.run && start === to.playsFrom ? TO_RETRY : timingOf(from, to);
  return animationOf(from, to, start, segments, timing, holdsOf(to, start));
}

/** Quickly plays backward to a step, or cuts to it if the run can't be rewound to it. */
export function planRewind<S extends Step>(from: S, to: S, start = startOf(from, to)): StepAnimation<S> {
  // A veiled picture shows what a server knew at one moment, so it can't be rewound.
  if (start === null || start <= to.time || isLeap(start, to.time) || hasFigure(from, to) || to.picture?.isVeiled)
    return animationOf(from, to, to.time, [], BACKWARD);
  return animationOf(from, to, start, [{ to: to.time, lasts: REWIND_MS }], BACKWARD);
}

/** The time and motion to show `elapsed` real milliseconds into an animation. */
export function sampleAnimation<S extends Step>(animation: StepAnimation<S>, elapsed: number): StepProgress<S> {
  const { from, to, holds, departure, settling, duration } = animation;
  if (elapsed >= duration) return { time: to.time, motion: null };
  const lead = clamp(elapsed / departure, 0, 1);
  const settle = clamp((elapsed - settling) / (duration - settling), 0, 1);
  const begun = holds.filter(({ begins }) => begins <= elapsed);
  const last = begun.at(-1);
  if (last === undefined) return { time: timeAt(animation, elapsed), motion: { from, to, lead, settle } };
  const held = elapsed - last.begins;
  const hold: Hold = { at: last.to, done: clamp(held / (last.lasts - STILL_MS)), before: begun.at(-2)?.to ?? -1 };
  const time = held < last.lasts ? last.to : Math.max(last.to, timeAt(animation, elapsed - totalOf(begun)));
  return { time, motion: { from, to, lead, settle, hold } };
}

type Motion = Pick<StepAnimation, 'start' | 'segments' | 'departure'>;

/**
 * The virtual time at a point in an animation.
 *
 * @param played the real milliseconds since the start, not counting holds
 */
function timeAt({ start, segments, departure }: Motion, played: number): Microseconds {
  let time = start;
  let left = Math.max(0, played - departure);
  for (const { to, lasts } of segments) {
    if (left < lasts) return time + Math.trunc(((to - time) * left) / lasts);
    left -= lasts;
    time = to;
  }
  return time;
}

/** The inverse of `timeAt`. */
function playedUntil({ start, segments, departure }: Motion, time: Microseconds): number {
  let from = start;
  let played = departure;
  for (const { to, lasts } of segments) {
    if (to !== from) played += lasts * clamp((time - from) / (to - from), 0, 1);
    from = to;
  }
  return played;
}

/** How far into an animation its motion reaches a given virtual time, in real milliseconds. */
export const elapsedAt = (animation: StepAnimation, time: Microseconds): number =>
  playedUntil(animation, time) + totalOf(animation.holds.filter(({ to }) => to < time));
