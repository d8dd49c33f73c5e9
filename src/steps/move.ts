/**
 * A move from one step to another, as a function of real time. The new sentence is shown from the start. A move has
 * three phases: the lead, which highlights the servers involved; the motion, which plays the run; and the settle, in
 * which the last effects finish.
 */
import { MILLISECOND, type Microseconds } from '../engine/sim';
import { frameAt } from '../engine/trace/frame-at';
import { clamp } from '../engine/utils';
import { type PacingSegment, pacingSegmentsOf } from './pacing';
import { type Step, type StepProgress, showsStage } from './step';
import { isNewCluster, traceOfStep } from './step-stage';

/** In real milliseconds. */
const FORWARD = { leadMs: 500, settleMs: 400 };
/** Long enough to see an entry being deleted, and another take its place. */
const TO_DELETION = { leadMs: 500, settleMs: 1100 };
/** Long enough to read the notice that a different cluster follows. */
const TO_NEW_CLUSTER = { leadMs: 1500, settleMs: 200 };
const BACKWARD = { leadMs: 200, settleMs: 200 };
const REWIND_MS = 500;

export interface Move<S extends Step = Step> {
  readonly from: S;
  readonly to: S;
  /** Where the play head stands during the lead. */
  readonly start: Microseconds;
  /** The motion. Empty if the move is a cut, with only a lead and a settle. */
  readonly segments: readonly PacingSegment[];
  /** In real milliseconds from the start of the move: the ends of lead, motion and settle. */
  readonly departure: number;
  readonly arrival: number;
  readonly duration: number;
}

function moveOf<S extends Step>(
  from: S,
  to: S,
  start: Microseconds,
  segments: readonly PacingSegment[],
  { leadMs, settleMs }: typeof FORWARD,
): Move<S> {
  const arrival = segments.reduce((sum, { lasts }) => sum + lasts, leadMs);
  return { from, to, start, segments, departure: leadMs, arrival, duration: arrival + settleMs };
}

/** A move that plays nothing: the new step's instant is on stage from the start. */
export const planCut = <S extends Step>(from: S, to: S): Move<S> =>
  moveOf(
    from,
    to,
    to.time,
    [],
    showsStage(from) && showsStage(to) && isNewCluster(from, to) ? TO_NEW_CLUSTER : FORWARD,
  );

/** The instant of `to`'s run from which it can be played to; null if there is none. */
const startOf = (from: Step, to: Step) => (from.run === to.run ? from.time : null);

const endsInDeletion = (step: Step): boolean =>
  frameAt(traceOfStep(step), step.time).eventHighlights.some(
    ({ type, age }) => type === 'truncate' && age < MILLISECOND,
  );

const hasFigure = (...steps: Step[]) => steps.some(({ figure }) => figure != null);

/**
 * Plays on to a step, or cuts if nothing lies between.
 *
 * @param start the play head; null if another run is on stage
 */
export function planMove<S extends Step>(from: S, to: S, start = startOf(from, to)): Move<S> {
  if (start === null || start >= to.time || hasFigure(from, to)) return planCut(from, to);
  return moveOf(
    from,
    to,
    start,
    pacingSegmentsOf(to.run, to.group ?? 1, start, to.time, to.about),
    endsInDeletion(to) ? TO_DELETION : FORWARD,
  );
}

/** Plays backwards to a step, fast, or cuts if nothing lies between. */
export function planRewind<S extends Step>(from: S, to: S, start = startOf(from, to)): Move<S> {
  if (start === null || start <= to.time || hasFigure(from, to)) return moveOf(from, to, to.time, [], BACKWARD);
  return moveOf(from, to, start, [{ to: to.time, lasts: REWIND_MS }], BACKWARD);
}

/** What is on stage this many real milliseconds into a move. */
export function sampleMove<S extends Step>(move: Move<S>, elapsed: number): StepProgress<S> {
  const { from, to, departure, arrival, duration } = move;
  if (elapsed >= duration) return { time: to.time, motion: null };
  const lead = clamp(elapsed / departure, 0, 1);
  const settle = clamp((elapsed - arrival) / (duration - arrival), 0, 1);
  return { time: timeAt(move, elapsed), motion: { from, to, lead, settle } };
}

function timeAt({ start, segments, departure }: Move, elapsed: number): Microseconds {
  let time = start;
  let left = Math.max(0, elapsed - departure);
  for (const { to, lasts } of segments) {
    if (left < lasts) return time + Math.trunc(((to - time) * left) / lasts);
    left -= lasts;
    time = to;
  }
  return time;
}

/** How far into a move its motion passes an instant, in real milliseconds. */
export function elapsedAt({ start, segments, departure }: Move, time: Microseconds): number {
  let from = start;
  let elapsed = departure;
  for (const { to, lasts } of segments) {
    if (to !== from) elapsed += lasts * clamp((time - from) / (to - from), 0, 1);
    from = to;
  }
  return elapsed;
}
