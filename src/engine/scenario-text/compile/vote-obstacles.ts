import type { LogIndex, Term } from '../../cluster-model';
import { groupBy } from '../../utils';
import type { VoteObstacle } from '../scenario-errors';

export interface LogEnd {
  readonly term: Term;
  readonly index: LogIndex;
}

export interface NonVoter {
  readonly name: string;
  /** Why the server doesn't hear from the candidate or, if it does, the end of its more up-to-date log. */
  readonly cause: Exclude<VoteObstacle, { own: number }>['type'] | LogEnd;
}

/** Why these servers don't vote for a candidate whose log ends at `own`. Servers with the same reason are grouped. */
export function voteObstacles(own: LogEnd, others: readonly NonVoter[]): VoteObstacle[] {
  const reasonOf = ({ cause }: NonVoter) => {
    if (typeof cause === 'string') return { type: cause };
    if (own.term === 0 && own.index > 0) return { type: 'beyondStart', theirs: 0, own: own.index } as const;
    return cause.term > own.term
      ? ({ type: 'laterTerm', theirs: cause.term, own: own.term } as const)
      : ({ type: 'longerLog', theirs: cause.index, own: own.index } as const);
  };
  const groups = groupBy(others, (other) => JSON.stringify(reasonOf(other)));
  return [...groups.values()].map((group) => ({ ...reasonOf(group[0]), servers: group.map(({ name }) => name) }));
}
