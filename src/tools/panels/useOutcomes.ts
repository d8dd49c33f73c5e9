import { useEffect, useState } from 'react';
import { OUTCOME_COUNT, type OutageOutcome, type OutageRepeats } from '../../lab/raft/repeat-outage';

export type OutcomeRequest = Omit<OutageRepeats, 'first' | 'count'>;

export interface FoundOutcomes {
  readonly request: OutcomeRequest;
  readonly outcomes: readonly OutageOutcome[];
}

/** A batch is short, so that a drag doesn't wait for the outcomes of a value that it has already left. */
const BATCH = 50;

/** The latest complete set of outcomes, which belongs to an earlier request until those of this one are ready. */
export function useOutcomes(
  request: OutcomeRequest | null,
  simulate: (batch: OutageRepeats) => Promise<readonly OutageOutcome[]>,
  initial: () => FoundOutcomes | null = () => null,
): FoundOutcomes | null {
  const [found, setFound] = useState(initial);
  const isKnown = found?.request === request;
  useEffect(() => {
    if (request === null) return;
    let isWanted = !isKnown;
    const collect = async () => {
      const outcomes: OutageOutcome[] = [];
      while (isWanted && outcomes.length < OUTCOME_COUNT)
        outcomes.push(...(await simulate({ ...request, first: outcomes.length, count: BATCH })));
      if (isWanted) setFound({ request, outcomes });
    };
    collect().catch((error) => isWanted && reportError(error));
    return () => {
      isWanted = false;
    };
  }, [request, simulate, isKnown]);
  return found;
}
