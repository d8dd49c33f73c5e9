import { useMemo } from 'react';
import type { FrameSource } from '../../picture/stage/stage-types';
import { useAppStore } from '..';

/** The store's frames for pictures. */
export function useFrameSource(): FrameSource {
  const store = useAppStore();
  return useMemo(() => ({ ...store.frames, subscribeTime: store.subscribeTime }), [store]);
}
