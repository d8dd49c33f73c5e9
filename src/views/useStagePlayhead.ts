import { useMemo, useSyncExternalStore } from 'react';
import { MILLISECOND } from '../engine/sim';
import type { Trace } from '../engine/trace/trace-types';
import { type Detail, detailAt } from '../picture/stage/scene/effects';
import type { Step, StepProgress } from '../steps/step';
import type { StepPlayer } from '../steps/step-player';
import { useAppStore } from '../store';

interface Playhead<S extends Step> extends StepProgress<S> {
  readonly trace: Trace;
  readonly detail: Detail;
}

/** The minimum time between redraws of the stage when playback is too fast to show messages, in real milliseconds. */
const READING_INTERVAL = 200;

/**
 * What the stage needs from playback: the store's time, the player's motion, and the level of detail for this speed.
 */
export function useStagePlayhead<S extends Step>(player: StepPlayer<S> | null | undefined): Playhead<S> {
  const store = useAppStore();
  const { subscribe, read } = useMemo(() => {
    let shown: Playhead<S> | undefined;
    let seen = store.time();
    /** The real milliseconds since `shown` was last updated. */
    let waited = 0;
    const read = (): Playhead<S> => {
      const { trace } = store.getState().session;
      const [time, speed] = [store.time(), store.speed()];
      const motion = player?.progress.getSnapshot().motion ?? null;
      // A step's animation always has full detail, because it is fast only where nothing happens.
      const detail = motion === null && speed > 0 ? detailAt(trace, time, speed) : 'all';
      if (speed > 0) waited += Math.abs(time - seen) / MILLISECOND / speed;
      seen = time;
      if (shown?.trace === trace && shown.motion === motion && shown.detail === detail) {
        if (shown.time === time || (detail === 'states' && waited < READING_INTERVAL)) return shown;
      }
      waited = 0;
      shown = { trace, time, motion, detail };
      return shown;
    };
    const subscribe = (render: () => void) => {
      const stops = [store.subscribe(render), store.subscribeTime(render), player?.progress.subscribe(render)];
      return () => {
        for (const stop of stops) stop?.();
      };
    };
    return { subscribe, read };
  }, [store, player]);
  return useSyncExternalStore(subscribe, read, read);
}
