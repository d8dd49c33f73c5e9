/** Validates the worker's output for a user protocol. It is untrusted: the user code may have posted it. */

import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import type {
  JsonLikeValue,
  UserProtocolStepResult,
  UserServerAppearance,
} from '../../engine/protocols/user-defined/behavior-types';
import type { RecordedProtocolCalls } from '../../engine/protocols/user-defined/recorded-call-cache';
import type { AnyRun } from '../../engine/sim';
import type { ProtocolFuzzResult, ProtocolRecording } from '../../user-code/protocols';
import type { UserCodeError } from '../../user-code/rules';
import { isUserCodeError } from '../code-editor/validate-worker-output';

const MAX_DEPTH = 24;
const LONGEST = 50_000;

/**
 * Returns a function that checks whether a value is plain JSON-like data. It skips objects that have already passed.
 */
function plainChecker(): (value: unknown, depth?: number) => value is JsonLikeValue {
  const known = new WeakSet<object>();
  const isPlain = (value: unknown, depth = 0): value is JsonLikeValue => {
    if (typeof value === 'string') return value.length <= LONGEST;
    if (typeof value !== 'object' || value === null)
      return value === null || ['boolean', 'number'].includes(typeof value);
    if (known.has(value)) return true;
    const prototype = Object.getPrototypeOf(value);
    const isKnownKind = Array.isArray(value) || prototype === Object.prototype || prototype === null;
    if (!isKnownKind || depth > MAX_DEPTH) return false;
    if (!Object.values(value).every((one) => isPlain(one, depth + 1))) return false;
    known.add(value);
    return true;
  };
  return isPlain;
}

const isCount = (value: unknown, least = 0, most = Number.MAX_SAFE_INTEGER): boolean =>
  Number.isInteger(value) && (value as number) >= least && (value as number) <= most;

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isLook = (look: UserServerAppearance): boolean =>
  isObject(look) &&
  typeof look.leads === 'boolean' &&
  typeof look.says === 'string' &&
  isCount(look.term) &&
  Array.isArray(look.log) &&
  look.log.every((text) => typeof text === 'string');

const isDeed = ({ memory, sent, answers, wait, consoleOutput }: UserProtocolStepResult, servers: number): boolean =>
  isObject(memory.me) &&
  isObject(memory.disk.fields) &&
  isLook(memory.look) &&
  isLook(memory.disk.look) &&
  sent.every(({ to, content }) => isCount(to, 1, servers) && isObject(content)) &&
  answers.every(
    ({ client, serial, answer }) =>
      isCount(client, 1, 9) &&
      isCount(serial, 1) &&
      (answer === 'done' || answer === null || isCount(answer, 1, servers)),
  ) &&
  (wait === null || isCount(wait, 1000, 3_600_000_000)) &&
  typeof consoleOutput === 'string';

/** Validates the recording of a run; throws if it is malformed. */
export function validateUserProtocolWorkerOutput(
  run: AnyRun,
  told: ProtocolRecording,
): RecordedProtocolCalls & { readonly error: UserCodeError | null } {
  const { until, stepResults, broken, promises, error } = told;
  const isPlain = plainChecker();
  const areTexts = (all: readonly unknown[]) => all.every((text) => typeof text === 'string' && text.length < 1000);
  const isRight =
    isPlain(told) &&
    isCount(until, -1) &&
    stepResults.every(([place, stepResult]) => isCount(place) && isDeed(stepResult, run.config.servers)) &&
    broken.every(
      ([place, breaches]) => isCount(place) && breaches.every(({ promise, text }) => areTexts([promise, text])),
    ) &&
    areTexts(promises) &&
    (error === null || isUserCodeError(error));
  if (!isRight) throw new Error('The thread said something else.');
  return { run, until, stepResults: new Map(stepResults), broken: new Map(broken), promises, error };
}

/** Validates a fuzz result; throws if it is malformed. The run itself is recorded again before it is shown. */
export function validateProtocolFuzzResult(found: ProtocolFuzzResult, code: string): ProtocolFuzzResult {
  if (found.type === 'failed' && isUserCodeError(found.error)) return found;
  if (found.type === 'right' && [found.clusters, found.answers, found.promises].every((count) => isCount(count))) {
    return found;
  }
  if (found.type === 'silent' || (found.type === 'broken' && isCount(found.at) && isCount(found.server, 1, 9))) {
    const run = decodeAnyRun(encodeAnyRun(found.run));
    const areTexts =
      found.type === 'silent' || [found.promise, found.text, found.change].every((text) => typeof text === 'string');
    if (run.ok && run.value.config.code === code && areTexts) return { ...found, run: run.value };
  }
  throw new Error('The thread said something else.');
}
