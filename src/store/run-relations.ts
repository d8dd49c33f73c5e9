/** How two runs relate. These compare contents, because a link or a reload makes a new copy of a run. */
import { type AnyRun, type Bookmark, earliestDivergenceTime, lastActionTime } from '../engine/sim';
import type { OpenRun } from './app-state';

const keyOf = ({ at, name, caption, notes }: Bookmark) => JSON.stringify([at, name, caption, notes]);
const bookmarksOf = ({ bookmarks = [] }: AnyRun) => bookmarks.map(keyOf);

/** Whether two runs simulate the same events. Their bookmarks may differ. */
export const playsTheSame = (a: AnyRun, b: AnyRun): boolean => !Number.isFinite(earliestDivergenceTime(a, b));

export const isSameRun = (a: AnyRun, b: AnyRun): boolean =>
  playsTheSame(a, b) && String(bookmarksOf(a)) === String(bookmarksOf(b));

/** Whether `whole` has all of the run's actions and bookmarks, so that replacing the run with it loses nothing. */
export function isStartOf(run: AnyRun, whole: AnyRun): boolean {
  const kept = bookmarksOf(whole);
  return (
    earliestDivergenceTime(run, whole) > lastActionTime(run) && bookmarksOf(run).every((one) => kept.includes(one))
  );
}

/** A run's start, without what the reader can change by acting or by turning off a rule. */
const clusterOf = (run: AnyRun) =>
  ({ ...run, actions: [], config: { ...run.config, options: null, timerStops: null } }) as unknown as AnyRun;

type Origin = Pick<OpenRun, 'run' | 'scenario'>;

/** Whether two runs can be branches of each other. Several scenarios start from the same cluster, but aren't related. */
export const areRelated = (a: Origin, b: Origin): boolean =>
  a.run.protocol === b.run.protocol &&
  (a.scenario === null || b.scenario === null || a.scenario === b.scenario) &&
  playsTheSame(clusterOf(a.run), clusterOf(b.run));
