import type { BoardMove, Puzzle } from '../../../engine/board';
import { type PuzzleState, puzzleReducer, watchGame } from '../puzzle-state';

/**
 * A win once more, up to the move that Raft stops, or to its harm if no rule was off. The author's solution stands in
 * for moves that do not win.
 */
export function againstRaft(
  puzzle: Puzzle,
  moves: readonly (BoardMove | null)[],
): { readonly state: PuzzleState; readonly isOwn: boolean } {
  const own = watchGame(puzzle, moves);
  const won = own.win === null ? watchGame(puzzle, puzzle.solution ?? []) : own;
  const again = won.win?.again;
  return { state: again ? puzzleReducer(won, { type: 'pick', pick: again.first }) : won, isOwn: won === own };
}
