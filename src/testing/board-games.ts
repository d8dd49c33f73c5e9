/** Puzzles and random games for the tests of the puzzle board. */
import {
  actionsIn,
  type BoardMove,
  type Game,
  type Puzzle,
  parseMoves,
  positionOf,
  puzzleOfText,
  replay,
} from '../engine/board';

export function puzzleIn(text: string, language = 'en'): Puzzle {
  const puzzle = puzzleOfText(text, language);
  if (puzzle === null) throw new Error(`This is no puzzle:\n${text}`);
  return puzzle;
}

/** Plays a game whose `moves` are encoded as in a URL. */
export const play = (puzzle: Puzzle, moves: string): Game => replay(puzzle, parseMoves(moves));

/** Every move that the page offers. */
export function movesIn(puzzle: Puzzle, game: Game): BoardMove[] {
  const { hosts } = positionOf(puzzle, game);
  return hosts.flatMap(({ id, server }): BoardMove[] => [
    ...hosts.filter((other) => other.id !== id).map((other) => ({ type: 'talk', from: id, to: other.id }) as const),
    ...(['write', ...actionsIn(puzzle, game)] as const)
      .filter((type) => server.role === 'leader' || (type !== 'write' && type !== 'read'))
      .map((type) => ({ type, server: id })),
  ]);
}
