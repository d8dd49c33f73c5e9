/** Works out which servers can win the next election. */
import type { LogTable, TableRow } from '../scenario-text';
import { type NonVoter, voteObstacles } from '../scenario-text/compile/vote-obstacles';
import type { Candidate } from './answer-types';
import { getsVote, majorityOf } from './log-tree';

/**
 * Works out who would vote for each server. Only the logs matter, because a candidate can time out until its term is
 * high enough. Crashed servers can't run or vote.
 */
export function candidatesOf({ firstIndex, rows }: LogTable): Candidate[] {
  const endOf = ({ log }: TableRow) => ({ index: firstIndex - 1 + log.length, term: log.at(-1)?.term ?? 0 });
  return rows.map((row) => {
    const own = endOf(row);
    const voters = rows.filter((other) => !other.down && getsVote(own, endOf(other)));
    const others = rows
      .filter((other) => other !== row && !voters.includes(other))
      .map((other): NonVoter => ({ name: other.name, cause: other.down ? 'down' : endOf(other) }));
    return {
      name: row.name,
      canWin: !row.down && voters.length >= majorityOf(rows.length),
      down: row.down,
      voters: voters.map(({ name }) => name),
      obstacles: voteObstacles(own, others),
    };
  });
}
