import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type RecordedAction,
  withActions,
} from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';

export type ActionAt = readonly [milliseconds: number, action: Action, marks?: Pick<RecordedAction, 'by' | 'joins'>];

/** Five servers, of which S1 is the leader from about 50 ms on. */
export function ledTrace(...actions: ActionAt[]): Trace {
  const all: ActionAt[] = [[20, { type: 'expireTimer', server: 1 }], ...actions];
  const start = createRaftRun(3, defaultRunConfig(5));
  return createTrace(
    all.reduce((run, [at, action, marks]) => withActions(run, [{ at: at * MILLISECOND, action, ...marks }]), start),
  );
}
