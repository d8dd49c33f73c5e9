/** Beyond the reach of the search: the end of the author's solution, with the servers in any roles. */
import type { ServerId } from '../../cluster-model';
import type { ServerAction } from '../../scenario-text/scenario-types';
import { type BoardMove, recast, serversOf } from '../board-move';
import { quickMove } from './quick-move';
import type { QuickPosition } from './quick-position';

/** Who plays each role; index 0 is S1 of the solution. 0: nobody yet. */
type Cast = readonly ServerId[];

/** Each way to fill these roles. A server's own role comes first. */
function castsFor([role, ...others]: readonly ServerId[], cast: Cast): Cast[] {
  if (role === undefined) return [cast];
  if (cast[role - 1] > 0) return castsFor(others, cast);
  return cast
    .map((_, i) => ((role - 1 + i) % cast.length) + 1)
    .flatMap((id) => (cast.includes(id) ? [] : castsFor(others, cast.with(role - 1, id))));
}

/** Tries the shortest ends first. @param positions how many it looks at */
export function* knownWay(
  start: QuickPosition,
  actions: readonly ServerAction[],
  solution: readonly BoardMove[],
  positions: number,
): Generator<null, BoardMove[] | null, void> {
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
  const nobody = start.hosts.map(() => 0);
  for (let made = solution.length - 1; made >= 0; made--) {
    left = positions / solution.length;
    const way = wayFrom(start, made, nobody);
    if (way !== null) return way;
    yield null;
  }
  return null;
}
