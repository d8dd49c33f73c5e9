import { useEffect, useEffectEvent, useState } from 'react';
import type { PuzzleState } from '../board/puzzle-state';
import { saveAttempt } from './practice-record';
import type { AttemptResult } from './schedule';
import { saveSolvedPuzzle } from './solved-puzzles';

/**
 * Records the win of a puzzle. One whose moves the hints have dictated is not solved, and comes back.
 *
 * @param id null if a win is not the reader's own solution of a built-in puzzle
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
