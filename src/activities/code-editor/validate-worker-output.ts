/** Validates the worker's output: untrusted code may have forged it. */
import { findViolations } from '../../engine/invariants/safety-monitor';
import { RAFT_RULES } from '../../engine/raft';
import { runFromJson } from '../../engine/share/run-json';
import { type Run, SECOND } from '../../engine/sim';
import {
  type ConsoleLine,
  type DeviationFromRaft,
  type FunctionFuzzResult,
  USER_CODE_ERROR_TYPES,
  type UserCodeError,
  type UserCodeFailedResult,
  type UserFunctionCallReport,
} from '../../user-code/rules';

/** An upper bound on the virtual time at which a search can end. */
const LATEST = 600 * SECOND;

/** Returns the run, or null if it's invalid. */
export function validateRunFromWorker(run: Run): Run | null {
  const found = runFromJson(JSON.stringify(run));
  return found.ok ? found.value : null;
}

const isTime = (at: unknown): boolean => Number.isInteger(at) && (at as number) >= 0 && (at as number) <= LATEST;

const isServer = (id: unknown): boolean => id === null || Number.isInteger(id);

const isDifference = ({ rule, server, about, term, voted, at, decision }: DeviationFromRaft): boolean =>
  Object.hasOwn(RAFT_RULES, rule) &&
  [server, term].every(Number.isInteger) &&
  [about, voted].every(isServer) &&
  isTime(at) &&
  (decision.answer === null || ['boolean', 'number'].includes(typeof decision.answer));

const isText = (text: unknown): boolean => typeof text === 'string';
const isTextOrNull = (text: unknown): boolean => text === null || isText(text);

export const isUserFunctionCallReport = (call: UserFunctionCallReport): boolean =>
  [call.given, call.printed, call.unknownFields].every(Array.isArray) &&
  Number.isInteger(call.server) &&
  call.given.every(({ name, value }) => isText(name) && isText(value)) &&
  isTextOrNull(call.returned) &&
  [call.returnedByRaft, ...call.printed].every(isText) &&
  call.unknownFields.every(
    ({ owner, name, line, nearest }) =>
      isText(name) && [owner, nearest].every(isTextOrNull) && (line === null || Number.isInteger(line)),
  );

export const isValidConsoleOutput = ({ at, server, text }: ConsoleLine): boolean =>
  [at, server].every(Number.isInteger) && isText(text);

export const isUserCodeError = ({ type, line, detail }: UserCodeError): boolean =>
  USER_CODE_ERROR_TYPES.includes(type) && (line === null || Number.isInteger(line)) && typeof detail === 'string';

export const isUserCodeFailedResult = ({ error, call }: UserCodeFailedResult): boolean =>
  isUserCodeError(error) && (call === undefined || isUserFunctionCallReport(call));

/**
 * Validates a fuzz result, and throws if it's malformed. A reported violation is confirmed by simulating its run again.
 */
export function validateFuzzResult(found: FunctionFuzzResult): FunctionFuzzResult {
  if (found.type === 'right' && Number.isInteger(found.clusters) && Number.isInteger(found.decisions)) return found;
  if (found.type === 'failed' && isUserCodeFailedResult(found)) return found;
  if ('run' in found && isDifference(found.because) && isUserFunctionCallReport(found.call)) {
    const run = validateRunFromWorker(found.run);
    if (run !== null && found.type !== 'broken') return { ...found, run };
    if (run !== null && found.type === 'broken' && isTime(found.violation.at)) {
      const [violation] = findViolations(run, found.violation.at);
      if (violation !== undefined) return { ...found, run, violation };
    }
  }
  throw new Error('The thread said something else.');
}
