import { useEffect, useRef } from 'react';
import type { ServerId } from '../engine/cluster-model';
import { preventTouchScroll } from '../picture/gestures/prevent-touch-scroll';
import { type AppStore, useAppStore } from '../store';

/** The stage's handlers for drawing a partition or cutting a link, and a ref for the element around it. */
export function useCutGestures() {
  const store = useAppStore();
  const ref = useRef<HTMLDivElement>(null);
  // The browser would mistake a quickly drawn partition for a fling, and swallow the next tap.
  useEffect(() => preventTouchScroll(ref.current, true), []);
  return {
    ref,
    onDragCut: (groups: ServerId[][]) => void store.act({ type: 'partition', groups }),
    onDragLink: (from: ServerId, to: ServerId) => toggleLink(store, from, to),
  };
}

/** Cuts the link between two servers in both directions, or repairs it if it's already cut. */
function toggleLink(store: AppStore, one: ServerId, other: ServerId): void {
  const ways = [
    { from: one, to: other },
    { from: other, to: one },
  ];
  const type = ways.some((way) => store.refusal({ type: 'cut', ...way }) !== 'cut') ? 'cut' : 'repair';
  store.actTogether(ways.map((way) => ({ type, ...way })));
}
