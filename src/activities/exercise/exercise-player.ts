/**
 * The code that the challenge and level players share. It holds their state and plays their animations like tour steps.
 */
import type { Microseconds } from '../../engine/sim';
import type { Step } from '../../steps/step';
import { planAnimation } from '../../steps/step-animation';
import { createStepPlayer, type StepPlayer } from '../../steps/step-player';
import type { AppStore } from '../../store';
import { storePlayback } from '../../store/playback/store-playback';
import { hurried } from '../reader/hurried';

export type ExercisePhase = 'predict' | 'locked' | 'running' | 'revealed';

export interface ExercisePlayer<State = unknown> {
  state(): State & { readonly phase: ExercisePhase; readonly steps: StepPlayer };
  subscribe(listener: () => void): () => void;
  /** The latest time that the reader is allowed to see. */
  seenUntil(): Microseconds;
  /** Jumps to the end of the animation that is playing. */
  skip(): void;
  /** Replays the outcome. */
  watch(): void;
  dispose(): void;
}

/** Animations longer than this many real milliseconds are sped up to fit. */
const LONGEST_ANIMATION_MS = 7000;

export function createExercisePlayer<State extends { readonly phase: ExercisePhase }>(store: AppStore) {
  const listeners = new Set<() => void>();
  let current: State & { readonly steps: StepPlayer };
  let speed = 1;
  const playback = hurried(storePlayback(store), () => speed);
  const set = (state: State, steps = current.steps) => {
    current = { ...state, steps };
    for (const listener of listeners) listener();
  };
  /** Shows the first of the steps. */
  const show = (steps: readonly Step[], state: State) => {
    current?.steps.dispose();
    set(state, createStepPlayer(playback, steps));
  };
  const play = (from: Step, to: Step, meanwhile: State, then: State) => {
    // With reduced motion, an exercise that opens with an animation opens at its end.
    if (current === undefined && store.isMotionReduced()) return show([to], then);
    speed = Math.max(1, planAnimation(from, to).duration / LONGEST_ANIMATION_MS);
    show([from, to], meanwhile);
    const { steps } = current;
    steps.subscribe(() => steps.position().index === 1 && set(then));
    steps.next();
  };
  const player: Omit<ExercisePlayer<State>, 'watch'> = {
    state: () => current,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    seenUntil: () => current.steps.steps[current.steps.position().goal ?? current.steps.position().index].time,
    skip: () => current.steps.finish(),
    dispose: () => current.steps.dispose(),
  };
  return { player, set, show, play };
}
