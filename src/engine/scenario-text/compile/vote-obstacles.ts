import type { LogIndex, Term } from '../../cluster-model';
import { groupBy } from '../../utils';
import type { VoteObstacle } from '../scenario-errors';

export interface LogEnd {
  readonly term: Term;
  readonly index: LogIndex;
}

export interface NonVoter {
  readonly name: string;
  /** Why it does not hear the candidate, or else the end of its more up-to-date log. */
  readonly cause: Exclude<VoteObstacle, { own: number }>['type'] | LogEnd;
}

/** Why these servers give no vote to a candidate whose log ends in `own`. Those with one reason are named together. */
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
