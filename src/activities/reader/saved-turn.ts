/** Keeps the state of a story's interactive question (a turn) in the sitting, and grades it. */
import { useEffect, useEffectEvent } from 'react';
import { isRecord } from '../../engine/utils';
import { oncePerSitting, type Sitting } from '../../steps/sitting';
import { narratedStepIndex, type Step } from '../../steps/step';
import type { StepPlayer, StepPlayerOptions } from '../../steps/step-player';
import { parseTurn } from '../../steps/step-position';
import { isTurnAt } from '../../steps/turns';
import type { AttemptResult } from '../progress/schedule';

/**
 * Where to start a player so that it resumes the turn that the reader left.
 *
 * @param first the step that the URL names, if any. The turn is resumed only if the reader left it at that step.
 */
export function resumedTurn(sitting: Sitting, steps: readonly Step[], first?: number): StepPlayerOptions {
  const saved = sitting.get('turn');
  if (!isRecord(saved) || (first !== undefined && saved.leftAt !== steps[first].id)) return { first };
  const index = steps.findIndex(({ id }) => id === saved.question);
  const turn = parseTurn({ ...saved, index });
  return turn && isTurnAt(steps, index) ? { first: saved.showsOutcome ? index + 1 : index, turn } : { first };
}

/** Calls `onGraded` only for the first choice at each question, because after that the reader has seen an outcome. */
export function useSavedTurn(
  sitting: Sitting,
  player: StepPlayer,
  onGraded: (stepId: string, result: AttemptResult) => void,
): void {
  const save = useEffectEvent(() => {
    const { turn, index } = player.position();
    const shown = narratedStepIndex(player.position());
    if (turn === undefined || shown < turn.index || shown > turn.index + 1) return sitting.set('turn', undefined);
    const question = player.steps[turn.index].id;
    sitting.set('turn', { ...turn, question, leftAt: player.steps[index].id, showsOutcome: shown > turn.index });
    oncePerSitting(sitting, `graded/${question}`, () => onGraded(question, turn.isMissed ? 'wrong' : 'right'));
  });
  useEffect(() => player.subscribe(() => save()), [player]);
}
