/** Lets the reader try the proof's ways in any order. The playthrough keeps the order for Back and reload. */
import { useEffect, useMemo, useRef } from 'react';
import { focusNext } from '../../activities/reader/ReaderControls';
import type { ProofWay } from '../../content/proof';
import { type Playthrough, usePlaythroughValue } from '../../steps/playthrough';
import { isWayList, withWaysInOrder } from '../../steps/proof-steps';
import type { Step } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';

const KEY = 'proof/ways';

export function useStepsInPickedOrder(playthrough: Playthrough, steps: readonly Step[]): readonly Step[] {
  const [picked] = usePlaythroughValue(playthrough, KEY, isWayList);
  return useMemo(() => withWaysInOrder(steps, picked ?? []), [steps, picked]);
}

/** @param steps the result of `useStepsInPickedOrder`, which the player is given before this hook's effect runs */
export function usePickWay(playthrough: Playthrough, steps: readonly Step[], player: StepPlayer | null) {
  const isPicking = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a pick plays once it has reordered the steps.
  useEffect(() => {
    if (isPicking.current) player?.next();
    isPicking.current = false;
  }, [steps, player]);
  return (way: ProofWay) => {
    const failed = player?.steps[player.position().index].proof?.failed ?? [];
    isPicking.current = true;
    playthrough.set(KEY, [...failed, way]);
    focusNext();
  };
}
