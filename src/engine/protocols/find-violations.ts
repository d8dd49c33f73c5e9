import type { Violation } from '../invariants/safety-property';
import type { AnyRun, Microseconds } from '../sim';
import { createTrace } from '../trace/trace-operations';
import { violationsOf } from '../trace/trace-violations';
import { extendInSlices } from '../trace/within-budget';
import { protocolKitOf } from './kit-registry';

/**
 * The first violation of each safety property in a run, in order of time.
 *
 * @param pause lets a page draw between slices of the work
 */
export async function findProtocolViolations(
  run: AnyRun,
  until: Microseconds,
  pause = async () => {},
): Promise<readonly Violation<string>[]> {
  const trace = createTrace(run, await protocolKitOf(run).loadMonitor());
  await extendInSlices(trace, until, pause);
  return violationsOf(trace);
}
