/** Pictures of other runs that follow the play head of the store. */
import { useSyncExternalStore } from 'react';
import type { Microseconds } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import { type FrameSource, throttledFrameSourceOf } from '../../picture/stage/stage-types';
import type { AppStore } from '..';

/**
 * The frames of another trace at the times of the play head.
 *
 * @param shift how much later everything happens there
 */
export function frameSourceAtPlayhead(store: AppStore, trace: Trace, shift: Microseconds = 0): FrameSource {
  const framesOf = (now: () => Microseconds) => {
    let latest: Frame | null = null;
    return () => {
      const own = Math.max(0, now() + shift);
      if (latest?.time !== own) latest = frameAt(trace, own);
      return latest;
    };
  };
  const current = framesOf(store.time);
  const settled = framesOf(() => store.settledFrame().time);
  return {
    current,
    subscribe: (listener) => store.subscribeTime(() => listener(current())),
    settled: { current: settled, subscribe: (listener) => store.subscribeTick(() => listener(settled())) },
  };
}

/** The frame of a source for what is read beside its picture. */
export function useThrottledFrame(source: FrameSource): Frame {
  const { subscribe, current } = throttledFrameSourceOf(source);
  return useSyncExternalStore(subscribe, current);
}
