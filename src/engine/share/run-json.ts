/** Runs as JSON, for files and bug reports. */

import type { Run } from '../sim';
import { errorResult, type Result } from '../utils';
import { runLinkErrorMessage } from './link-errors';
import { LINK_V1_BASE_CONFIG } from './link-format-v1';
import { RUN_LIMITS } from './run-limits';
import { validateRunWithBookmarks } from './validate-bookmarks';
import { isObject } from './validator-combinators';

/** Bookmarks make it version 2, so that readers of version 1 report a newer file instead of losing them. */
export function runToJson(run: Run): string {
  return JSON.stringify(run.bookmarks === undefined ? run : { ...run, version: 2 });
}

/**
 * Parses a run, or says what is wrong. Never throws. Missing parts of `config` get the values of a new cluster with
 * five servers.
 */
export function runFromJson(text: string): Result<Run> {
  if (text.length > RUN_LIMITS.json) return errorResult(runLinkErrorMessage('tooLong'));
  try {
    // Also removes a byte order mark.
    const value: unknown = JSON.parse(text.trim());
    if (!isObject(value) || typeof value.version !== 'number') return validateRunWithBookmarks(complete(value));
    if (value.version > 2) return errorResult(runLinkErrorMessage('newer'));
    return validateRunWithBookmarks(complete(value.version === 2 ? { ...value, version: 1 } : value));
  } catch {
    return errorResult(runLinkErrorMessage('notJson'));
  }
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
