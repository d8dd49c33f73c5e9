import { useEffect, useEffectEvent, useSyncExternalStore } from 'react';
import type { StepPlayer } from '../../steps/step-player';
import type { AttemptResult } from './schedule';

/**
 * Reports the reader's first choice for each question. Later choices don't count, because the reader has already seen
 * an outcome.
 */
export function useFirstChoice(player: StepPlayer, onChoice: (stepId: string, result: AttemptResult) => void): void {
  const { turn } = useSyncExternalStore(player.subscribe, player.position);
  const stepId = turn?.phase === 'first' && turn.tried.length === 1 ? player.steps[turn.index].id : null;
  const report = useEffectEvent((id: string) => onChoice(id, turn?.isMissed ? 'wrong' : 'right'));
  useEffect(() => {
    if (stepId !== null) report(stepId);
  }, [stepId]);
}
