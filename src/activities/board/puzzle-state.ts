/** The state of a puzzle in play: the moves so far, the animation on stage, and the hints shown. */
import {
  type Advice,
  type BoardMove,
  byRaftsRules,
  type Game,
  gameAfter,
  type Harm,
  type PlayedOn,
  type Position,
  type Puzzle,
  positionOf,
  type RaftsGame,
  replay,
  showHarm,
  winOf,
} from '../../engine/board';
import { type BoardStep, pictureOfPuzzle, stepsOfPositions } from './board-steps';
import { type Hints, hintsAfter, nextHint, withAdvice } from './hints';
import type { Clip } from './useClip';

export interface Win {
  readonly harm: Harm;
  readonly playedOn?: PlayedOn;
  /** The player's game replayed with all rules on; null if no move goes differently. */
  readonly again: RaftsGame | null;
}

export interface PuzzleState extends Hints {
  readonly puzzle: Puzzle;
  readonly game: Game;
  readonly clip: Clip<BoardStep>;
  readonly win: Win | null;
  /** After a win: `asked` while the player is choosing which move goes differently, then the chosen move's number. */
  readonly pick: 'asked' | number | null;
  readonly hasGivenUp?: boolean;
}

export type PuzzleAction =
  | { readonly type: 'move'; readonly move: BoardMove }
  /** Takes back every move after the first `moves`. */
  | { readonly type: 'back'; readonly moves: number }
  | { readonly type: 'hint' | 'giveUp' | 'keepTrying' }
  /** The search result for `game`. `advice` is null if the search failed. */
  | { readonly type: 'advice'; readonly game: Game; readonly advice: Advice | null }
  | { readonly type: 'pick'; readonly pick: 'asked' | number };

const NO_HINTS: Hints = { hint: null, seen: 0, advice: null };

/** @param from the positions to animate through before showing the game's final position */
function stateAfter(puzzle: Puzzle, game: Game, hints: Hints, from: readonly Position[] = []): PuzzleState {
  const end = positionOf(puzzle, game);
  const violation = winOf(puzzle, game);
  const before = positionOf(puzzle, game.slice(0, -1));
  const shown = violation && showHarm(violation, before, end, puzzle.spelling);
  const picture = pictureOfPuzzle(puzzle);
  // A deletion is only visible while it's animated, so a link to this kind of win replays the last move.
  const way = from.length === 0 && shown?.harm.type === 'deleted' ? [before] : from;
  const steps = stepsOfPositions([...way, end, ...(shown?.playedOn ? [shown.playedOn.position] : [])], picture);
  if (shown !== null && shown.harm.type !== 'lost' && shown.harm.type !== 'deleted') {
    // Show the red line that names the violation. A lost or deleted entry doesn't need it, because it has a red mark.
    const without = picture.without?.filter((part) => part !== 'verdicts');
    steps.push({ ...(steps.pop() as BoardStep), picture: { ...picture, without } });
  }
  const win = shown && { ...shown, again: byRaftsRules(puzzle, game) };
  return { puzzle, game, clip: { steps }, win, pick: null, ...hints };
}

export const openPuzzle = (puzzle: Puzzle, moves: readonly (BoardMove | null)[]): PuzzleState =>
  stateAfter(puzzle, replay(puzzle, moves), NO_HINTS);

/** Returns a state in which the stage replays the whole game from the start. */
export function watchGame(puzzle: Puzzle, moves: readonly (BoardMove | null)[]): PuzzleState {
  const game = replay(puzzle, moves);
  return stateAfter(puzzle, game, NO_HINTS, [puzzle.start, ...game].slice(0, -1));
}

export function puzzleReducer(state: PuzzleState, action: PuzzleAction): PuzzleState {
  const { puzzle, game, win } = state;
  switch (action.type) {
    case 'move': {
      const longer = win === null ? gameAfter(puzzle, game, action.move) : null;
      if (longer === null) return state;
      return stateAfter(puzzle, longer, hintsAfter(state, action.move), [positionOf(puzzle, game)]);
    }
    case 'back': {
      const earlier = stateAfter(puzzle, game.slice(0, action.moves), hintsAfter(state, null));
      if (win !== null || game.length === earlier.game.length) return earlier;
      const positions = [positionOf(puzzle, earlier.game), positionOf(puzzle, game)];
      return { ...earlier, clip: { steps: stepsOfPositions(positions, pictureOfPuzzle(puzzle)), isRewind: true } };
    }
    case 'hint':
      return { ...state, ...nextHint(state, puzzle) };
    case 'giveUp':
    case 'keepTrying':
      return { ...state, hasGivenUp: action.type === 'giveUp' };
    case 'advice':
      return action.game === game ? { ...state, ...withAdvice(state, action.advice) } : state;
    case 'pick': {
      if (!win?.again || action.pick === 'asked') return { ...state, pick: action.pick };
      const steps = stepsOfPositions([win.again.start, ...win.again.game], pictureOfPuzzle(puzzle));
      return { ...state, pick: action.pick, clip: { steps } };
    }
  }
}
