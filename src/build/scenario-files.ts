/** The scenarios of Raft as data, for embeds. */
import { createHash } from 'node:crypto';
import type { Scenario } from '../lessons/scenarios/scenario';

/** Eight weigh as much as two alone, and the offline copy has fewer files to fetch. */
const IN_A_FILE = 8;

export interface ScenarioFile {
  readonly fileName: string;
  /** The files are in the order of the ids, like the volumes of a dictionary. */
  readonly first: string;
  /** Of a module that exports them. */
  readonly code: string;
}

export function scenarioFiles(scenarios: readonly Scenario[]): readonly ScenarioFile[] {
  const sorted = scenarios.toSorted((a, b) => (a.id < b.id ? -1 : 1));
  return Array.from({ length: Math.ceil(sorted.length / IN_A_FILE) }, (_, nth) => {
    const some = sorted.slice(nth * IN_A_FILE, (nth + 1) * IN_A_FILE);
    const json = JSON.stringify(some.map(({ id, run, until }) => ({ id, run, until })));
    const digest = createHash('sha256').update(json).digest('base64url').slice(0, 8);
    return { fileName: `embed/runs-${digest}.js`, first: some[0].id, code: `exports.scenarios=${json}` };
  });
}
