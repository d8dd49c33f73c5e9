/** Changes to a run of any protocol. Each returns a new run. */
import type { AnyAction, AnyRun } from './protocol-interface';
import type { Action, Bookmark, Microseconds, Run } from './run';
import { timerStopsBefore } from './timer-stops';

/** The run without its actions and bookmarks from `time` on. Any stopped timers run from then on. */
export function runBefore<R extends AnyRun>(run: R, time: Microseconds): R {
  const { timerStops, ...rest } = run.config;
  const stops = timerStopsBefore(timerStops, time);
  const isStoppedLater = timerStops?.some(({ to }) => to > time);
  const config = isStoppedLater ? { ...rest, ...(stops.length > 0 && { timerStops: stops }) } : run.config;
  const isEarlier = ({ at }: { readonly at: Microseconds }) => at < time;
  return withBookmarks(
    { ...run, config, actions: run.actions.filter(isEarlier) },
    run.bookmarks?.filter(isEarlier) ?? [],
  );
}

/** Replaces everything from the first of these actions on, so that action times strictly increase along a run. */
export function withActions<R extends AnyRun>(run: R, added: AnyRun['actions']): R {
  if (added.length === 0) return run;
  const before = runBefore(run, added[0].at);
  return { ...before, actions: [...before.actions, ...added] };
}

/** Adds `action` to the run at `time`, as a move of its own. */
export function withRecordedAction(run: Run, time: Microseconds, action: Action): Run;
export function withRecordedAction(run: AnyRun, time: Microseconds, action: AnyAction): AnyRun;
export function withRecordedAction(run: AnyRun, at: Microseconds, action: AnyAction): AnyRun {
  return withActions(run, [{ at, action }]);
}

/** A copy of the run with its bookmarks replaced. */
export function withBookmarks<R extends AnyRun>(run: R, bookmarks: readonly Bookmark[]): R {
  const { bookmarks: _, ...rest } = run;
  return (bookmarks.length === 0 ? rest : { ...rest, bookmarks }) as R;
}

/** The time of a run's last action, or 0 if it has none. */
export const lastActionTime = ({ actions }: AnyRun): Microseconds => actions.at(-1)?.at ?? 0;
