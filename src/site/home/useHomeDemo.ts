/** Left alone, the home page crashes its leader, lets the others elect a new one, and restarts the old one. */
import { useEffect, useState } from 'react';
import type { Action } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { type AppStore, useAppState, useAppStore } from '../../store';
import type { HomeNarrationEvent, NarratedHomeEvent } from './home-narration';

/** How long the demo waits after the cluster settles before it acts again, in real milliseconds. */
const PAUSE_MS = 5000;

/** The stores whose visitors have taken over. The demo doesn't start again when they come back from another page. */
const takenOver = new WeakSet<AppStore>();

/** The demo's next action, or null until the cluster has settled. */
export function nextDemoAction({ type }: HomeNarrationEvent, { servers }: Frame): Action | null {
  const leader = servers.find(({ role, status }) => role === 'leader' && status === 'up');
  if (leader === undefined || !['leads', 'kept', 'elected', 'back'].includes(type)) return null;
  const crashed = servers.find(({ status }) => status === 'crashed');
  return crashed === undefined ? { type: 'crash', server: leader.id } : { type: 'restart', server: crashed.id };
}

/** @param isShared whether the run came from a link, in which case it must play as it was sent */
export function useHomeDemo(narration: NarratedHomeEvent | undefined, isShared: boolean) {
  const store = useAppStore();
  const playing = useAppState((state) => state.playback.playing);
  const [isStopped, setStopped] = useState(takenOver.has(store));
  const isRunning = !isStopped && !isShared && !store.isMotionReduced();
  useEffect(() => {
    if (isShared) takenOver.add(store);
    if (!isRunning || !playing || narration === undefined) return;
    const timer = setInterval(() => {
      const action = document.hidden || takenOver.has(store) ? null : nextDemoAction(narration.event, store.frame());
      if (action !== null) store.act(action);
    }, PAUSE_MS);
    return () => clearInterval(timer);
  }, [store, narration, isRunning, isShared, playing]);
  const stop = () => {
    takenOver.add(store);
    setStopped(true);
  };
  return { isRunning, stop };
}
