/** A puzzle as it is played: the game, what the stage plays of it, and how far the hints have gone. */
import {
  type Advice,
  adviceFor,
  type BoardMove,
  byRaftsRules,
  type Game,
  type Harm,
  harmOf,
  type Position,
  type Puzzle,
  positionOf,
  replay,
  winOf,
  withMove,
} from '../../engine/board';
import { type BoardStep, pictureOfPuzzle, stepsOfPositions } from './board-steps';
import type { Clip } from './useClip';

export interface Win {
  readonly harm: Harm;
  /** The board has made moves of its own to show that harm. */
  readonly playedOn: boolean;
  /** Her game with all rules on, up to the move that goes differently; null if none does. */
  readonly again: ReturnType<typeof byRaftsRules>;
}

export interface PuzzleState {
  readonly puzzle: Puzzle;
  readonly game: Game;
  readonly clip: Clip<BoardStep>;
  readonly win: Win | null;
  /** After a win: whether she is asked which move goes differently, or the number of the move that she has picked. */
  readonly pick: 'asked' | number | null;
  /** How many of the puzzle's own hints she has seen. */
  readonly hints: number;
  /** It stands until the next move. */
  readonly hint: Advice | { readonly type: 'words'; readonly text: string } | null;
}

export type PuzzleAction =
  | { readonly type: 'move'; readonly move: BoardMove }
  /** Keeps only the first moves. */
  | { readonly type: 'back'; readonly moves: number }
  | { readonly type: 'hint' }
  | { readonly type: 'pick'; readonly pick: 'asked' | number };

/** @param from the position from which the stage plays to the end of the game */
function stateAfter(puzzle: Puzzle, game: Game, hints: number, from?: Position): PuzzleState {
  const end = positionOf(puzzle, game);
  const violation = winOf(puzzle, game);
  const shown = violation && harmOf(violation, end, puzzle.spelling);
  const positions = [from, end, shown?.seenAt].filter((position) => position !== undefined);
  const picture = pictureOfPuzzle(puzzle);
  const steps = stepsOfPositions(positions, picture);
  if (shown !== null && shown.harm.type !== 'lost') {
    // The red line below the picture names what is broken. A lost word has a red mark of its own.
    const without = picture.without?.filter((part) => part !== 'verdicts');
    steps.push({ ...(steps.pop() as BoardStep), picture: { ...picture, without } });
  }
  const win = shown && { harm: shown.harm, playedOn: shown.seenAt !== undefined, again: byRaftsRules(puzzle, game) };
  return { puzzle, game, clip: { steps }, win, pick: null, hints, hint: null };
}

export const openPuzzle = (puzzle: Puzzle, moves: readonly (BoardMove | null)[]): PuzzleState =>
  stateAfter(puzzle, replay(puzzle, moves), 0);

export function puzzleReducer(state: PuzzleState, action: PuzzleAction): PuzzleState {
  const { puzzle, game, win, hints } = state;
  switch (action.type) {
    case 'move': {
      const longer = win === null ? withMove(puzzle, game, action.move) : null;
      return longer === null ? state : stateAfter(puzzle, longer, hints, positionOf(puzzle, game));
    }
    case 'back': {
      const earlier = stateAfter(puzzle, game.slice(0, action.moves), hints);
      if (win !== null || game.length === earlier.game.length) return earlier;
      const positions = [positionOf(puzzle, earlier.game), positionOf(puzzle, game)];
      return { ...earlier, clip: { steps: stepsOfPositions(positions, pictureOfPuzzle(puzzle)), isRewind: true } };
    }
    case 'hint': {
      const written = puzzle.task.hints ?? [];
      const advice = hints < written.length ? null : adviceFor(puzzle, game);
      if (advice !== null || written.length === 0) return { ...state, hint: advice };
      return { ...state, hints: hints + 1, hint: { type: 'words', text: written[hints % written.length] } };
    }
    case 'pick': {
      if (!win?.again || action.pick === 'asked') return { ...state, pick: action.pick };
      const steps = stepsOfPositions([win.again.start, ...win.again.game], pictureOfPuzzle(puzzle));
      return { ...state, pick: action.pick, clip: { steps } };
    }
  }
}
