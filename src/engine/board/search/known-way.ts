/** Finishes a game with the author's solution, with the servers in any roles. */

import type { ServerId } from '../../cluster-model';
import type { ServerAction } from '../../scenario-text/scenario-types';
import { type BoardMove, recast, serversOf } from '../board-move';
import { formatMoves } from '../move-list-format';
import { quickMove } from './quick-move';
import type { QuickPosition } from './quick-position';

/** Which server plays each role in the solution, starting with the solution's S1. An unassigned role is 0. */
type Cast = readonly ServerId[];

/** Every way to assign servers to these roles. For each role, the server with the same ID is tried first. */
function castsFor([role, ...others]: readonly ServerId[], cast: Cast): Cast[] {
  if (role === undefined) return [cast];
  if (cast[role - 1] > 0) return castsFor(others, cast);
  return cast
    .map((_, i) => ((role - 1 + i) % cast.length) + 1)
    .flatMap((id) => (cast.includes(id) ? [] : castsFor(others, cast.with(role - 1, id))));
}

/** Crosses off the moves of the solution that have been played, which also fixes those servers' roles. */
function remainderOf(solution: readonly BoardMove[], played: readonly BoardMove[], nobody: Cast) {
  let [rest, cast] = [solution, nobody];
  for (const move of played) {
    const casts = rest.map((known) =>
      castsFor(serversOf(known), cast).find((one) => formatMoves([recast(known, one)]) === formatMoves([move])),
    );
    const index = casts.findIndex((one) => one !== undefined);
    [rest, cast] = [rest.filter((_, i) => i !== index), casts[index] ?? cast];
  }
  return { rest, cast };
}

/**
 * Searches for a win that follows the end of the author's solution, trying the shortest endings first.
 *
 * @param positions how many positions to examine
 * @param played the player's moves, to be counted as part of the solution
 */
export function* knownWay(
  start: QuickPosition,
  actions: readonly ServerAction[],
  whole: readonly BoardMove[],
  positions: number,
  played: readonly BoardMove[] = [],
): Generator<null, BoardMove[] | null, void> {
  const nobody = start.hosts.map(() => 0);
  const { rest: solution, cast: taken } = remainderOf(whole, played, nobody);
  let left = 0;
  function wayFrom(state: QuickPosition, made: number, cast: Cast): BoardMove[] | null {
    const known = solution[made];
    if (known === undefined || (known.type === 'wipe' && !actions.includes('wipe'))) return null;
    for (const fuller of castsFor(serversOf(known), cast)) {
      if (left-- <= 0) return null;
      const move = recast(known, fuller);
      const after = quickMove(state, move);
      const rest = after && (after.isWon ? [] : wayFrom(after, made + 1, fuller));
      if (rest !== null) return [move, ...rest];
    }
    return null;
  }
  for (let made = solution.length - 1; made >= 0; made--) {
    left = positions / solution.length;
    const way = wayFrom(start, made, taken);
    if (way !== null) return way;
    yield null;
  }
  return null;
}
