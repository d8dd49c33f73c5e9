import { type AnyRun, type DurationRange, firstTimeToMove, latencyAcross } from '../sim';
import { simulateRun } from './trace-operations';
import type { Trace } from './trace-types';

const known = new WeakMap<AnyRun, DurationRange>();

/** How long a message takes to cross the cluster at the start. A run's opening set-up may still lay out its sites. */
export function usualLatencyOf({ run, keyframes: [start] }: Trace): DurationRange {
  const latency =
    known.get(run) ?? latencyAcross((run.config.sites ? simulateRun(run, firstTimeToMove(run, 1) - 1) : start).network);
  known.set(run, latency);
  return latency;
}
