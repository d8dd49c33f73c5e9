/**
 * A way to win from where the player is. A search on the simulator would take minutes, so this tries the rest of the
 * author's solution, with the servers in any roles, wherever the position resembles one of that solution.
 */
import type { ServerId } from '../cluster-model';
import { type BoardMove, recast } from './board-move';
import type { Position } from './position';
import { type Game, type Puzzle, positionOf, replay, winOf } from './puzzle';

export type Advice =
  | { readonly type: 'move'; readonly move: BoardMove }
  /** No way on is known. One is known after the first `moves` moves. */
  | { readonly type: 'back'; readonly moves: number };

const shapeOf = ({ hosts }: Position): string[] =>
  hosts.map(({ server }) => `${server.role === 'leader'} ${server.log.index}`);

/** Each way to give the roles of `known` to servers of the same shape in `own`. */
function castsOf(
  known: readonly string[],
  own: readonly string[],
  cast: readonly ServerId[] = [],
): (readonly ServerId[])[] {
  if (cast.length === known.length) return [cast];
  return own.flatMap((shape, i) =>
    shape === known[cast.length] && !cast.includes(i + 1) ? castsOf(known, own, [...cast, i + 1]) : [],
  );
}

/** Null if the puzzle has no known solution. */
export function adviceFor(puzzle: Puzzle, game: Game): Advice | null {
  const { solution, start } = puzzle;
  if (solution === null) return null;
  const shapes = [start, ...replay(puzzle, solution.slice(0, -1))].map(shapeOf);
  const nextMoveAfter = (begun: Game) => {
    const own = shapeOf(positionOf(puzzle, begun));
    for (let made = shapes.length - 1; made >= 0; made--) {
      for (const cast of castsOf(shapes[made], own)) {
        const rest = solution.slice(made).map((move) => recast(move, cast));
        if (winOf(puzzle, replay(puzzle, rest, begun)) !== null) return rest[0];
      }
    }
    return null;
  };
  const move = nextMoveAfter(game);
  if (move !== null) return { type: 'move', move };
  // Looking at every position of a long game would take seconds.
  let moves = Math.min(game.length - 1, 2 * solution.length);
  while (moves > 0 && nextMoveAfter(game.slice(0, moves)) === null) moves--;
  return { type: 'back', moves };
}
