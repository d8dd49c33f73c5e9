/** Keeps a puzzle's moves and hints in a playthrough, in a form that doesn't depend on the language. */
import { useCallback, useRef, useState } from 'react';
import { formatMoves, movesOfGame, type Puzzle, parseMoves } from '../../engine/board';
import { isRecord } from '../../engine/utils';
import { isCount, type Playthrough } from '../../steps/playthrough';
import { useLatest } from '../../ui/useLatest';
import type { Hint } from './hints';
import { openPuzzle, type PuzzleAction, type PuzzleState, puzzleReducer } from './puzzle-state';

export function saveGame(playthrough: Playthrough, { game, hint, seen, advice, pick, hasGivenUp }: PuzzleState): void {
  const way = formatMoves(advice?.type === 'way' ? advice.moves : []);
  playthrough.set('game', { moves: formatMoves(movesOfGame(game)), hint: hint?.type, seen, way, pick, hasGivenUp });
  if (hint?.type === 'move') playthrough.set('wasShownMove', true);
}

export const wasShownMove = (playthrough: Playthrough): boolean => playthrough.get('wasShownMove') === true;

/** @param moves the moves from a link, which replace the saved game if they differ from it */
export function resumedGame(playthrough: Playthrough, puzzle: Puzzle, moves?: string): PuzzleState {
  const saved = playthrough.get('game');
  if (!isRecord(saved) || (moves ?? saved.moves) !== saved.moves) return openPuzzle(puzzle, parseMoves(moves ?? ''));
  const state = openPuzzle(puzzle, parseMoves(String(saved.moves)));
  const { pick } = saved;
  if (state.win !== null && (pick === 'asked' || isCount(pick))) return puzzleReducer(state, { type: 'pick', pick });
  const seen = isCount(saved.seen) ? saved.seen : 0;
  const way = parseMoves(String(saved.way)).filter((move) => move !== null);
  const text = puzzle.task.hints?.[seen - 1];
  const hintOf = (type: unknown): Hint => {
    if (type === 'words' && text !== undefined) return { type, text };
    if (way.length === 0) return { type: 'searching' };
    return type === 'move' ? { type, move: way[0] } : { type: 'distance', moves: way.length };
  };
  return {
    ...state,
    seen,
    hasGivenUp: saved.hasGivenUp === true,
    hint: saved.hint ? hintOf(saved.hint) : null,
    advice: way.length > 0 ? { type: 'way', moves: way } : null,
  };
}

/** @param onWin called at the winning move, so never for a game that was already won when it was opened */
export function useSavedGame(
  playthrough: Playthrough,
  puzzle: Puzzle,
  moves: string | undefined,
  onWin?: (won: PuzzleState) => void,
) {
  const [state, setState] = useState(() => resumedGame(playthrough, puzzle, moves));
  const latest = useRef(state);
  const latestOnWin = useLatest(onWin);
  const dispatch = useCallback(
    (action: PuzzleAction) => {
      const before = latest.current;
      const after = puzzleReducer(before, action);
      latest.current = after;
      setState(after);
      saveGame(playthrough, after);
      if (before.win === null && after.win !== null) latestOnWin.current?.(after);
    },
    [playthrough],
  );
  return [state, dispatch] as const;
}
