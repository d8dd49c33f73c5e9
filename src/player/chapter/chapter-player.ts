/** Steps through the cues of a chapter: plays to the next one, or jumps there when asked again. */
import { MILLISECOND } from '../../engine/sim';
import { type Chapter, type CuePosition, clusterAtCue, raftGroupOfCue, runOfChapterAct } from '../../lessons/chapters';
import type { AppStore } from '../store';
import { type BetweenCuesEvent, betweenCuesSentences } from './between-cues-narration';
import { createChapterStepPacer, pacingSegmentsOf } from './chapter-step-pacer';

export interface ChapterPlayerState {
  /** The index of the current cue. */
  readonly index: number;
  /** The cue that is being played to; null while paused. */
  readonly goal: number | null;
}

export interface ChapterPlayer {
  state(): ChapterPlayerState;
  /** The cue whose caption is shown; null while playing towards its event. */
  due(): number | null;
  /** The interim narration meanwhile; null: the last cue's caption stays. */
  between(): BetweenCuesEvent | null;
  subscribe(listener: () => void): () => void;
  /** Plays to the next cue, or jumps there if already playing. Returns false at the end. */
  next(): boolean;
  /** Returns to the previous cue; while playing, to the one where playback began. */
  back(): void;
  /** Jumps to a cue. */
  goTo(index: number): void;
  /** Updates the position after another window has moved; the store syncs separately. */
  follow(place: ChapterPlayerState): void;
  dispose(): void;
}

/** @param leads whether this window decides when a cue is reached, or syncs with another one */
export function createChapterPlayer(
  store: AppStore,
  chapter: Chapter,
  stops: readonly CuePosition[],
  first: number,
  leads: () => boolean = () => true,
): ChapterPlayer {
  const listeners = new Set<() => void>();
  let state: ChapterPlayerState = { index: first, goal: null };
  let act = -1;
  let due: number | null = first;
  let between: BetweenCuesEvent | null = null;

  const set = (next: ChapterPlayerState) => {
    state = next;
    if (next.goal === null) {
      due = next.index;
      between = null;
      store.setPacer(null);
    }
    store.passViolations(next.goal !== null);
    for (const listener of listeners) listener();
  };
  const arrive = (index: number) => {
    const stop = stops[index];
    store.pause();
    if (stop.act !== act || !isOnStage(store, chapter, stop)) {
      const { run } = runOfChapterAct(chapter, stop.act);
      store.openRun(run, stop.time, chapter.acts[stop.act].scenario.id);
      act = stop.act;
    } else {
      store.seek(stop.time);
    }
    store.showGroup(raftGroupOfCue(stop.cue));
    store.select(stop.cue.point?.(clusterAtCue(chapter, stop)) ?? null);
    set({ index, goal: null });
  };
  const play = (goal: number) => {
    const from = store.time();
    const { time, since, cue } = stops[goal];
    const { run } = runOfChapterAct(chapter, stops[goal].act);
    const stretches = pacingSegmentsOf(run, raftGroupOfCue(cue), from, time);
    const { advance, isDue } = createChapterStepPacer(store.time, stretches, since);
    const sentences = isDue() ? [] : betweenCuesSentences(run, raftGroupOfCue(cue), stretches, from, since);
    const look = () => {
      const next = isDue()
        ? { due: goal, between: null }
        : { due: null, between: sentences.findLast(({ at }) => at <= store.time())?.event ?? null };
      const isNew = next.due !== due || next.between !== between;
      ({ due, between } = next);
      return isNew;
    };
    store.select(null);
    store.showGroup(raftGroupOfCue(cue));
    store.setRate((time - from) / MILLISECOND / stretches.reduce((sum, { lasts }) => sum + lasts, 0));
    store.setPacer((elapsed) => {
      const length = advance(elapsed);
      if (look()) for (const listener of listeners) listener();
      return length;
    });
    look();
    set({ ...state, goal });
    store.play();
  };
  const stopFrames = store.subscribeFrame((frame) => {
    if (state.goal !== null && leads() && frame.time >= stops[state.goal].time) arrive(state.goal);
  });
  arrive(first);
  return {
    state: () => state,
    due: () => due,
    between: () => between,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    next: () => {
      const { index, goal } = state;
      if (goal !== null) arrive(goal);
      else if (index + 1 >= stops.length) return false;
      else if (store.isMotionReduced() || isApart(stops[index], stops[index + 1])) arrive(index + 1);
      else play(index + 1);
      return true;
    },
    back: () => arrive(state.goal === null ? Math.max(0, state.index - 1) : state.index),
    goTo: arrive,
    follow: set,
    dispose: () => {
      stopFrames();
      store.passViolations(false);
      store.setPacer(null);
      store.pause();
    },
  };
}

/** Whether the cue's run is on stage. */
function isOnStage(store: AppStore, chapter: Chapter, stop: CuePosition): boolean {
  return store.getState().session.run === runOfChapterAct(chapter, stop.act).run;
}

/** Whether there is nothing to play between the two: different runs, or a figure. */
function isApart(one: CuePosition, other: CuePosition): boolean {
  return one.act !== other.act || one.cue.figure !== undefined || other.cue.figure !== undefined;
}
