/** Runs as JSON, for files and bug reports. */

import type { Run } from '../sim';
import { errorResult, parseJson, type Result } from '../utils';
import { jsonErrorPosition } from './json-error-position';
import { runLinkErrorMessage } from './link-errors';
import { LINK_V1_BASE_CONFIG } from './link-format-v1';
import { RUN_LIMITS } from './run-limits';
import { jsonErrorOf } from './text-damage';
import { validateRunWithBookmarks } from './validate-bookmarks';
import { isObject, oneOfValidator } from './validator-combinators';

/** The versions of the file format for Raft runs. Version 3 is used by the other protocols. */
const VERSIONS = {
  plain: 1,
  bookmarks: 2,
  scenario: 4,
  sentOnce: 5,
  wipeOrAskVote: 6,
  inMemory: 7,
  steadyLoad: 8,
  backgroundWrites: 9,
};

/**
 * Writes the oldest version that can hold the run, so that older releases either read all of it or report that it's too
 * new.
 */
export const runToJson = (run: Run): string => JSON.stringify({ ...run, version: versionOf(run) });

function versionOf({ text, bookmarks, config, actions }: Run): number {
  const ungrouped = actions.map(({ action }) => (action.type === 'inGroup' ? action.action : action));
  if ([config, ...ungrouped].some((one) => 'options' in one && 'backgroundWrites' in one.options))
    return VERSIONS.backgroundWrites;
  if (ungrouped.some((action) => 'steady' in action)) return VERSIONS.steadyLoad;
  if (config.initial?.some(({ inMemory }) => inMemory !== undefined)) return VERSIONS.inMemory;
  if (config.servers === 2) return VERSIONS.wipeOrAskVote;
  if (ungrouped.some(({ type }) => type === 'wipe' || type === 'askVote')) return VERSIONS.wipeOrAskVote;
  if (ungrouped.some((action) => 'once' in action)) return VERSIONS.sentOnce;
  const starts = (config.initial ?? []).flatMap((one) => [one.commands, one.committed, one.leader, one.crashed]);
  const isScenario =
    [text, config.names, config.firstIndex, config.timerStops, ...starts].some((part) => part !== undefined) ||
    actions.some(({ action }) => action.type === 'clientRequest' && action.operation.type === 'text');
  if (isScenario) return VERSIONS.scenario;
  return bookmarks === undefined ? VERSIONS.plain : VERSIONS.bookmarks;
}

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
  const problem = oneOfValidator(Object.values(VERSIONS))(value.version, 'version');
  if (problem === null) return validateRunWithBookmarks(complete({ ...value, version: 1 }));
  const isNewer = typeof value.version === 'number' && value.version > VERSIONS.bookmarks;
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
