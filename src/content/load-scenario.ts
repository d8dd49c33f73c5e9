/** Loads the scenarios of all protocols by their names. */

import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import { parseScenarioName, qualifiedScenarioName } from '../engine/protocols/scenario-name';
import type { AnyRun, Microseconds } from '../engine/sim';

export interface NamedScenario {
  /** The resolved name, which may be more specific than the requested one. */
  readonly id: string;
  readonly run: AnyRun;
  /** Where to begin to watch. */
  readonly start: Microseconds;
  /** The end of the demonstration. */
  readonly until: Microseconds;
}

/** Null if there is none. Load the protocol that the name begins with first. */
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
