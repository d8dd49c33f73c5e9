/** Lets the reader try the proof's ways in any order. The order lasts for the sitting, so Back and reload keep it. */
import { useEffect, useMemo, useRef } from 'react';
import { focusNext } from '../../activities/reader/ReaderControls';
import type { ProofWay } from '../../content/proof';
import { isWayList, withWaysInOrder } from '../../steps/proof-steps';
import { type Sitting, useSittingValue } from '../../steps/sitting';
import type { Step } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';

const KEY = 'proof/ways';

export function useStepsInPickedOrder(sitting: Sitting, steps: readonly Step[]): readonly Step[] {
  const [picked] = useSittingValue(sitting, KEY, isWayList);
  return useMemo(() => withWaysInOrder(steps, picked ?? []), [steps, picked]);
}

/** @param steps the result of `useStepsInPickedOrder`, which the player is given before this hook's effect runs */
export function usePickWay(sitting: Sitting, steps: readonly Step[], player: StepPlayer | null) {
  const isPicking = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a pick plays once it has reordered the steps.
  useEffect(() => {
    if (isPicking.current) player?.next();
    isPicking.current = false;
  }, [steps, player]);
  return (way: ProofWay) => {
    const failed = player?.steps[player.position().index].proof?.failed ?? [];
    isPicking.current = true;
    sitting.set(KEY, [...failed, way]);
    focusNext();
  };
}
