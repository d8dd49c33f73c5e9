import type { AnyRun, Microseconds } from '../sim';
import { simulateRun } from '../trace/history';
import type { AnyMonitor } from '../trace/kit';
import { kitOf } from './loaded';

/** The first time that each promise is broken in a run, in order. */
export async function brokenIn(run: AnyRun, until: Microseconds): Promise<ReturnType<AnyMonitor['violations']>> {
  const kit = kitOf(run);
  const begin = await kit.loadMonitor();
  const monitor = begin(kit.start(run)) as AnyMonitor;
  simulateRun(run, until, (transition, cluster) => void monitor.observe(transition, cluster));
  return monitor.violations();
}
