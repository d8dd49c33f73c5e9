/** Runs a challenge: the run is frozen, the prediction is locked, then playback continues to the decisive moment. */
import type { ChallengeInstance } from '../../content/challenges';
import type { AppStore } from '../../store';

export type ChallengePhase = 'predict' | 'locked' | 'running' | 'revealed';
type Stretch = ChallengeInstance['play'];

/** The interface of a player that asks the reader about a run. */
export interface ExercisePlayer {
  phase(): ChallengePhase;
  /** The part of the run on stage: the challenge's own, or an example played afterwards. */
  stretch(): Stretch;
  /** Plays on to the decisive moment, or jumps there if already playing. */
  run(): void;
  /** Afterwards: plays the decisive part again. */
  watch(): void;
  /** Seeks within the revealed part. */
  look(time: number): void;
  dispose(): void;
}

export interface ChallengePlayer extends ExercisePlayer {
  /** Whether playback has reached the decisive moment and pauses there before the result shows. */
  isDecided(): boolean;
  subscribe(listener: () => void): () => void;
  lock(): void;
  /** Back to the question, also after the outcome. */
  unlock(): void;
  /** After the outcome: plays an example of a choice, or the decisive part again. */
  watch(stretch?: Stretch): void;
}

/** The default slowdown; `playbackRateForRange` keeps the resulting duration within limits. */
const REAL_MS_PER_VIRTUAL_MS = 40;
const SHORTEST = 1500;
const LONGEST = 7000;

/** The speed, virtual per real time, for a range of virtual microseconds. */
export function playbackRateForRange(length: number): number {
  const virtual = length / 1000;
  return virtual / Math.min(LONGEST, Math.max(SHORTEST, virtual * REAL_MS_PER_VIRTUAL_MS));
}

/** Longer parts are mostly waiting, which the automatic speed does not shorten enough. */
const MAX_AUTO_SPEED_RANGE = 2_000_000;

/** @param hold how long the decisive moment stands before the result, in real milliseconds */
export function createChallengePlayer(store: AppStore, situation: ChallengeInstance, hold = 0): ChallengePlayer {
  const { run, instant, play, select } = situation;
  const listeners = new Set<() => void>();
  let phase: ChallengePhase = 'predict';
  let stretch: Stretch = { run, from: instant, until: instant };
  /** The timeout that ends the pause at the decisive moment; null when not paused there. */
  let timer: ReturnType<typeof setTimeout> | null = null;

  let withdraw = () => {};

  const set = (next: ChallengePhase) => {
    phase = next;
    for (const listener of listeners) listener();
  };
  const show = (next: Stretch, time: number) => {
    store.show(next.run, time);
    stretch = next;
    store.select(select === undefined || next.run !== run ? null : { type: 'server', id: select });
  };
  const onArrive = () => {
    if (hold === 0 || store.isMotionReduced()) set('revealed');
    else {
      timer = setTimeout(reveal, hold);
      set('running');
    }
  };
  const reveal = () => {
    if (timer !== null) clearTimeout(timer);
    timer = null;
    set('revealed');
  };
  const start = (next: Stretch) => {
    show(next, next.from);
    store.setRate(playbackRateForRange(next.until - next.from));
    if (hold > 0 && next.until - next.from <= MAX_AUTO_SPEED_RANGE) store.setAuto(true);
    set('running');
    withdraw = store.playTo({ until: next.until, hurries: true, passesViolations: true, endsOnPause: true, onArrive });
  };
  show(stretch, instant);
  return {
    phase: () => phase,
    isDecided: () => timer !== null || phase === 'revealed',
    stretch: () => stretch,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    lock: () => {
      if (phase === 'predict') set('locked');
    },
    unlock: () => {
      if (timer !== null) clearTimeout(timer);
      timer = null;
      if (phase === 'running' || phase === 'revealed') show({ run, from: instant, until: instant }, instant);
      set('predict');
    },
    run: () => {
      if (timer !== null) reveal();
      else if (phase === 'running') store.finishPlayRequest();
      else if (phase === 'locked') start(play);
    },
    watch: (next = play) => {
      if (phase === 'revealed') start(next);
    },
    look: (time) => {
      if (phase !== 'running') store.seek(Math.min(time, stretch.until));
    },
    dispose: () => {
      if (timer !== null) clearTimeout(timer);
      withdraw();
      store.pause();
    },
  };
}
