/** Checks runs of any protocol. */
import type { AnyRun, AnyTransition, Microseconds } from '../../engine/sim';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';

export { findProtocolViolations } from '../../engine/protocols/find-violations';

export const transitionsOf = (run: AnyRun, until: Microseconds): readonly AnyTransition[] =>
  transitionsBetween(createTrace(run), -1, until);
