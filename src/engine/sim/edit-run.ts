/** Changes to a run of any protocol. Each returns a new run. */
import type { AnyAction, AnyRun } from './protocol-interface';
import type { Action, Bookmark, Microseconds, Run } from './run';
import { timerStopsBefore } from './timer-stops';

/**
 * Adds `action` to the run at `time`, and drops all actions and bookmarks from that time on, so that action times
 * strictly increase along a run. Any stopped timers run from then on.
 */
export function withRecordedAction(run: Run, time: Microseconds, action: Action): Run;

export function withRecordedAction(run: AnyRun, time: Microseconds, action: AnyAction): AnyRun;

export function withRecordedAction(run: AnyRun, time: Microseconds, action: AnyAction): AnyRun {
  const kept = run.actions.filter((recorded) => recorded.at < time);
  const before = (run.bookmarks ?? []).filter(({ at }) => at < time);
  const { timerStops } = run.config;
  const isStoppedLater = timerStops?.some(({ to }) => to > time);
  const config = isStoppedLater ? { ...run.config, timerStops: timerStopsBefore(timerStops, time) } : run.config;
  return withBookmarks({ ...run, config, actions: [...kept, { at: time, action }] }, before);
}

/** A copy of the run with its bookmarks replaced. */
export function withBookmarks<R extends AnyRun>(run: R, bookmarks: readonly Bookmark[]): R {
  const { bookmarks: _, ...rest } = run;
  return (bookmarks.length === 0 ? rest : { ...rest, bookmarks }) as R;
}

/** The time of a run's last action, or 0 if it has none. */
export const lastActionTime = ({ actions }: AnyRun): Microseconds => actions.at(-1)?.at ?? 0;
