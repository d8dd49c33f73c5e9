import { useEffect, useEffectEvent, useState } from 'react';
import type { PuzzleState } from '../board/puzzle-state';
import { saveAttempt } from './practice-record';
import type { AttemptResult } from './schedule';
import { saveSolvedPuzzle } from './solved-puzzles';

/**
 * Records a win. If the hints revealed a move, the puzzle doesn't count as solved and comes up again in practice.
 *
 * @param id the built-in puzzle's ID, or null if a win shouldn't count as the reader's solution
 */
export function usePuzzleResult(id: string | null, state: PuzzleState, onResult?: (result: AttemptResult) => void) {
  const [wasShownMove, setShownMove] = useState(false);
  if (state.hint?.type === 'move' && !wasShownMove) setShownMove(true);
  const save = useEffectEvent((won: string) => {
    const result = wasShownMove ? 'skipped' : 'right';
    if (!wasShownMove) saveSolvedPuzzle(won, state.game.length);
    saveAttempt(`puzzle/${won}`, result);
    onResult?.(result);
  });
  const won = state.win === null ? null : id;
  useEffect(() => {
    if (won !== null) save(won);
  }, [won]);
}
