/**
 * A move is one thing that the reader or a script did, however many actions it takes. The run says where each move
 * begins and who made it, so nothing has to guess that from an action's time or type.
 */
import { memoize } from '../utils';
import type { AnyAction, AnyRun } from './protocol-interface';
import type { ActionSource, Microseconds, RecordedAction } from './run';

type Recorded = RecordedAction<AnyAction>;

export interface Move {
  /** The time of the first action that was asked for, which is the one that names the move. */
  readonly at: Microseconds;
  /** The times of the move's first and last actions, including any set-up that it needed. */
  readonly from: Microseconds;
  readonly to: Microseconds;
  /** What was asked for, without that set-up. There's at least one action. */
  readonly actions: readonly Recorded[];
  readonly isReaders: boolean;
}

export const isSetUp = ({ by }: Pick<Recorded, 'by'>): boolean => by === 'setUp' || by === 'trick';

/** A run's moves, in order. Set-up alone isn't a move. They're cached, so don't pass a run that's still being built. */
export const movesOf = ({ actions }: Pick<AnyRun, 'actions'>) => movesIn(actions);

const movesIn = memoize((actions: AnyRun['actions']): readonly Move[] => {
  const groups: Recorded[][] = [];
  for (const recorded of actions) {
    if (!recorded.joins || groups.length === 0) groups.push([]);
    groups[groups.length - 1].push(recorded);
  }
  return groups.flatMap((group): Move | [] => {
    const asked = group.filter((one) => !isSetUp(one));
    if (asked.length === 0) return [];
    return {
      at: asked[0].at,
      from: group[0].at,
      to: group[group.length - 1].at,
      actions: asked,
      isReaders: asked[0].by === undefined,
    };
  });
});

/** The latest move that has begun by `time`. */
export const moveAt = (run: Pick<AnyRun, 'actions'>, time: Microseconds): Move | undefined =>
  movesOf(run).findLast(({ at }) => at <= time);

/** The run's last move, if the reader made it. */
export function readersLastMove(run: Pick<AnyRun, 'actions'>): Move | undefined {
  const last = movesOf(run).at(-1);
  return last?.isReaders ? last : undefined;
}

/** An action that's about to be recorded. */
export type PlannedAction = Pick<Recorded, 'action' | 'by'>;

export const plannedBy = (by: ActionSource | undefined, actions: readonly AnyAction[]): PlannedAction[] =>
  actions.map((action) => (by ? { action, by } : { action }));

/**
 * Records simultaneous actions as one move. They get consecutive microseconds from `time` on, and since an action
 * wins every tie, nothing is simulated between them.
 *
 * @param joins whether they continue the move before them
 */
export const recordedTogether = (time: Microseconds, planned: readonly PlannedAction[], joins = false): Recorded[] =>
  planned.map((one, i) => ({ at: time + i, ...one, ...((joins || i > 0) && { joins: true }) }));

/** The first time from `time` on at which a move neither cuts off the run's opening set-up nor splits a move. */
export function firstTimeToMove(run: AnyRun, time: Microseconds): Microseconds {
  const firstMove = movesOf(run)[0]?.from ?? Number.POSITIVE_INFINITY;
  // A scenario's settings may be some milliseconds apart, but nothing happens between them while timers are stopped.
  const [stop] = run.config.timerStops ?? [];
  const stillUntil = stop?.from === 0 ? Math.min(stop.to, firstMove) : 0;
  let free = time;
  for (const { at, joins } of run.actions)
    if (at === free ? joins || at < firstMove : at > free && at < stillUntil) free = at + 1;
  return free;
}

/** The run with all of its moves as part of its script, as when it becomes a slide. */
export function asScript<R extends AnyRun>(run: R): R {
  if (run.actions.every(({ by }) => by !== undefined)) return run;
  return { ...run, actions: run.actions.map((recorded) => ({ ...recorded, by: recorded.by ?? 'script' })) };
}
