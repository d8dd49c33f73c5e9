import type { AnyRun } from '../../engine/sim';
import type { StepPlayback } from '../../steps/step';
import { type AppStore, seekSynchronously } from '..';

/**
 * Adapts a page's store so that a step player can drive it.
 *
 * @param isSame whether two runs count as the same run
 */
export function storePlayback(store: AppStore, isSame = (a: AnyRun, b: AnyRun) => a === b): StepPlayback {
  const { time, subscribeTime, playTo, play, pause, animate, isMotionReduced } = store;
  const isOnStage = (run: AnyRun) => isSame(store.getState().session.run, run);
  return {
    time,
    subscribeTime,
    playTo,
    play,
    pause,
    animate,
    isMotionReduced,
    isOnStage,
    show: (step) => {
      store.pause();
      if (!isOnStage(step.run)) store.openRun(step.run, step.time, step.scenario);
      seekSynchronously(store, step.time);
      store.showGroup(step.group ?? 1);
      store.select(step.point?.() ?? null);
    },
    turnTo: (step) => {
      store.select(null);
      store.showGroup(step.group ?? 1);
    },
  };
}
