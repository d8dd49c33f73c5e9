import { actionsOfType } from '../../engine/trace/actions-of-type';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import type { ServerRolePeriod, Trace } from '../../engine/trace/trace-types';

export type ActionOfRun = Trace['run']['actions'][number];
export type ActionKind = ActionOfRun['action']['type'];

/** Caches a computation about an action, separately for each trace. */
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

/** Whether Raft's guarantees still hold. Turning a rule back on doesn't undo what happened while it was off. */
export const followsRules = ({ run, keyframes: [start] }: Trace, { time, wiped }: Frame): boolean =>
  wiped.length + start.options.off.length === 0 &&
  actionsOfType(run, 'setOptions').every(({ at, action }) => at > time || action.options.off.length === 0) &&
  actionsOfType(run, 'decide').every(({ at }) => at > time);
