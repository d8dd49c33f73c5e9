import type { BoardMove, Puzzle } from '../../../engine/board';
import { type PuzzleState, puzzleReducer, watchGame } from '../puzzle-state';

/**
 * Replays a winning game up to the move that Raft would stop, or to the violation if Raft would stop none. Uses the
 * author's solution if `moves` doesn't win.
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
