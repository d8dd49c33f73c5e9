/** Plays a few steps in a row, faster than a tour would, to animate the moves of a game. */
import { useLayoutEffect, useState, useSyncExternalStore } from 'react';
import { clamp } from '../../engine/utils';
import type { Step } from '../../steps/step';
import { planAnimation, type StepAnimation } from '../../steps/step-animation';
import { createStepPlayer, type StepPlayer } from '../../steps/step-player';
import { useAppStore } from '../../store';
import { storePlayback } from '../../store/playback/store-playback';
import { subscribeToNothing } from '../../ui/useStoreSelector';
import { hurried } from '../reader/hurried';

export interface Clip<S extends Step> {
  readonly steps: readonly S[];
  /** Whether the clip plays backward, from the last step to the first. */
  readonly isRewind?: boolean;
}

/** How long a move's animation should take, in real milliseconds, and how much faster than in a tour it may play. */
export const MOVE_MS = 1100;
const MOST_SPEED = 4;

/** The extra time for each labeled change in a move, such as an election win or a commit. */
const MS_PER_CHANGE = 350;

const speedOf = ({ duration, holds }: StepAnimation): number =>
  clamp(duration / (MOVE_MS + holds.length * MS_PER_CHANGE), 1, MOST_SPEED);

/** Plays a clip. In the result, `index` is the last step reached, and `player` is null during the first render. */
export function useClip<S extends Step>(clip: Clip<S>) {
  const store = useAppStore();
  const [started, setStarted] = useState<{ clip: Clip<S>; player: StepPlayer<S> } | null>(null);
  const last = clip.steps.length - 1;
  const [first, end] = clip.isRewind ? [last, 0] : [0, last];
  useLayoutEffect(() => {
    const { steps, isRewind } = clip;
    let speed = 2;
    const playback = hurried(storePlayback(store), () => speed);
    const player = createStepPlayer(playback, steps, { first });
    const goOn = () => {
      const { index, goal } = player.position();
      if (goal !== null || index === end || player.progress.getSnapshot().motion !== null) return;
      if (!isRewind) speed = speedOf(planAnimation(steps[index], steps[index + 1]));
      if (isRewind) player.back();
      else player.next();
    };
    let isOver = false;
    // Defer this, so that the player isn't called again while it's still notifying its listeners.
    const later = () => queueMicrotask(() => isOver || goOn());
    player.subscribe(later);
    player.progress.subscribe(later);
    setStarted({ clip, player });
    goOn();
    return () => {
      isOver = true;
      player.dispose();
    };
  }, [store, clip, first, end]);
  const read = () => (started?.clip === clip ? started.player.position().index : first);
  const index = useSyncExternalStore(started?.player.subscribe ?? subscribeToNothing, read, read);
  const isStill = () => started?.player.progress.getSnapshot().motion == null;
  const rests = useSyncExternalStore(started?.player.progress.subscribe ?? subscribeToNothing, isStill, isStill);
  return { player: started?.player ?? null, index, isOver: index === end, isResting: index === end && rests };
}
