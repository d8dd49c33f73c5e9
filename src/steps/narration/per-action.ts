import type { Microseconds } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import type { ServerRolePeriod, Trace } from '../../engine/trace/trace-types';

export type ActionOfRun = Trace['run']['actions'][number];

const SET_UP: Microseconds = 1000;

/** Computes something about an action once for each trace. */
export function perAction<Result>(compute: (trace: Trace, action: ActionOfRun) => Result) {
  const results = new WeakMap<Trace, Map<ActionOfRun, Result>>();
  return (trace: Trace, action: ActionOfRun): Result => {
    const known = results.get(trace) ?? new Map<ActionOfRun, Result>();
    results.set(trace, known);
    if (!known.has(action)) known.set(action, compute(trace, action));
    return known.get(action) as Result;
  };
}

export const frameBefore = perAction((trace, { at }) => frameAt(trace, Math.max(0, at - 1)));

const framesBefore = new WeakMap<ServerRolePeriod, Frame>();

/** The cluster just before a server took a role. */
export function frameBeforeSpan(trace: Trace, span: ServerRolePeriod): Frame {
  const frame = framesBefore.get(span) ?? frameAt(trace, Math.max(0, span.from - 1));
  framesBefore.set(span, frame);
  return frame;
}

/** The actions up to an instant, without the settings that set the scene: those made at the start, or while timers stood still. */
export function readersActions({ run }: Trace, time: Microseconds): ActionOfRun[] {
  const setUpAt = Math.max(SET_UP, run.config.timerStops?.at(-1)?.to ?? 0);
  return run.actions.filter(({ at, action }) => at <= time && (at > setUpAt || !action.type.startsWith('set')));
}
