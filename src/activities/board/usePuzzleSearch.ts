/** Hooks that run the solver during a puzzle. */
import { useEffect } from 'react';
import { movesOfGame } from '../../engine/board';
import { needsAdvice } from './hints';
import type { PuzzleAction, PuzzleState } from './puzzle-state';
import { useBoardTask } from './useBoardTask';

/** Searches for a win from the current position once the player asks for a hint. */
export function useAdvice(state: PuzzleState, dispatch: (action: PuzzleAction) => void): void {
  const { puzzle, game } = state;
  const input =
    needsAdvice(state) && !puzzle.isUnwinnable ? { text: puzzle.lesson.text, moves: movesOfGame(game) } : null;
  const { output, hasFailed } = useBoardTask('adviseOnPuzzle', input);
  const isWaiting = state.hint?.type === 'searching';
  useEffect(() => {
    if (output !== undefined || (hasFailed && isWaiting)) dispatch({ type: 'advice', game, advice: output ?? null });
  }, [output, hasFailed, isWaiting, game, dispatch]);
}

const POSITIONS = 50_000;

/** After a win, the length of the shortest solution from the search or the author; null if neither has one. */
export function useFewest({ puzzle, game, win }: PuzzleState): number | null {
  const known = puzzle.solution?.length ?? null;
  const bounds = { positions: POSITIONS, moves: Math.min(game.length, known ?? game.length) };
  const isOpen = win !== null && !puzzle.isBuiltIn;
  const { output } = useBoardTask('searchPuzzle', isOpen ? { text: puzzle.head, bounds } : null);
  return output?.way?.length ?? known;
}
