import { frameAt } from '../../engine/trace/frame-at';
import type { Trace } from '../../engine/trace/trace-types';

export type ActionOfRun = Trace['run']['actions'][number];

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
