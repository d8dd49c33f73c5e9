import { useLayoutEffect, useState, useSyncExternalStore } from 'react';
import { subscribeToNothing } from '../ui/useStoreSelector';
import { type Step, toldStepIndex } from './step';
import type { StepPlayer } from './step-player';

/**
 * Starts a player when the component mounts, and ends it when it unmounts; null until then. A player opens its run in the
 * store, which must not happen during a render, nor before the previous page's player has ended.
 *
 * @param start only that of the first render is used: give the component a `key`
 */
export function usePlayer<Player extends { dispose(): void }>(start: () => Player): Player | null {
  const [player, setPlayer] = useState<Player | null>(null);
  const [first] = useState(() => start);
  useLayoutEffect(() => {
    const started = first();
    setPlayer(started);
    return started.dispose;
  }, [first]);
  return player;
}

/** The step whose sentence is shown; undefined without a player. */
export function useToldStep<S extends Step>(player: StepPlayer<S> | null | undefined): S | undefined {
  const read = () => player?.steps[toldStepIndex(player.position())];
  return useSyncExternalStore(player?.subscribe ?? subscribeToNothing, read, read);
}
