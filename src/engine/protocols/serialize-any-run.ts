/** Runs as JSON, for every protocol. */

import { upgradeRun } from '../../upgrade/runs';
import { runFromJson, runToJson } from '../share/run-json';
import type { AnyRun, Run } from '../sim';
import { isRecord, okResult, parseJson, type Result } from '../utils';
import { validateNonRaftRun } from './validate-run';

/** The file version of non-Raft runs. Older pages report it as too new, instead of opening it as a run of Raft. */
const VERSION = 12;

export const serializeAnyRun = (run: AnyRun): string =>
  run.protocol === undefined ? runToJson(run as Run) : JSON.stringify({ ...run, version: VERSION });

/** The protocol that a file specifies, or null for Raft. */
const protocolInFile = (text: string): string | null =>
  /^\s*\{\s*"version":\s*(?:3|12),.*?"protocol":\s*"([\w-]+)"/s.exec(text.slice(0, 10_000))?.[1] ?? null;

/** Parses the JSON of a run of any protocol, which must already be loaded. Never throws. */
export function parseAnyRun(text: string): Result<AnyRun> {
  const run = protocolInFile(text) === null ? null : parseJson(text.trim());
  if (!isRecord(run)) return runFromJson(text);
  const checked = validateNonRaftRun({ ...run, version: 1 } as never);
  return checked.ok && run.version !== VERSION ? okResult(upgradeRun(checked.value)) : checked;
}
