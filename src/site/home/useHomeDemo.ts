/** Plays the home page's demo until the visitor takes over. */
import { useEffect, useState } from 'react';
import type { Run } from '../../engine/sim';
import { HOME_TEXTS, useTexts } from '../../i18n';
import { type AppStore, useAppState, useAppStore } from '../../store';
import { nextDemoAction } from './demo-script';
import type { NarratedHomeEvent } from './home-narration';

/** How long the demo waits after the cluster settles before it acts again, in real milliseconds. */
const PAUSE_MS = 3200;

/** The stores whose visitors have taken over. The demo doesn't start again when they come back from another page. */
const takenOver = new WeakSet<AppStore>();

/** @param isShared whether the run came from a link, in which case it must play as it was sent */
export function useHomeDemo(narration: NarratedHomeEvent | undefined, isShared: boolean) {
  const store = useAppStore();
  const { words } = useTexts(HOME_TEXTS);
  const playing = useAppState((state) => state.playback.playing);
  const [isStopped, setStopped] = useState(takenOver.has(store));
  const isRunning = !isStopped && !isShared && !store.isMotionReduced();
  useEffect(() => {
    if (isShared) takenOver.add(store);
    if (!isRunning || !playing || narration === undefined) return;
    const timer = setInterval(
      () => {
        if (document.hidden || takenOver.has(store)) return;
        const action = nextDemoAction(narration.event, store.frame(), store.getState().session.run as Run, words);
        if (action !== null) store.act(action);
      },
      Math.max(PAUSE_MS, narration.least),
    );
    return () => clearInterval(timer);
  }, [store, narration, isRunning, isShared, playing, words]);
  const stop = () => {
    takenOver.add(store);
    setStopped(true);
  };
  return { isRunning, stop };
}
