/** Loads the scenarios of all protocols by their names. */

import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import { parseScenarioName, qualifiedScenarioName } from '../engine/protocols/scenario-name';
import type { AnyRun, Microseconds } from '../engine/sim';

export interface NamedScenario {
  /** The resolved name, which may be more specific than the requested one. */
  readonly id: string;
  readonly run: AnyRun;
  /** The time at which to start watching. */
  readonly start: Microseconds;
  /** The end of the demonstration. */
  readonly until: Microseconds;
}

/**
 * Loads a scenario by name, or returns null if there's none. The protocol that the name starts with must already be
 * loaded.
 */
export async function loadScenario(name: string): Promise<NamedScenario | null> {
  const { protocol, scenario } = parseScenarioName(name);
  if (protocol === DEFAULT_PROTOCOL) {
    const found = (await import('./scenarios')).findScenario(scenario);
    return found && { id: name, run: found.run, start: 0, until: found.until };
  }
  const { hasScenarioPlans, nonRaftScenarioById } = await import('./protocols');
  if (!hasScenarioPlans(protocol)) return null;
  const { id, run, start, climax } = nonRaftScenarioById(protocol, scenario || null);
  if (scenario !== '' && scenario !== id) return null;
  return { id: qualifiedScenarioName(protocol, id), run, start, until: climax };
}
