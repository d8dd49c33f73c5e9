/** Plays a part of a run to its end. */
import type { RunSegment } from '../../lessons/challenges/challenge-builders';
import type { AppStore } from '../store';

export interface RunSegmentPlayer {
  /** Shows an instant of a run, paused. */
  show(run: RunSegment['run'], time: number): void;
  /** Plays what is shown up to this instant. */
  playTo(until: number): void;
  /** Jumps to the end, if it plays. */
  arrive(): void;
  dispose(): void;
}

/** @param onArrive called at the end of each part */
export function createRunSegmentPlayer(store: AppStore, onArrive: () => void): RunSegmentPlayer {
  /** The end of the part that is being played, or null. */
  let goal: number | null = null;
  const arrive = () => {
    if (goal === null) return;
    const until = goal;
    goal = null;
    store.pause();
    store.seek(until);
    onArrive();
  };
  const endings = [
    store.subscribeTime((time) => {
      if (goal !== null && time >= goal) arrive();
    }),
    // Playback was stopped from outside, for example by a change of page; the end is shown anyway.
    store.subscribe((state, before) => {
      if (goal !== null && before.playback.playing && !state.playback.playing) queueMicrotask(arrive);
    }),
  ];
  return {
    show: (run, time) => {
      goal = null;
      store.pause();
      if (store.getState().session.run === run) store.seek(time);
      else store.openRun(run, time);
    },
    playTo: (until) => {
      goal = until;
      if (store.isMotionReduced()) arrive();
      else store.play();
    },
    arrive,
    dispose: () => {
      goal = null;
      for (const end of endings) end();
      store.passViolations(false);
      store.pause();
    },
  };
}
