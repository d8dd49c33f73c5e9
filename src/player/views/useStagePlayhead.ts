import { type RefObject, useMemo, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import type { Trace } from '../../engine/trace/trace-types';
import type { StageHandle } from '../../picture/teaching/useStagePicture';
import type { Step, StepProgress } from '../steps/step';
import type { StepPlayer } from '../steps/step-player';
import { useAppStore } from '../store';

interface Playhead<S extends Step> extends StepProgress<S> {
  readonly trace: Trace;
  readonly playing: boolean;
}

/**
 * The time of a page's store, and the motion of its player. Frames that only carry on a motion go straight to the stage,
 * and render nothing here.
 */
export function useStagePlayhead<S extends Step>(
  player: StepPlayer<S> | null | undefined,
  stage: RefObject<StageHandle | null>,
): Playhead<S> {
  const store = useAppStore();
  const { subscribe, read } = useMemo(() => {
    let last: Playhead<S> | undefined;
    const read = (): Playhead<S> => {
      const { session, playback } = store.getState();
      const motion = player?.progress.getSnapshot().motion ?? null;
      const now = { trace: session.trace, playing: playback.playing, time: store.time(), motion };
      const isSame =
        last !== undefined &&
        isOneMove(last, now) &&
        last.time === now.time &&
        last.motion?.lead === motion?.lead &&
        last.motion?.settle === motion?.settle;
      if (last === undefined || !isSame) last = now;
      return last;
    };
    const carriesOn = (before: Playhead<S>, now: Playhead<S>) =>
      isOneMove(before, now) && (now.motion !== null || (!player && now.playing && now.time > before.time));
    const subscribe = (render: () => void) => {
      let seen = read();
      const look = () => {
        const [before, now] = [seen, read()];
        seen = now;
        if (now === before) return;
        const { time, motion } = now;
        const progress = motion === null ? { time } : { time, lead: motion.lead, settle: motion.settle };
        if (stage.current === null || !carriesOn(before, now)) render();
        else flushSync(() => stage.current?.advance(progress));
      };
      const lookAtRun = () => store.getState().session.trace !== seen.trace && look();
      const stops = [store.subscribe(lookAtRun), store.subscribeTime(look), player?.progress.subscribe(look)];
      return () => {
        for (const stop of stops) stop?.();
      };
    };
    return { subscribe, read };
  }, [store, player, stage]);
  return useSyncExternalStore(subscribe, read, read);
}

const isOneMove = (a: Playhead<Step>, b: Playhead<Step>): boolean =>
  a.trace === b.trace && a.playing === b.playing && a.motion?.from === b.motion?.from && a.motion?.to === b.motion?.to;
