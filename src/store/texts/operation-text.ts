/** Operations as the reader types and reads them. */
import type { Operation } from '../../engine/cluster-model';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { beginsWithCommandVerb, readOperation } from '../../engine/sim/operation-text';

export { formatOperation } from '../../engine/sim/operation-text';

/** A single letter is a key whose value has not been typed yet. */
const WORD = /^(?![a-z]$)[\p{L}\p{N}]+(?:[ '’-][\p{L}\p{N}]+)*$/iu;

/** Our store cannot do this, and it must not be taken for a value. */
const UNKNOWN_VERB = /^(?:del|delete|remove|decr?|decrement|删除)$/i;

/** Parses an operation, or returns null. A word alone sets x, as the first page and the first chapters do. */
export function parseOperation(text: string): Operation | null {
  const trimmed = text.trim();
  const operation = readOperation(trimmed);
  if (operation !== null) return withinLimits(operation);
  const isValue = WORD.test(trimmed) && !beginsWithCommandVerb(trimmed) && !UNKNOWN_VERB.test(trimmed.split(/\s/)[0]);
  return isValue ? withinLimits({ type: 'put', key: 'x', value: trimmed }) : null;
}

/** Whether the operation returns a value. */
export const returnsValue = ({ type }: Operation): boolean => type === 'get' || type === 'read';

/** A sentence with its writes as they were typed: a word alone is written to x. */
export const withoutWordKey = (sentence: string): string => sentence.replace(/\bx←/g, '');

function withinLimits(operation: Operation): Operation | null {
  const value = 'value' in operation ? operation.value : '';
  const expected = 'expected' in operation ? (operation.expected ?? '') : '';
  return [operation.key, value, expected].every(({ length }) => length <= RUN_LIMITS.text) ? operation : null;
}
