/** Steps through the cues of a lecture: plays to the next one, or jumps there when asked again. */
import { type AnyRun, MILLISECOND, type Microseconds } from '../../engine/sim';
import {
  type ChapterStepPacer,
  createChapterStepPacer,
  type PacingSegment,
  pacingSegmentsOf,
} from '../chapter/chapter-step-pacer';
import { type AppStore, seekSynchronously } from '../store';
import { cueIndexAtGivenPrevious, type LectureCue } from './plan/lecture-plan';

export interface LecturePosition {
  /** The index of the current cue. */
  readonly index: number;
  /** The cue that is being played to; null while paused. */
  readonly goal: number | null;
}

export interface LecturePlayer {
  place(): LecturePosition;
  /** Whether playback is close enough to the next cue to show its caption. */
  isCaptionDue(): boolean;
  /** Called on each change. `own`: the change was made in this window. */
  subscribe(listener: (own: boolean) => void): () => void;
  /** Plays to the next cue, or jumps there if already playing. Returns false at the end. */
  next(): boolean;
  /**
   * Returns to the previous cue; while playing or after improvising, to the current one. Returns false at the start.
   */
  back(): boolean;
  goTo(index: number): void;
  /** Updates the position after another window has moved; the store syncs separately. */
  follow(place: LecturePosition): void;
  /**
   * Updates the current cue from the play head, and pauses when the target cue is reached. Runs automatically in each
   * frame.
   */
  look(): void;
  /** Whether the run on stage differs from the cue's run. */
  isImprovised(): boolean;
  dispose(): void;
}

export interface InitialLecturePosition extends LecturePosition {
  /** The position of the play head; null: at the cue. */
  readonly time: Microseconds | null;
  /** The improvised run; null: none. */
  readonly now: AnyRun | null;
}

interface PlayerOptions {
  readonly cues: readonly LectureCue[];
  readonly first: InitialLecturePosition;
  readonly isSame: (a: AnyRun, b: AnyRun) => boolean;
  /** Whether this window decides when a cue is reached, or follows another one. */
  readonly drivesPlayback: () => boolean;
}

export function createLecturePlayer(store: AppStore, options: PlayerOptions): LecturePlayer {
  const { cues, first, isSame, drivesPlayback } = options;
  const listeners = new Set<(own: boolean) => void>();
  let place: LecturePosition = { index: first.index, goal: null };
  let tempo: ChapterStepPacer | null = null;
  const set = (next: LecturePosition, own = true) => {
    place = next;
    if (next.goal === null) {
      tempo = null;
      store.setPacer(null);
    }
    store.passViolations(next.goal !== null);
    for (const listener of listeners) listener(own);
  };
  const isOnStage = (run: AnyRun) => isSame(store.getState().session.run, run);
  const arrive = (index: number) => {
    const cue = cues[index];
    store.pause();
    if (!isOnStage(cue.run)) store.openRun(cue.run, 0, cue.scenario);
    seekSynchronously(store, cue.time);
    store.showGroup(cue.group);
    store.select(cue.point());
    set({ index, goal: null });
  };
  const sinceOf = ({ time, since = time }: LectureCue) => since;
  /** The way to a cue, and how long its parts take. */
  const approach = (goal: number): readonly PacingSegment[] => {
    const { time, group, run: played } = cues[goal];
    const from = store.time();
    const stretches = pacingSegmentsOf(played, group, from, time);
    tempo = createChapterStepPacer(store.time, stretches, sinceOf(cues[goal]));
    return stretches;
  };
  const run = (goal: number) => {
    const { time, group } = cues[goal];
    const stretches = approach(goal);
    store.select(null);
    store.showGroup(group);
    store.setRate((time - store.time()) / MILLISECOND / stretches.reduce((sum, { lasts }) => sum + lasts, 0));
    store.setPacer(tempo?.advance ?? null);
    set({ ...place, goal });
    store.play();
  };
  const isAtRest = () => isOnStage(cues[place.index].run) && store.time() === cues[place.index].time;
  const look = () => {
    const { index, goal } = place;
    const time = store.time();
    if (goal !== null && time < cues[goal].time) return;
    if (goal !== null && store.getState().playback.playing) {
      arrive(goal);
      return;
    }
    const current = isOnStage(cues[index].run) ? cueIndexAtGivenPrevious(cues, index, time) : index;
    if (current !== index || goal !== null) set({ index: current, goal: null });
  };
  /** Whether the play head is before the current cue, in the same run. */
  const isAhead = () => isOnStage(cues[place.index].run) && store.time() < cues[place.index].time;
  const stop = store.subscribeTime(() => {
    if (drivesPlayback()) look();
  });
  arrive(first.index);
  if (first.now !== null) store.openRun(first.now, 0);
  if (first.time !== null) seekSynchronously(store, first.time);
  return {
    place: () => place,
    isCaptionDue: () =>
      place.goal !== null && (tempo?.isDue() === true || store.time() >= sinceOf(cues[place.goal]) - 1),
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    next: () => {
      const { index, goal } = place;
      const to = isAhead() ? index : index + 1;
      if (goal !== null) arrive(goal);
      else if (cues[to] === undefined) return false;
      else if (store.isMotionReduced() || isApart(cues[index], cues[to], store.time(), isOnStage)) arrive(to);
      else run(to);
      return true;
    },
    back: () => {
      const { index, goal } = place;
      if (goal !== null || !(isAtRest() || isAhead())) arrive(index);
      else if (index === 0) return false;
      else arrive(index - 1);
      return true;
    },
    goTo: arrive,
    follow: ({ index, goal }) => {
      if (goal !== null && goal !== place.goal) approach(at(goal));
      set({ index: at(index), goal: goal === null ? null : at(goal) }, false);
    },
    look,
    isImprovised: () => !isOnStage(cues[place.index].run),
    dispose: () => {
      stop();
      store.setPacer(null);
      store.passViolations(false);
      store.pause();
    },
  };

  function at(index: number): number {
    return Math.min(cues.length - 1, Math.max(0, index));
  }
}

/** Whether there is nothing to play between the two: another run, an earlier time, or a figure. */
function isApart(one: LectureCue, next: LectureCue, time: Microseconds, isOnStage: (run: AnyRun) => boolean): boolean {
  return one.figure !== null || next.figure !== null || !isOnStage(next.run) || next.time <= time;
}
