/** The board's worker tasks. Every winning sequence they return has been verified by replaying it on the board. */
import type { BoardMove } from '../board-move';
import { formatMoves } from '../move-list-format';
import {
  actionsIn,
  type Game,
  gameAfter,
  MAX_MOVES,
  movesOfGame,
  type Puzzle,
  positionOf,
  puzzleOfText,
  replay,
  winOf,
} from '../puzzle';
import { knownWay } from './known-way';
import { isMirrored, quickPositionAt } from './quick-position';
import { type SearchBounds, type SearchProgress, type SearchResult, shortestWin } from './shortest-win';

export type Advice =
  | { readonly type: 'way'; readonly moves: readonly BoardMove[] }
  | {
      readonly type: 'none';
      /** There's no win within this many more moves; 0 if the search can't rule anything out. */
      readonly covered: number;
      /** How many moves to keep to get back to a winnable position; null if none is known. */
      readonly back: number | null;
    };

/** How many positions a hint may search. This is enough to solve Figure 8 with three servers from the start. */
const HINT_POSITIONS = 30_000;
/** Position limits for adapting the author's solution and for searching from each earlier position in the game. */
const SIDE_POSITIONS = { known: 8000, earlier: 1500 };

function puzzleIn(text: string): Puzzle {
  const puzzle = puzzleOfText(text, 'en');
  if (puzzle === null) throw new Error('The text has no puzzle.');
  return puzzle;
}

/** Replays `way` on the board and returns its moves up to the win; null if it doesn't win. */
function confirmed(puzzle: Puzzle, game: Game, way: readonly BoardMove[] | null): BoardMove[] | null {
  const whole = way && replay(puzzle, way, game);
  return whole && winOf(puzzle, whole) && movesOfGame(whole.slice(game.length));
}

function* search(puzzle: Puzzle, game: Game, bounds: SearchBounds): Generator<SearchProgress, SearchResult, void> {
  const start = quickPositionAt(positionOf(puzzle, game), puzzle.goal);
  const moves = Math.min(bounds.moves, MAX_MOVES - game.length);
  const { counts, covered, way: found } = yield* shortestWin(start, actionsIn(puzzle, game), { ...bounds, moves });
  const way = confirmed(puzzle, game, found);
  return { counts, covered: isMirrored(start.origin) ? covered : 0, way };
}

/** Searches for the shortest game that wins the puzzle in this scenario source. */
export const searchPuzzle = ({ text, bounds }: { readonly text: string; readonly bounds: SearchBounds }) =>
  search(puzzleIn(text), [], bounds);

function* wayOn(puzzle: Puzzle, game: Game, positions: number): Generator<unknown, SearchResult, void> {
  const result = yield* search(puzzle, game, { positions, moves: MAX_MOVES });
  const { solution, goal } = puzzle;
  if (result.way !== null || solution === null) return result;
  const start = quickPositionAt(positionOf(puzzle, game), goal);
  const way = yield* knownWay(start, actionsIn(puzzle, game), solution, Math.min(2 * positions, SIDE_POSITIONS.known));
  const isOnSolution = formatMoves(solution).startsWith(formatMoves(movesOfGame(game)));
  return { ...result, way: confirmed(puzzle, game, way ?? (isOnSolution ? solution.slice(game.length) : null)) };
}

/**
 * Searches for a win that follows the author's solution. The written hints describe that solution, so the advice
 * prefers this win unless another one is shorter.
 */
function* plannedWay(puzzle: Puzzle, game: Game): Generator<unknown, BoardMove[] | null, void> {
  if (puzzle.solution === null) return null;
  const start = quickPositionAt(positionOf(puzzle, game), puzzle.goal);
  const way = yield* knownWay(start, actionsIn(puzzle, game), puzzle.solution, SIDE_POSITIONS.known, movesOfGame(game));
  return confirmed(puzzle, game, way);
}

/** Finds a win from the current position or, failing that, a recent winnable position to go back to. */
export function* adviseOnPuzzle(input: {
  readonly text: string;
  readonly moves: readonly BoardMove[];
}): Generator<unknown, Advice, void> {
  const puzzle = puzzleIn(input.text);
  let game: Game = [];
  for (const move of input.moves) {
    game = gameAfter(puzzle, game, move) ?? game;
    yield null;
  }
  const { way, covered } = yield* wayOn(puzzle, game, HINT_POSITIONS);
  const planned = yield* plannedWay(puzzle, game);
  if (planned !== null && planned.length <= (way?.length ?? MAX_MOVES)) return { type: 'way', moves: planned };
  if (way !== null) return { type: 'way', moves: way };
  const canBeWon =
    game.length > 0 && (puzzle.solution !== null || (yield* wayOn(puzzle, [], HINT_POSITIONS)).way !== null);
  let [good, bad] = [0, game.length];
  while (canBeWon && bad - good > 1) {
    const middle = Math.ceil((good + bad) / 2);
    if ((yield* wayOn(puzzle, game.slice(0, middle), SIDE_POSITIONS.earlier)).way === null) bad = middle;
    else good = middle;
  }
  return { type: 'none', covered, back: canBeWon ? good : null };
}

export const BOARD_TASKS = { adviseOnPuzzle, searchPuzzle } as const;
