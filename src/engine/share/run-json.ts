/** Runs as JSON, for files and bug reports. */

import { upgradeRun } from '../../upgrade/runs';
import type { Run } from '../sim';
import { errorResult, okResult, parseJson, type Result } from '../utils';
import { jsonErrorPosition } from './json-error-position';
import { runLinkErrorMessage } from './link-errors';
import { LINK_V1_BASE_CONFIG } from './link-format-v1';
import { RUN_LIMITS } from './run-limits';
import { jsonErrorOf } from './text-damage';
import { validateRunWithBookmarks } from './validate-bookmarks';
import { isObject, oneOfValidator } from './validator-combinators';

/**
 * The versions of the file format for Raft runs, each of which only adds to the one before. Versions 3 and 12 are
 * used by the other protocols.
 */
const VERSIONS = [1, 2, 4, 5, 6, 7, 8, 9, 10, 11];
const FIRST_WITH_MOVES = 11;

export const runToJson = (run: Run): string => JSON.stringify({ ...run, version: VERSIONS.at(-1) });

/**
 * Parses a run, or says what is wrong. Never throws. Missing parts of `config` come from `LINK_V1_BASE_CONFIG`, with
 * five servers.
 */
export function runFromJson(text: string): Result<Run> {
  if (text.length > RUN_LIMITS.json) return errorResult(runLinkErrorMessage('tooLong'));
  // Trimming also removes a byte order mark.
  const value = parseJson(text.trim());
  if (value === undefined) {
    const code = jsonErrorOf(text);
    return errorResult(runLinkErrorMessage(code, code === 'notJson' ? jsonErrorPosition(text) : undefined));
  }
  if (!isObject(value) || value.version === undefined) return validateRunWithBookmarks(complete(value));
  const problem = oneOfValidator(VERSIONS)(value.version, 'version');
  if (problem === null) {
    const run = validateRunWithBookmarks(complete({ ...value, version: 1 }));
    return run.ok && Number(value.version) < FIRST_WITH_MOVES ? okResult(upgradeRun(run.value)) : run;
  }
  const isNewer = typeof value.version === 'number' && value.version > 2;
  return errorResult(isNewer ? runLinkErrorMessage('newer') : problem);
}

function complete(run: unknown): unknown {
  if (!isObject(run)) return run;
  return { seed: 0, actions: [], ...run, config: fill({ servers: 5, ...LINK_V1_BASE_CONFIG }, run.config ?? {}) };
}

/** Fills in missing fields from `base`, recursively. */
function fill(base: unknown, value: unknown): unknown {
  if (!isObject(base) || !isObject(value)) return value;
  const parts = Object.entries(value).map(([key, part]) => [
    key,
    Object.hasOwn(base, key) ? fill(base[key], part) : part,
  ]);
  return Object.fromEntries([...Object.entries(base), ...parts]);
}
