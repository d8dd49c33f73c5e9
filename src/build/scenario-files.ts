/** The scenarios of Raft as data: all in one file for the page, a few in each for embeds. */
import { createHash } from 'node:crypto';
import { type Plugin, runnerImport } from 'vite';
import type { Demonstration } from '../lessons/scenarios/by-id';

const SOURCE = '/src/lessons/scenarios/data.ts';

type Source = typeof import('../lessons/scenarios/data');

let loaded: Promise<Source['SCENARIO_DATA']> | undefined;

/** Only in a build, because every test run reads this file. */
export function loadScenarios(): Promise<Source['SCENARIO_DATA']> {
  loaded ??= runnerImport<Source>(`.${SOURCE}`, { configFile: false }).then(({ module }) => module.SCENARIO_DATA);
  return loaded;
}

/** Puts the data in the place of the code that makes it. */
export const scenarioData = (): Plugin => ({
  name: 'raftarium:scenario-data',
  apply: 'build',
  async load(id) {
    if (!id.endsWith(SOURCE)) return null;
    const json = JSON.stringify(await loadScenarios());
    return `export const SCENARIO_DATA = JSON.parse(${JSON.stringify(json)});`;
  },
});

/** Eight weigh as much as two alone, and the offline copy has fewer files to fetch. */
const IN_A_FILE = 8;

export interface ScenarioFile {
  readonly fileName: string;
  /** The files are in the order of the ids, like the volumes of a dictionary. */
  readonly first: string;
  /** Of a module that exports them. */
  readonly code: string;
}

export function scenarioFiles(scenarios: readonly Demonstration[]): readonly ScenarioFile[] {
  const sorted = scenarios.toSorted((a, b) => (a.id < b.id ? -1 : 1));
  return Array.from({ length: Math.ceil(sorted.length / IN_A_FILE) }, (_, nth) => {
    const some = sorted.slice(nth * IN_A_FILE, (nth + 1) * IN_A_FILE);
    const json = JSON.stringify(some.map(({ id, run, until }) => ({ id, run, until })));
    const digest = createHash('sha256').update(json).digest('base64url').slice(0, 8);
    return { fileName: `embed/runs-${digest}.js`, first: some[0].id, code: `exports.scenarios=${json}` };
  });
}
