/** What chapters, lectures and bookmarks have in common, and what it takes to play them. */
import type { QuestionOption } from '../../engine/scenario-text';
import type { AnyRun, Microseconds } from '../../engine/sim';
import type { StepSubject } from '../../engine/trace/step-subject';
import type { StageSelectionTarget } from '../../picture/stage/decision-to-show';
import type { StageView } from '../../picture/stage/stage-view';
import type { AnimationClock } from '../store/playback/animation-clock';
import type { Course } from '../store/playback/course';

export interface StepPicture extends Omit<StageView, 'subject' | 'entries'> {
  /** The step itself has chosen its marks, so no embed adds logs to them. */
  readonly isChosen?: boolean;
}

export interface Step {
  /** Identifies the step in addresses. */
  readonly id: string;
  readonly run: AnyRun;
  readonly time: Microseconds;
  /** The sentence. A chapter has its sentences in each language, under `id`. */
  readonly caption?: string;
  /** The step asks, and these are the answers to choose from; see `StepQuestion`. */
  readonly options?: readonly QuestionOption[] | null;
  /** What the sentence is about. */
  readonly about?: StepSubject;
  /** How the stage shows it; by default in rows, with everything. */
  readonly picture?: StepPicture;
  /** The Raft group that is shown, from 1. */
  readonly group?: number;
  /** The name of the run, if it is a listed scenario. */
  readonly scenario?: string | null;
  /** What to select at this step. */
  readonly point?: () => StageSelectionTarget | null;
  /** Shown in place of the cluster. Nothing is played to or from it. */
  readonly figure?: object | null;
}

export interface StepPosition {
  /** The step that was reached last. */
  readonly index: number;
  /** The step that is being played to; null if there is none. */
  readonly goal: number | null;
}

/** How far a move between two steps has come, besides its time. */
export interface StepMotion<S extends Step = Step> {
  readonly from: S;
  readonly to: S;
  /** The wait before the motion, from 0 to 1. */
  readonly lead: number;
  /** The time after arrival, from 0 to 1. */
  readonly settle: number;
}

export interface StepProgress<S extends Step = Step> {
  readonly time: Microseconds;
  /** Null while a step holds. */
  readonly motion: StepMotion<S> | null;
}

/** What a player of steps drives: a page's store, or a figure's own playback. */
export interface StepPlayback {
  time(): Microseconds;
  subscribeTime(listener: () => void): () => void;
  isOnStage(run: AnyRun): boolean;
  /** Opens the step's run if necessary, and pauses at its instant. */
  show(step: Step): void;
  /** Points the picture at a step that is about to be played to. */
  turnTo?(step: Step): void;
  /** Returns a function that withdraws the course. */
  playTo(course: Course): () => void;
  play(): void;
  pause(): void;
  readonly animate: AnimationClock['animate'];
  isMotionReduced(): boolean;
}

/**
 * The step for an instant, given the previous one. Steps are in the order of telling, which may differ from their order
 * in time.
 */
export function stepIndexAt(steps: readonly Step[], index: number, time: Microseconds): number {
  const { run, time: from } = steps[index];
  const isOf = (i: number) => steps[i]?.run === run;
  if (time < from) {
    let before = index;
    while (isOf(before - 1) && steps[before].time > time) before--;
    return before;
  }
  let latest = index;
  for (let i = index + 1; isOf(i) && steps[i].time <= time; i++) if (steps[i].time > steps[latest].time) latest = i;
  return latest;
}

export const rightChoicesOf = (options: readonly QuestionOption[]): readonly number[] =>
  options.flatMap(({ correct }, i) => (correct ? i : []));
