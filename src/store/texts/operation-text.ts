/** Parses the operations that the reader types, and formats them for display. */
import type { Operation } from '../../engine/cluster-model';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { beginsWithCommandVerb, readOperation } from '../../engine/sim/operation-text';

export { formatOperation } from '../../engine/sim/operation-text';

/** Matches a word or phrase to write. A single letter doesn't count, because it's a key whose value isn't typed yet. */
const WORD = /^(?![a-z]$)[\p{L}\p{N}]+(?:[ '’-][\p{L}\p{N}]+)*$/iu;

/** Commands that our key-value store doesn't support, which must not be mistaken for values to write. */
const UNKNOWN_VERB = /^(?:del|delete|remove|decr?|decrement|删除)$/i;

/**
 * Parses an operation, or returns null. A word by itself is written to x, as on the home page and in the first
 * chapters.
 */
export function parseOperation(text: string): Operation | null {
  const trimmed = text.trim();
  const operation = readOperation(trimmed);
  if (operation !== null) return withinLimits(operation);
  const isValue = WORD.test(trimmed) && !beginsWithCommandVerb(trimmed) && !UNKNOWN_VERB.test(trimmed.split(/\s/)[0]);
  return isValue ? withinLimits({ type: 'put', key: 'x', value: trimmed }) : null;
}

/** Whether the operation is a read, through the log or not. */
export const returnsValue = ({ type }: Operation): boolean => type === 'get' || type === 'read';

/** Removes the `x←` from the writes in a sentence, so that they appear as the plain words that the reader typed. */
export const withoutWordKey = (sentence: string): string => sentence.replace(/\bx←/g, '');

function withinLimits(operation: Operation): Operation | null {
  const value = 'value' in operation ? operation.value : '';
  const expected = 'expected' in operation ? (operation.expected ?? '') : '';
  return [operation.key, value, expected].every(({ length }) => length <= RUN_LIMITS.text) ? operation : null;
}
