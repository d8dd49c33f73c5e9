import type { AnyRun, Microseconds } from '../sim';
import type { AnySafetyMonitor } from '../trace/protocol-kit';
import { simulateRun } from '../trace/trace-operations';
import { protocolKitOf } from './kit-registry';

/** The first violation of each safety property in a run, in order of time. */
export async function findProtocolViolations(
  run: AnyRun,
  until: Microseconds,
): Promise<ReturnType<AnySafetyMonitor['violations']>> {
  const kit = protocolKitOf(run);
  const begin = await kit.loadMonitor();
  const monitor = begin(kit.start(run)) as AnySafetyMonitor;
  simulateRun(run, until, (transition, cluster) => void monitor.observe(transition, cluster));
  return monitor.violations();
}
