/** Keeps the state of a story's interactive question (a turn) in the playthrough, and grades it. */
import { useEffect, useEffectEvent } from 'react';
import { isRecord } from '../../engine/utils';
import { oncePerPlaythrough, type Playthrough } from '../../steps/playthrough';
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
export function resumedTurn(playthrough: Playthrough, steps: readonly Step[], first?: number): StepPlayerOptions {
  const saved = playthrough.get('turn');
  if (!isRecord(saved) || (first !== undefined && saved.leftAt !== steps[first].id)) return { first };
  const index = steps.findIndex(({ id }) => id === saved.question);
  const turn = parseTurn({ ...saved, index });
  return turn && isTurnAt(steps, index) ? { first: saved.showsOutcome ? index + 1 : index, turn } : { first };
}

/** Calls `onGraded` only for the first choice at each question, because after that the reader has seen an outcome. */
export function useSavedTurn(
  playthrough: Playthrough,
  player: StepPlayer,
  onGraded: (stepId: string, result: AttemptResult) => void,
): void {
  const save = useEffectEvent(() => {
    const { turn } = player.position();
    const shown = narratedStepIndex(player.position());
    if (turn === undefined || shown < turn.index || shown > turn.index + 1) return playthrough.set('turn', undefined);
    const question = player.steps[turn.index].id;
    playthrough.set('turn', { ...turn, question, leftAt: player.steps[shown].id, showsOutcome: shown > turn.index });
    oncePerPlaythrough(playthrough, `graded/${question}`, () => onGraded(question, turn.isMissed ? 'wrong' : 'right'));
  });
  useEffect(() => player.subscribe(() => save()), [player]);
}
