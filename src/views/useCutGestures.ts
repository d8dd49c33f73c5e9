import { useEffect, useRef } from 'react';
import type { ServerId } from '../engine/cluster-model';
import { preventTouchScroll } from '../picture/gestures/prevent-touch-scroll';
import { useAppStore } from '../store';

/** The stage's handler for drawing a partition, and a ref for the element around it. */
export function useCutGestures() {
  const store = useAppStore();
  const ref = useRef<HTMLDivElement>(null);
  // The browser would mistake a quickly drawn partition for a fling, and swallow the next tap.
  useEffect(() => preventTouchScroll(ref.current, true), []);
  return {
    ref,
    onDragCut: (groups: ServerId[][]) => void store.act({ type: 'partition', groups }),
  };
}
