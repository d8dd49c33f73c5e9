import type { AnyRun } from '../../engine/sim';

/** A run as releases stored it before runs recorded their moves and their compiler. */
export const unmarked = ({ compiler: _, ...run }: AnyRun): AnyRun => ({
  ...run,
  actions: run.actions.map(({ at, action }) => ({ at, action })),
});
