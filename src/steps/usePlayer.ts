import { useLayoutEffect, useState, useSyncExternalStore } from 'react';
import { subscribeToNothing } from '../ui/useStoreSelector';
import { narratedStepIndex, type Step } from './step';
import type { StepPlayer } from './step-player';

/**
 * Starts a player when the component mounts, and disposes of it on unmount. Returns null until it has started. A player
 * opens its run in the store, which must not happen during a render or before the previous page's player has ended.
 *
 * @param start creates the player. Only the first render's function is used, so give the component a `key`.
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

/** The step whose sentence is shown, or undefined if there's no player. */
export function useNarratedStep<S extends Step>(player: StepPlayer<S> | null | undefined): S | undefined {
  const read = () => player?.steps[narratedStepIndex(player.position())];
  return useSyncExternalStore(player?.subscribe ?? subscribeToNothing, read, read);
}
