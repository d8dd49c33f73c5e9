import type { Violation } from '../invariants/safety-property';
import type { AnySafetyMonitor } from './protocol-kit';
import type { Trace } from './trace-types';

/** The first violation of each property in the simulated part of a run. */
export function violationsOf({ companion }: Trace): readonly Violation<string>[] {
  return (companion as AnySafetyMonitor | null)?.violations() ?? [];
}
