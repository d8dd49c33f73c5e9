/** Frame sources for other runs that follow the store's play head. */
import { useSyncExternalStore } from 'react';
import type { Microseconds } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import { type FrameSource, throttledFrameSourceOf } from '../../picture/stage/stage-types';
import type { AppStore } from '..';

/**
 * A source of another trace's frames at the play head's time.
 *
 * @param shift how much later everything happens in that trace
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

/** A source's current frame, throttled for text that's shown next to its stage. */
export function useThrottledFrame(source: FrameSource): Frame {
  const { subscribe, current } = throttledFrameSourceOf(source);
  return useSyncExternalStore(subscribe, current);
}
