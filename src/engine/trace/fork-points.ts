import { type AnyRun, earliestDivergenceTime, type Microseconds } from '../sim';

/** Where a run branches off from another one in the list. */
export interface ForkPoint {
  /** The index of the run that it branches off from, or null for the first run. */
  readonly parent: number | null;
  /** When the run branches off. It's 0 if the two share nothing, and Infinity if they're the same. */
  readonly at: Microseconds;
}

/** Arranges runs as a tree, by finding the earlier run that shares the longest prefix with each. */
export function findForkPoints(runs: readonly AnyRun[]): readonly ForkPoint[] {
  return runs.map((run, i) => {
    let fork: ForkPoint = { parent: null, at: 0 };
    for (let parent = 0; parent < i; parent++) {
      const at = earliestDivergenceTime(runs[parent], run);
      if (fork.parent === null || at > fork.at) fork = { parent, at };
    }
    return fork;
  });
}
