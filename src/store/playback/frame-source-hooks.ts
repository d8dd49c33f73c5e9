import { useMemo } from 'react';
import type { FrameSource } from '../../picture/stage/stage-types';
import { useAppStore } from '..';

/** The store's frames, in the form that the stage and the other visualizations subscribe to. */
export function useFrameSource(): FrameSource {
  const store = useAppStore();
  return useMemo(() => ({ ...store.frames, subscribeTime: store.subscribeTime }), [store]);
}
